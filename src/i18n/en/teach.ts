export const teachTexts = {
  title: 'Teach with a live cluster',
  intro: 'Give a lecture, assign homework and grade it. Students need only a link.',
} as const
