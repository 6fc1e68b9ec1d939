/** Returns the CSS color of a Raft term for lines and numbers. The eight colors repeat. */
export function termLineCssColor(term: number): string {
  return term < 1 ? 'var(--i3)' : `var(--t${((term - 1) % 8) + 1})`
}

function termFillCssColor(term: number): string {
  return term < 1 ? 'var(--bg3)' : `var(--f${((term - 1) % 8) + 1})`
}

/** Returns an inline style that sets `--term` and `--term-fill` for a component's style sheet. */
export function termColorStyle(term: number): Record<string, string> {
  return { '--term': termLineCssColor(term), '--term-fill': termFillCssColor(term) }
}
