import type { Page } from '@playwright/test'

/**
 * Returns the terms of each member's drawn entries from left to right, by member name. Of two runs side by side, `run`
 * chooses one.
 */
export async function readDrawnLogs(
  page: Page,
  run: 'first' | 'second' = 'first',
): Promise<Record<string, readonly number[]>> {
  const { marks } = await page.evaluate(() => window.etcdscope!.drawn())
  const own = marks.filter(({ id }) => id.startsWith('second:') === (run === 'second'))
  const entries = own.filter(({ kind }) => kind === 'entry').toSorted((a, b) => a.box[0] - b.box[0])
  return Object.fromEntries(
    own
      .filter(({ kind }) => kind === 'member')
      .map(({ member = '' }) => [
        member,
        entries.filter((entry) => entry.member === member).map(({ term = 0 }) => term),
      ]),
  )
}
