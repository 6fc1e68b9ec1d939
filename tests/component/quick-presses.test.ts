/** Actions that overlap in simulated time. `tests/support/command-order.ts` checks the order of commands at random. */
import { expect, test } from 'vitest'

import { DEFAULT_RECORDING } from '../../src/model/recording/default-recordings.ts'
import { openPage, type Page } from '../support/page/open-page.ts'
import {
  advanceTime,
  clickButton,
  clickTab,
  getMemberButton,
  readInputs,
  readShownView,
  runLine,
} from '../support/page/user-actions.ts'
import { rotateColumns } from '../support/scale.ts'

/** Returns the kind of each input since the default run's, or for a request its verb, in alphabetical order. */
function readNewInputs(page: Page): readonly string[] {
  return readInputs(page)
    .slice(DEFAULT_RECORDING.inputs.length)
    .map((input) => (input.kind === 'client' ? input.request.verb : input.kind))
    .toSorted()
}

/** Presses a button and pauses in the same task, so that no simulated time passes. */
function pressAndPause(page: Page, name: string | RegExp): Promise<void> {
  return page.call((api) => {
    page.getByRole('button', { name }).click()
    api.pause()
  })
}

const puts = (count: number) => Array<string>(count).fill('put')

const ACTIONS = [
  ['Write 10', 'wal', puts(10)],
  ['Crash during a write', 'wal', ['torn-write', 'put']],
  ['Lease a key', 'revisions', ['lease-grant', 'put']],
  ['Write 4 kB', 'db', puts(6)],
  ['Add member', 'cluster', ['member-add', 'start']],
  ['Replace', 'cluster', ['member-remove', 'member-add', 'start']],
] as const

const CASES = ACTIONS.flatMap(([name, view, inputs], row) =>
  rotateColumns(row, ['Crash n1', 'Crash n3', 'Partition']).map(
    (fault) => [name, fault, view, inputs] as const,
  ),
)

test.each(CASES)(
  '%s finishes after %s, or says why not',
  async (name, fault, view, inputs: readonly string[]) => {
    const page = await openPage(`#view=${view}&play=0`)
    if (name === 'Replace') await pressAndPause(page, 'Crash n5')
    for (const seconds of [0, 0.005, 0.2]) {
      const before = readNewInputs(page)
      if (name === 'Replace') await page.user.click(getMemberButton(page, 'n5'))
      await pressAndPause(page, name)
      if (seconds > 0) await advanceTime(page, seconds)
      // A torn write may already have crashed the member, whose button then restarts it.
      await pressAndPause(page, new RegExp(`^${fault.replace('Crash', '(Crash|Restart)')}$`))
      const sent = readNewInputs(page).filter((kind) => inputs.includes(kind))
      if (view !== 'cluster' || sent.length === inputs.length) expect(sent).toEqual(inputs.toSorted())
      else {
        // The rest depended on a membership change that has failed.
        expect(sent).toEqual(inputs.slice(0, Math.max(1, sent.length)).toSorted())
        await runLine(page, 'wait 5.1s')
        expect(page.getByRole('region', { name: 'What happened' })).toHaveTextContent(
          /member (add|remove) n\d.{0,20}(outcome unknown|no reply|timed out|unhealthy)/i,
        )
      }
      await page.user.keyboard('{Escape}')
      await page.call((api) => Promise.all([api.undo(), api.undo()]))
      await page.call((api) => api.show({ view }))
      expect(readNewInputs(page)).toEqual(before)
    }
  },
)

test('Write 10 twice writes 20, and three overlapping actions are undone one by one', async () => {
  const page = await openPage('#view=wal&play=0')
  for (const name of ['Write 10', 'Write 10', 'Crash n1']) {
    await pressAndPause(page, name)
    await advanceTime(page, 0.1)
  }
  for (const left of [['crash', ...puts(20)], puts(20), puts(10)]) {
    expect(readNewInputs(page)).toEqual(left)
    await clickButton(page, 'Undo')
  }
  expect(readNewInputs(page)).toEqual([])
})

test('the tabs show the result of all the switches that wait for a slow worker', async () => {
  const page = await openPage('#motion=reduced')
  const release = page.holdWorker()
  await clickButton(page, 'Write a key')
  await clickTab(page, 'WAL')
  await page.user.keyboard('2')
  expect(readShownView(page)).toBe('WAL')
  await release()
  expect(page.hash).toContain('view=wal&select=member:n2')
})

test('a selection that waits its turn does not overwrite a newer one', async () => {
  const page = await openPage('#motion=reduced')
  const release = page.holdWorker()
  await clickButton(page, 'Write a key')
  await page.call((api) => api.show({ select: 'member:n1' }))
  await page.user.click(getMemberButton(page, 'n2'))
  await release()
  expect(page.api.state().selection).toBe('member:n2')
})
