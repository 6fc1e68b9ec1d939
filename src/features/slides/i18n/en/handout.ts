export const texts = {
  title: 'Handout',
  print: 'Print',
  close: 'Close',
  preparing: 'Rendering the images…',
  failed: 'The images could not be rendered.',
  picture: (p: { n: number }) => `The cluster in step ${p.n}`,
  answers: 'Answers',
  right: 'correct',
} as const
