export const teachTexts = {
  title: 'Teach with a live cluster',
  intro:
    'Set up a situation in the playground, then present it or turn it into an assignment or a story. Students need only a link.',
} as const
