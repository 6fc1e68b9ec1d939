/** Commands that the user has run since the page loaded, oldest first. */
const lines: string[] = []
const MAX_HISTORY = 500

export function addToCommandHistory(line: string): void {
  if (line.trim() === '' || lines.at(-1) === line) return
  lines.push(line)
  if (lines.length > MAX_HISTORY) lines.shift()
}

/** Returns the command from `back` entries ago (1 is the latest), or null past the oldest. */
export function getCommandHistoryEntry(back: number): string | null {
  return lines.at(-back) ?? null
}
