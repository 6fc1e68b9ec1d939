import { pluralize } from './phrases.ts'

export const searchTexts = {
  nothing: 'No results. Try other words.',
  found: (p: { n: number }) => pluralize(p.n, '1 result', `${p.n} results`),
  exercise: 'exercise',
  playlist: 'playlist',
  term: 'glossary',
  playAnswer: 'See it happen',
  seeIt: (p: { title: string }) => `See it happen: ${p.title}`,
} as const
