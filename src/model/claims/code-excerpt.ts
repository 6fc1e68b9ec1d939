import { DECISION_SOURCE_LINES, type DecisionSourceLineId } from './code-decision.ts'

/** A few lines of a source file, around the line that made a decision. */
export interface CodeExcerpt {
  /** One-based line number of the excerpt's first line in its file. */
  readonly firstLineNumber: number
  readonly lines: readonly string[]
  /** Index in `lines` of the line that made the decision. */
  readonly decisionIndex: number
  /** Source text of the condition or value on the decision line. */
  readonly expression: string
  /** The zero-based lines of the whole function and its doc comment. `to` is exclusive. */
  readonly functionLines: { readonly from: number; readonly to: number }
}

/** Number of context lines shown on each side of the decision line when its function is long. */
const CONTEXT_LINES = 4

/**
 * Extracts the function that contains a decision line, with its doc comment, or only the surrounding lines if the
 * function is long. Returns null if the line is not found.
 */
export function extractCodeExcerpt(source: string, site: DecisionSourceLineId): CodeExcerpt | null {
  const { from, line } = DECISION_SOURCE_LINES[site]
  const lines = source.split(/\r?\n/)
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
  const isShort = ends - top < 3 * CONTEXT_LINES
  const [first, last] = isShort
    ? [top, ends]
    : [Math.max(top, at - CONTEXT_LINES), Math.min(ends, at + CONTEXT_LINES)]
  return {
    firstLineNumber: first + 1,
    lines: lines.slice(first, last + 1).map((text) => text.slice(Math.min(indent, indentOf(text)))),
    decisionIndex: at - first,
    functionLines: { from: top, to: ends + 1 },
    expression: extractExpression(lines[at] ?? ''),
  }
}

function indentOf(text: string): number {
  return text.length - text.trimStart().length
}

/** Returns the `if` condition, returned value or `const` initializer on a line of code, or else the whole line. */
function extractExpression(text: string): string {
  const line = text.trim()
  const [ifKeyword] = /\bif \(/.exec(line) ?? []
  if (ifKeyword === undefined) return line.replace(/^(return|const \w+ =) /, '')
  const from = line.indexOf(ifKeyword) + ifKeyword.length
  let open = 1
  let at = from
  for (; at < line.length && open > 0; at++) open += line[at] === '(' ? 1 : line[at] === ')' ? -1 : 0
  return line.slice(from, at - 1)
}
