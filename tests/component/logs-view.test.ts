import { within } from '@testing-library/dom'
import { expect, test } from 'vitest'

import { openPage, type Page } from '../support/page/open-page.ts'
import {
  advanceTime,
  chooseMemberAction,
  clickButton,
  clickPowerButton,
  clickTab,
  putKey,
  readClusterStatus,
  readTexts,
} from '../support/page/user-actions.ts'

/** Five members, whose logs end at index 18. */
const RUN = '#seed=12&members=5&t=8s&motion=reduced'

function listDrawnIndexes(page: Page, member: string): readonly number[] {
  return page.api
    .drawn()
    .marks.flatMap((mark) => (mark.kind === 'entry' && mark.member === member ? mark.index! : []))
}

test('the view and its notation are part of the URL, and the inside view returns to them', async () => {
  const page = await openPage(RUN)
  expect(page.queryByRole('button', { name: 'Paper notation' })).toBeNull()
  await clickTab(page, 'Logs')
  expect(readClusterStatus(page)).toContain('5 of 5 up')
  await clickButton(page, 'Paper notation')
  for (const url of [page.hash, page.api.link()]) expect(url).toContain('view=logs&notation=1')
  await page.reload()
  expect(page.getByRole('button', { name: 'Paper notation' })).toHaveAttribute('aria-pressed', 'true')
  await page.user.keyboard('i')
  expect(page.hash).toContain('view=inside')
  await page.user.keyboard('i')
  expect(page.hash).toContain('view=logs&notation=1')
})

test('members are crashed, written to, partitioned and added in the Logs view', async () => {
  const page = await openPage(`${RUN}&set.workload=0&view=logs`)
  await clickButton(page, 'Add member')
  await advanceTime(page, 7)
  expect(page.getAllByRole('rowheader')).toHaveLength(6)
  await clickPowerButton(page, 'n1')
  await chooseMemberAction(page, 'n2', 'Isolate')
  await putKey(page, 'tea', 'green')
  await advanceTime(page, 1)
  expect(page.getAllByRole('button', { name: /term 2, tea=green, applied/ })).toHaveLength(4)
  const behind = page.getAllByRole('row').filter(({ textContent }) => textContent.includes('no entry'))
  expect(readTexts(behind.map((row) => within(row).getByRole('rowheader')))).toEqual(['n1', 'n2'])
})

test('a link to a folded entry scrolls to it, and the card explains entries that no client wrote', async () => {
  const page = await openPage(`${RUN}&view=logs&select=entry:n1:2`)
  expect(listDrawnIndexes(page, 'n1')).toContain(2)
  expect(page.getByRole('region', { name: 'Entry 2' })).toHaveTextContent('A membership change')
  for (const [index, sentence] of [
    [6, 'a no-op'],
    [7, 'publishes its name and client URLs'],
    [12, 'sets the cluster version'],
    [99, 'No member has this entry'],
  ] as const) {
    await page.call((api) => api.show({ select: `entry:n1:${index}` }))
    expect(page.getByRole('region', { name: `Entry ${index}` })).toHaveTextContent(sentence)
  }
})

test('an embedded playground opens the Logs view, and a write reaches every row', async () => {
  const page = await openPage('#embed=stage+narration&controls=play&playground=logs&play=0', {
    width: 720,
    height: 600,
  })
  expect(page.getByRole('table', { name: /Raft logs/ })).toBeInTheDocument()
  const last = Math.max(...listDrawnIndexes(page, 'n1'))
  await clickButton(page, 'Write a key')
  await page.call((api) => api.pause())
  await advanceTime(page, 1)
  for (const member of ['n1', 'n2', 'n3', 'n4', 'n5'])
    expect(listDrawnIndexes(page, member)).toContain(last + 1)
})
