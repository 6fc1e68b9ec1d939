import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'

import { defined } from '../../src/base/assert.ts'
import { openPage, type Page } from '../support/page/open-page.ts'
import { readInputs, readStatuses } from '../support/page/user-actions.ts'
import { getRecordingPath, listLinkSamples, listRecordingSamples } from '../support/released.ts'

const UPGRADE = defined(
  listRecordingSamples().find(({ file }) => file === 'upgrade.json'),
  'a sample uses a deleted feature',
)

function readSelected({ document }: Page): readonly (string | null)[] {
  const selected = document.querySelectorAll('[aria-selected=true],[aria-checked=true],[aria-pressed=true]')
  return Array.from(selected, (element) => element.textContent || element.getAttribute('aria-label'))
}

test.each(listLinkSamples())('the link $name from $commit shows what it showed then', async (sample) => {
  const page = await openPage(sample.link)
  if (sample.shows !== undefined) expect(page.api.state()).toMatchObject(sample.shows)
  expect(readSelected(page)).toEqual(expect.arrayContaining([...sample.selected]))
  expect(page.api.link()).toContain(/&select=[^&]+/.exec(sample.link)?.[0] ?? '')
  for (const text of sample.texts ?? []) expect(page.document.body).toHaveTextContent(text)
  expect(readStatuses(page)).not.toMatch(/invalid|differently/)
})

test('a link that uses a deleted feature opens just before it, and says why', async () => {
  const page = await openPage(`${UPGRADE.link}&play=0`)
  expect(page.api.state()).toMatchObject(UPGRADE.shows)
  expect(readInputs(page)).toHaveLength(UPGRADE.inputs)
  expect(readStatuses(page)).toContain(`plays only up to 6.151423s. At that moment it ${UPGRADE.says}`)
  expect(page.api.recording()).not.toHaveProperty('cut')
})

test('a recording that a script loads says so too, in Chinese', async () => {
  const page = await openPage('#lang=zh&motion=reduced')
  const recording = JSON.parse(readFileSync(getRecordingPath(UPGRADE), 'utf8')) as object
  await page.call((api) => api.load({ recording }))
  expect(readInputs(page)).toHaveLength(UPGRADE.inputs)
  expect(readStatuses(page)).toContain('只能播放到 6.151423s')
})
