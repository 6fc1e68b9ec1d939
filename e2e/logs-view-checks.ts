import type { Page } from '@playwright/test'

import type { Etcdscope } from '../src/embed/api.d.ts'

declare const etcdscope: Etcdscope

/** Finds what the Logs view hides: a cell that is under a control, or that its table does not have. */
export function findLogsViewProblems(page: Page): Promise<readonly string[]> {
  return page.evaluate(inspectLogs)
}

/** Runs in the browser, so it must be self-contained. */
function inspectLogs(): readonly string[] {
  const stage = document.querySelector('[data-logs]')
  if (stage === null) return []
  const controls = [...stage.querySelectorAll('[role=tablist], button:not([role=group] *, [role=toolbar] *)')]
  return etcdscope.drawn().marks.flatMap(({ kind, member, index, box: [x, y, width, height] }) => {
    if (kind !== 'entry') return []
    const points = [x + 2, x + width / 2, x + width - 2].flatMap((px) =>
      [y + 2, y + height / 2, y + height - 2].map((py) => document.elementFromPoint(px, py)),
    )
    const isCovered = controls.some((control) => points.some((top) => control.contains(top)))
    const isListed = stage.querySelector(`table [data-row="${member}"][data-index="${index}"]`) !== null
    return [
      ...(isCovered ? [`a control covers entry ${index} of ${member}`] : []),
      ...(isListed ? [] : [`the table lacks entry ${index} of ${member}`]),
    ]
  })
}
