export const handoutTexts = {
  title: 'Handout',
  print: 'Print',
  close: 'Close',
  preparing: 'Drawing the pictures…',
  failed: 'The pictures could not be drawn.',
  picture: (p: { n: number }) => `The cluster in step ${p.n}`,
  answers: 'Answers',
  right: 'right',
} as const
