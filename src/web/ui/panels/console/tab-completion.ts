import type { TabCompletions } from '../../../../model/panels/console.ts'

export interface TabCompletionResult {
  readonly line: string
  /** Caret position after the completion. */
  readonly at: number
  /** Candidates left to choose from: null after a unique match, and empty if nothing matched. */
  readonly choices: readonly string[] | null
}

/** Applies tab completion to a line: inserts the candidates' common prefix, or the whole word if there is only one. */
export function applyTabCompletion(
  text: string,
  caret: number,
  { from, words }: TabCompletions,
): TabCompletionResult {
  const [only] = words
  if (only === undefined) return { line: text, at: caret, choices: [] }
  const shared = words.reduce(commonPrefix)
  const end = words.length === 1 && !only.endsWith('=') ? ' ' : ''
  const begun = shared.length >= caret - from ? shared : text.slice(from, caret)
  const line = `${text.slice(0, from)}${begun}${end}${text.slice(caret)}`
  return { line, at: from + begun.length + end.length, choices: words.length === 1 ? null : words }
}

function commonPrefix(a: string, b: string): string {
  let n = 0
  while (n < a.length && a.charAt(n) === b.charAt(n)) n++
  return a.slice(0, n)
}
