import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'

import { openPage } from '../support/page/open-page.ts'
import { dropFile } from '../support/page/user-actions.ts'

const readSample = (name: string): Uint8Array<ArrayBuffer> =>
  new Uint8Array(readFileSync(`tests/fixtures/encodings/${name}`))

test('a dropped story in UTF-16 opens', async () => {
  const page = await openPage('#motion=reduced')
  await dropFile(page, 'STORY.MD', readSample('utf16.md'))
  expect(page.writtenUrls.at(-1)).toContain('story=')
})

test('a dropped file that is not UTF-8 or is too large gets a sentence, and the run stays', async () => {
  const page = await openPage('#motion=reduced')
  const before = page.api.traceHash()
  for (const [name, bytes, sentence] of [
    ['story.md', readSample('gbk.txt'), 'story.md is not UTF-8 text: save it as UTF-8.'],
    ['run.json', new Uint8Array([123]), /This is not a recording: it is not JSON/],
    ['story.md', new Uint8Array(2 ** 20 + 1), 'story.md is larger than 1 MB.'],
  ] as const) {
    await dropFile(page, name, bytes)
    expect(page.getByText(sentence)).toBeVisible()
  }
  expect(page.api.traceHash()).toBe(before)
})
