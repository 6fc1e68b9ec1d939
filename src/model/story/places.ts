import { parseFigure, UnknownWords } from './condition.ts'
import { memberFact, type RunFact } from './fact.ts'
import type { StoryNow } from './now.ts'
import { wordsOf } from './pattern.ts'

/** What stands in braces in a sentence, read at any moment of the run. */
export type ReadPlace = (now: StoryNow) => RunFact | null

const MOST_LETTERS = 200

/**
 * `{leader}`, `{who has color=red}`, `{how many are up}`, `{red}`. `writes`: all that the story writes, as `color=red`. Refuses by
 * `UnknownWords`.
 */
export function parsePlace(text: string, writes: readonly string[]): ReadPlace {
  if (text.length > MOST_LETTERS)
    throw new UnknownWords('this is too long for braces, which hold what only the run knows: {leader}')
  if (/^n\d{1,2}$/.test(text)) return () => memberFact(text)
  if (/^c\d$/.test(text)) return () => ({ kind: 'client', client: text })
  const written = writes.filter((write) => write === text || valueOf(write) === text)
  const [write] = written
  if (write === undefined) return parseFigure(wordsOf(text) ?? []).read
  if (new Set(written).size > 1)
    throw new UnknownWords(`{${text}} is the value of two keys: write {${write}}`)
  return ({ m }) => {
    const entry = m.entry(write)
    return entry === null ? { kind: 'code', text: valueOf(write) } : { kind: 'write', ...entry, text: write }
  }
}

function valueOf(write: string): string {
  return write.slice(write.indexOf('=') + 1)
}
