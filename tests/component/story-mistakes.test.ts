import { describe, expect, onTestFinished, test, vi } from 'vitest'

import { compressTextForUrl } from '../../src/model/recording/text-link.ts'
import { checkStory } from '../../src/sim/story/check-story.ts'
import { addStoryVersion } from '../../src/story/add-version.ts'
import { formatStoryError } from '../../src/story/page/page.ts'
import { openPage } from '../support/page/open-page.ts'
import { clickButton } from '../support/page/user-actions.ts'

const STILL = { reducedMotion: true }
const START = '# Tea\n\n~~~lab\nset members=1\nwait until everybody is up\n~~~\n\nIt is up.\n\n'

function describeMistake(text: string): string {
  return formatStoryError(checkStory(text, { seed: 1 }).fault!)
}

describe.each([
  ['a misspelled fence', '~~~lba\ncrash n1\n~~~\n\nIt crashes.\n'],
  ['curly quotes', '~~~lab\netcdctl put tea “hot”\n~~~\n\nIt is hot.\n'],
  ['a semicolon', '~~~lab\netcdctl put tea hot; etcdctl put pet owl\n~~~\n\nTwo writes.\n'],
  ['no last caption', '~~~lab\netcdctl put tea hot\n~~~\n'],
  ['a failed command', '~~~lab\netcdctl defarg\n~~~\n\nIt is smaller.\n'],
  ['a repeated word', '~~~lab\nwait 1ms\n~~~\n\nIt is term {term}.\n'],
])('a story with %s', (_, rest) => {
  const old = START + rest
  const current = addStoryVersion(old, 4)

  test('shows what `story` reports in a link, a playlist and a figure, if it has version 4', async () => {
    const id = compressTextForUrl(current)
    for (const hash of [`#story=${id}`, `#playlist=story.${id}`, `#story=${id}&embed=stage+narration`]) {
      const page = await openPage(hash, STILL)
      expect(page.document.body).toHaveTextContent(describeMistake(current))
      expect(page.document.body).not.toHaveTextContent('It is up.')
    }
  })

  test('plays without a version, logs the mistake, and shows it only in a figure on localhost', async () => {
    const warn = vi.spyOn(console, 'warn').mockImplementation(() => undefined)
    onTestFinished(() => warn.mockRestore())
    const hash = `#story=${compressTextForUrl(old)}&embed=stage+narration`
    const mistake = describeMistake(old)
    const published = await openPage(`https://docs.example.com/${hash}`, STILL)
    expect(published.document.body).toHaveTextContent('It is up.')
    expect(published.document.body).not.toHaveTextContent(mistake)
    expect(warn).toHaveBeenCalledWith(expect.stringContaining(mistake))
    const preview = await openPage(`http://localhost:1313/${hash}`, STILL)
    await preview.runFor(1000)
    expect(preview.document.body).toHaveTextContent(mistake)
    expect(preview.api.state().step).toBe(1)
  })
})

test('the source of a built-in story names its version', async () => {
  const page = await openPage('#scene=two-replicas', STILL)
  await clickButton(page, 'Why not two replicas?')
  await page.user.click(page.getByRole('menuitem', { name: 'How was this set up?' }))
  expect(page.getByRole('dialog').querySelector('pre')?.textContent).toMatch(/^version: 4\n---\n/m)
})
