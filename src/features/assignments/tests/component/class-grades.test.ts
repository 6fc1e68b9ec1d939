import { csvParse } from 'd3-dsv'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'

import { openPage } from '../../../../../tests/support/page/open-page.ts'
import { clickButton, readTexts } from '../../../../../tests/support/page/user-actions.ts'
import { defined } from '../../../../base/assert.ts'
import { main } from '../../../../node/cli/main.ts'
import { CLASS_FILES, CLASS_ROWS } from '../sample-class.ts'

interface JsonRow {
  readonly who: string
  readonly line: number
  readonly labels: readonly string[]
  readonly status: string
  readonly solved: boolean
  readonly review: readonly string[]
  readonly seconds: number | null
  readonly note: string | null
}

async function grade(...argv: readonly string[]): Promise<string> {
  let out = ''
  expect(await main(['grade', ...argv], { out: (text) => (out += text), err: () => undefined })).toBe(1)
  return out
}

const parseCsv = (text: string) => [...csvParse(text.replace(/^\ufeff/, ''))]

test('a class from a form, a chat and mail gets the same rows in the JSON, the CSV, the text and the page', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'class-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  const files = Object.entries(CLASS_FILES)
  for (const [name, text] of files) writeFileSync(join(folder, name), text)
  const argv = files.flatMap(([name]) => ['--file', join(folder, name)])
  const rows = (JSON.parse(await grade(...argv, '--json')) as { readonly solutions: readonly JsonRow[] })
    .solutions
  expect(rows.map(({ who, status, review }) => [who, status, ...review])).toEqual(CLASS_ROWS)
  expect(rows.filter(({ solved }) => solved)).toEqual(rows.filter(({ status }) => status === 'solved'))

  const cells = rows.map(({ who, status, solved, seconds, labels, note }) => ({
    name: who.replace(/^=/, "'="),
    status,
    solved: status === 'review' ? '' : String(solved),
    seconds: String(seconds ?? ''),
    label: labels.join(' / ').replace(/^=/, "'="),
    note: note ?? '',
  }))
  expect(parseCsv(await grade(...argv, '--csv'))).toMatchObject(cells)

  const lines = (await grade(...argv)).split('\n').map((line) => [line.slice(0, 38).trim(), line.slice(64)])
  for (const [i, { who, line, solved, note }] of rows.entries()) {
    const [name, result = ''] = lines[i] ?? []
    expect([name, result.startsWith('solved'), result.endsWith(note ?? '')]).toEqual([
      who || `line ${line}`,
      solved,
      true,
    ])
  }

  const page = await openPage('#create=grades', { reducedMotion: true })
  await page.user.upload(
    defined(page.document.querySelector<HTMLElement>('input[type=file]'), 'a file picker'),
    files.map(([name, text]) => new page.window.File([text], name)),
  )
  await page.runUntil(() => page.getByLabelText<HTMLTextAreaElement>(/^Paste the links/).value !== '')
  await clickButton(page, 'Grade')
  expect(page.getByTestId('task-status')).toHaveTextContent('22 of 31 solved it. 5 need your review.')
  const shown = Array.from(page.document.querySelectorAll('tr[data-outcome]'), (row) => [
    // The page numbers the lines of all files together.
    row.querySelector('th')?.firstChild?.textContent?.replace(/^line \d+$/, ''),
    row.getAttribute('data-outcome'),
    readTexts([...row.querySelectorAll('small')]).join('; '),
  ])
  // The page has a table for each exercise, whose heading has the version.
  const expected = rows.map(({ who, status, note }) => [
    who,
    status,
    note?.replace(/graded against[^;]*(?:; )?/, '') ?? '',
  ])
  expect(shown.map(String).toSorted()).toEqual(expected.map(String).toSorted())
  await clickButton(page, 'Save CSV')
  expect(parseCsv((await page.downloads[0]?.text()) ?? '')).toMatchObject(cells)
})
