/** When a notice appears and closes. In the browser tests, no notice expires. */
import { fireEvent } from '@testing-library/dom'
import { expect, test } from 'vitest'

import { defaultAppClusterConfig } from '../../src/model/recording/config.ts'
import { encodeRecording } from '../../src/model/recording/recording-link.ts'
import { RECORDING_VERSION } from '../../src/model/recording/recording.ts'
import { openPage } from '../support/page/open-page.ts'
import {
  advanceTime,
  chooseFromMenu,
  clickButton,
  clickPowerButton,
  clickTab,
  readDrawnTexts,
  readMembers,
  readStatuses,
} from '../support/page/user-actions.ts'

const EMPTY = '#seed=7&members=3&set.workload=0&motion=reduced'

test('a jump that finds nothing shows a notice for six seconds', async () => {
  const page = await openPage(EMPTY)
  await page.call((api) => api.seek('previous election').catch(() => undefined))
  await page.runFor(5000)
  expect(readStatuses(page)).toContain('no election')
  await page.runFor(1000)
  expect(readStatuses(page)).not.toContain('no election')
})

test('an error closes when the user steps or dismisses it, or after a while unless it is hovered', async () => {
  const page = await openPage(`${EMPTY}&t=3s`)
  const queryError = () => page.queryByText(/No member is running to receive/)
  const tryToWrite = async (): Promise<void> => {
    await page.user.keyboard('n')
    expect(queryError()).toBeVisible()
  }
  for (const name of ['n1', 'n2', 'n3']) await clickPowerButton(page, name)

  await tryToWrite()
  await clickButton(page, 'Step')
  expect(queryError()).toBeNull()

  await tryToWrite()
  // The events of user-event have no movement, like those of a resting pointer.
  fireEvent.pointerMove(queryError()!, { movementX: 1 })
  await page.runFor(20_000)
  await clickButton(page, 'Dismiss')
  expect(queryError()).toBeNull()

  await tryToWrite()
  await page.runFor(20_000)
  expect(queryError()).toBeNull()
})

test('a notice outlasts a view that finishes loading after it', async () => {
  const page = await openPage('#seed=7&members=3&t=4s&motion=reduced')
  const release = page.holdWorker()
  await clickTab(page, 'WAL')
  await chooseFromMenu(page, 'Share', 'Copy link')
  expect(readStatuses(page)).toContain('Link copied')
  await release()
  expect(readDrawnTexts(page, 'wal-segment')).toContain('.wal')
  // This seek goes nowhere.
  await page.call((api) => api.seek('4s'))
  expect(readStatuses(page)).toContain('Link copied')
})

test('an invalid URL shows an error message and falls back to the default run', async () => {
  const page = await openPage(EMPTY)
  for (const [keys, message] of [
    ['v=1&r=notARecording', /r=notARecording/],
    ['v=1&t=soon', /"soon" is not a time/],
    ['v=9', /version 1/],
    ['v=1&select=moon', /does not name anything/],
    ['v=1&t=%E0%A4', /percent/],
  ] as const) {
    await page.goto(`#${keys}&play=0`)
    expect(readStatuses(page)).toMatch(message)
    expect(readMembers(page), keys).toHaveLength(5)
    expect(page.document.documentElement).toHaveAttribute('data-etcdscope', 'ready')
    await clickButton(page, 'Dismiss')
    expect(readStatuses(page)).not.toMatch(message)
    await advanceTime(page, 2)
    expect(
      readMembers(page).map(({ role }) => role),
      keys,
    ).toContain('leader')
  }
})

test('an unknown URL key is reported, and the cluster opens', async () => {
  const page = await openPage('#v=1&colour=blue&play=0')
  expect(readMembers(page)).toHaveLength(5)
  expect(readStatuses(page)).toContain('"colour" in the URL is unknown')
})

test('fast playback stops at the end of the run with a notice that stays until a rewind', async () => {
  const page = await openPage('#seed=7&members=1&set.workload=0&t=3590s&speed=100&play=1')
  await page.runUntil(() => !page.api.state().playing)
  expect(readStatuses(page)).toContain('The run stops here')
  await page.call((api) => api.seek('3600s'))
  await page.runFor(20_000)
  expect(readStatuses(page)).toContain('The run stops here')
  await page.call((api) => api.seek('3500s'))
  expect(readStatuses(page)).not.toContain('The run stops here')
})

test('a link to a moment that is too costly to reach still opens its run', async () => {
  const config = { ...defaultAppClusterConfig(7, '3.6'), workload: 1000 }
  const recording = encodeRecording({ version: RECORDING_VERSION, seed: 1, config, inputs: [] })
  const page = await openPage(`#t=3600s&play=0&r=${recording}`)
  await clickButton(page, 'Open this run at its start')
  expect(readMembers(page)).toHaveLength(7)
})

test('a rejected storage action offers a reset, which waits for a slow reader', async () => {
  const page = await openPage('#motion=reduced&t=6s&view=revisions&set.quotaBytes=1')
  await clickButton(page, 'Lease a key')
  expect(readStatuses(page)).toContain('database space exceeded')
  await page.runFor(60_000)
  await clickButton(page, 'Reset to defaults')
  expect(page.hash).not.toContain('quotaBytes')
})
