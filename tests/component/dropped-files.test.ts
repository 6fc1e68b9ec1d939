import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'

import { openPage, type Page } from '../support/page/open-page.ts'

const readSample = (name: string): Uint8Array<ArrayBuffer> =>
  new Uint8Array(readFileSync(`tests/fixtures/encodings/${name}`))

async function drop(page: Page, name: string, bytes: Uint8Array<ArrayBuffer>): Promise<void> {
  const file = new page.window.File([bytes], name)
  const items = [{ webkitGetAsEntry: () => null, getAsFile: () => file }]
  const event = Object.assign(new page.window.Event('drop', { cancelable: true }), {
    dataTransfer: { types: ['Files'], items },
  })
  await page.call(() => page.window.dispatchEvent(event))
}

test('a dropped story in UTF-16 opens', async () => {
  const page = await openPage('#motion=reduced')
  await drop(page, 'STORY.MD', readSample('utf16.md'))
  expect(page.writtenUrls.at(-1)).toContain('story=')
})

test('a dropped file that is not UTF-8 or is too large gets a sentence, and the run stays', async () => {
  const page = await openPage('#motion=reduced')
  const before = page.api.traceHash()
  for (const [name, bytes, sentence] of [
    ['story.md', readSample('gbk.txt'), 'story.md is not UTF-8 text: save it as UTF-8.'],
    ['story.md', new Uint8Array(2 ** 20 + 1), 'story.md is larger than 1 MB.'],
  ] as const) {
    await drop(page, name, bytes)
    expect(page.getByText(sentence)).toBeVisible()
  }
  expect(page.api.traceHash()).toBe(before)
})
