import { pluralize } from './phrases.ts'

export const search = {
  nothing: 'No results. Try other words.',
  nearest: 'No exact match. These are the nearest results.',
  found: (p: { n: number }) => pluralize(p.n, '1 result', `${p.n} results`),
  exercise: 'exercise',
  playlist: 'playlist',
  bug: 'known bug',
  term: 'glossary',
  playAnswer: 'See it happen',
  seeIt: (p: { title: string }) => `See it happen: ${p.title}`,
}
