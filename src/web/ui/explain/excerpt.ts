import { CODE_PLACES, type CodePlace } from '../../../model/claims/deciding.ts'

/** A few lines of a source file, of which one decided. */
export interface Excerpt {
  /** Number of the first line in its file, from 1. */
  readonly first: number
  readonly lines: readonly string[]
  /** Place of the deciding line in `lines`. */
  readonly deciding: number
  /** What that line asks or gives, as it stands there. */
  readonly expression: string
}

/** Lines that are shown before and after the one that decided, where its function is long. */
const AROUND = 4

/** The function that holds the deciding line, with what is said over it; of a long one, the lines around. null if it is not there. */
export function excerptOf(source: string, place: CodePlace): Excerpt | null {
  const { from, line } = CODE_PLACES[place]
  const lines = source.split('\n')
  const begins = lines.findIndex((text) => text.trimStart().startsWith(from))
  if (begins < 0) return null
  const indent = indentOf(lines[begins] ?? '')
  const ends = lines.findIndex(
    (text, i) => i > begins && text.trimStart() === '}' && indentOf(text) === indent,
  )
  const at = lines.findIndex((text, i) => i > begins && i < ends && text.trimStart().startsWith(line))
  if (at < 0) return null
  let top = begins
  while (/^\s*(\/\*\*|\*)/.test(lines[top - 1] ?? '')) top--
  const isShort = ends - top < 3 * AROUND
  const [first, last] = isShort ? [top, ends] : [Math.max(top, at - AROUND), Math.min(ends, at + AROUND)]
  return {
    first: first + 1,
    lines: lines.slice(first, last + 1).map((text) => text.slice(Math.min(indent, indentOf(text)))),
    deciding: at - first,
    expression: expressionIn(lines[at] ?? ''),
  }
}

function indentOf(text: string): number {
  return text.length - text.trimStart().length
}

/** What stands in an `if`, behind `return` or behind a name; else the whole line. */
function expressionIn(text: string): string {
  const line = text.trim()
  const [asked] = /\bif \(/.exec(line) ?? []
  if (asked === undefined) return line.replace(/^(return|const \w+ =) /, '')
  const from = line.indexOf(asked) + asked.length
  let open = 1
  let at = from
  for (; at < line.length && open > 0; at++) open += line[at] === '(' ? 1 : line[at] === ')' ? -1 : 0
  return line.slice(from, at - 1)
}

/** A line in pieces: what has a value in this run, and what lies between. */
export function piecesOf(line: string, names: readonly string[]): readonly string[] {
  const longestFirst = [...names].sort((a, b) => b.length - a.length)
  const known = longestFirst.map((name) => name.replace(/[.*+?^${}()|[\]\\]/g, '\\$&')).join('|')
  return known === '' ? [line] : line.split(new RegExp(`(?<![\\w.])(${known})(?![\\w(])`))
}
