import { pluralize } from './phrases.ts'

/** Labels around the diagnosis of server logs. Loaded with the Inspect page. */
export const texts = {
  diagnosis: 'Diagnosis',
  evidence: 'Evidence',
  source: (p: { file: string; line: number }) => (p.file === '' ? `line ${p.line}` : `${p.file}:${p.line}`),
  about: (name: string) => `about ${name}`,
  next: 'What to fetch next',
  recover: 'How to recover',

  strip: 'Who led when',
  range: 'Time range',
  incident: 'Incident',
  wholeLog: 'Whole log',
  unnamed: 'this log',
  term: (term: number) => `term ${term}`,
  leader: 'leader',
  noLog: 'no log',
  marks: { start: 'started', stop: 'stopped', 'no-leader': 'lost its leader', warning: 'warning' },
  asText: 'Show as text',
  noLeaders: 'These lines do not show who led.',
  led: (p: { name: string; term: number; from: string | null; to: string | null }) =>
    `${p.name} led term ${p.term}${p.from === null ? '' : ` from ${p.from}`}${p.to === null ? '' : ` until ${p.to}`}.`,
  marked: (p: { name: string; what: string; n: number; from: string; to: string }) =>
    `${p.name}: ${p.what}${p.n === 1 ? ` at ${p.from}` : `, repeatedly from ${p.from} to ${p.to}`}.`,
  earlierTerms: (n: number) => `${n} earlier ${pluralize(n, 'term is', 'terms are')} not listed.`,
}
