import type { Page } from '@playwright/test'

/** What the log of the Log lens hides: a member of a usual cluster, a difference that is folded away, or a value that no cell begins. */
export function logProblems(page: Page): Promise<readonly string[]> {
  return page.evaluate(inspectLog)
}

/** Runs in the page, so it is one function. */
function inspectLog(): readonly string[] {
  const problems = new Set<string>()
  const log = document.querySelector('[data-log-cell]')?.closest('[tabindex="0"][role=group]') ?? null
  const members = log?.querySelectorAll('[role=group]').length ?? 0
  if (log !== null && members <= 5 && log.scrollWidth > log.clientWidth + 1)
    problems.add(`the log is ${log.clientWidth} px wide and needs ${log.scrollWidth} for ${members} members`)
  const folds = [...document.querySelectorAll<HTMLElement>('[data-log-fold]')]
  if (new Set(folds.map(({ textContent }) => textContent)).size > 1)
    problems.add(`a difference is folded: ${folds.map(({ textContent }) => textContent).join(', ')}`)
  if (folds.some(({ dataset }) => dataset.done === 'false')) problems.add('what is not committed is folded')
  const cells = [...document.querySelectorAll<HTMLElement>('[data-log-cell]')]
  for (const cell of cells) {
    const [key = '', value] = cell.title.split(/=(.*)/s)
    const words = cell.querySelector<HTMLElement>('[data-words]')
    const shown = words?.textContent ?? ''
    const both =
      value === undefined || (shown.startsWith(key.slice(0, 1)) && shown.includes(`=${value.slice(0, 1)}`))
    // The value is there to tell logs apart. If no other cell gives the key a different value, `bread` says more than
    // `bre…=1`, so a value with a digit may be left out.
    const isEnough =
      shown === key &&
      /\d/.test(value ?? '') &&
      cells.every(({ title }) => title === cell.title || !title.startsWith(`${key}=`))
    if (!both && !isEnough) problems.add(`a cell hides its value: ${shown} of ${cell.title.slice(0, 60)}`)
    if (words !== null && words.scrollWidth > words.clientWidth + 1)
      problems.add(`clipped in its cell: ${shown}`)
  }
  return [...problems]
}
