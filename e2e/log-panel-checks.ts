import type { Page } from '@playwright/test'

/**
 * Finds information that the Log panel hides: a member scrolled out of view in a cluster of up to five, a difference
 * inside a collapsed range, or a cell that omits its value.
 */
export function findLogPanelProblems(page: Page): Promise<readonly string[]> {
  return page.evaluate(inspectLog)
}

/** Runs in the browser, so it must be self-contained. */
function inspectLog(): readonly string[] {
  const problems = new Set<string>()
  const log = document.querySelector('[data-log-cell]')?.closest('[tabindex="0"][role=group]') ?? null
  const members = log?.querySelectorAll('[role=group]').length ?? 0
  if (log !== null && members <= 5 && log.scrollWidth > log.clientWidth + 1)
    problems.add(`the log is ${log.clientWidth} px wide and needs ${log.scrollWidth} for ${members} members`)
  const folds = [...document.querySelectorAll<HTMLElement>('[data-log-fold]')]
  if (new Set(folds.map(({ textContent }) => textContent)).size > 1)
    problems.add(`a difference is folded: ${folds.map(({ textContent }) => textContent).join(', ')}`)
  if (folds.some(({ dataset }) => dataset.done === 'false')) problems.add('uncommitted entries are folded')
  const cells = [...document.querySelectorAll<HTMLElement>('[data-log-cell]')]
  for (const cell of cells) {
    const [key = '', value] = cell.title.split(/=(.*)/s)
    const label = cell.querySelector<HTMLElement>('[data-cell-label]')
    const shown = label?.textContent ?? ''
    const both =
      value === undefined || (shown.startsWith(key.slice(0, 1)) && shown.includes(`=${value.slice(0, 1)}`))
    // The value is shown to distinguish logs. If no other cell has a different value for the key, `bread` is more
    // useful than `bre…=1`, so a value containing a digit may be omitted.
    const isEnough =
      shown === key &&
      /\d/.test(value ?? '') &&
      cells.every(({ title }) => title === cell.title || !title.startsWith(`${key}=`))
    if (!both && !isEnough) problems.add(`a cell hides its value: ${shown} of ${cell.title.slice(0, 60)}`)
    if (label !== null && label.scrollWidth > label.clientWidth + 1)
      problems.add(`clipped in its cell: ${shown}`)
  }
  return [...problems]
}
