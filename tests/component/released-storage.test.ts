/** Browser storage written by the page of 7fc877c15. The sample also records the state that this page showed for each part. */
import { within } from '@testing-library/dom'
import { Storage } from 'happy-dom'
import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'

import { openPage, type Page } from '../support/page/open-page.ts'
import { chooseFromMenu, clickButton, readInputs, readTexts } from '../support/page/user-actions.ts'

type Items = Readonly<Record<string, string>>

const SAMPLE = JSON.parse(readFileSync('tests/fixtures/released/7fc877c15/storage.json', 'utf8')) as {
  readonly url: string
  readonly history: readonly { readonly after: 'reload' | 'undo' | 'redo' }[]
  readonly recent: readonly { readonly opens: object; readonly afterUndo: object }[]
  readonly draft: string
  readonly playlist: readonly string[]
  readonly browser: Items
  readonly tab: Items
}

const KEYS = { undo: '{Control>}z{/Control}', redo: '{Control>}{Shift>}z{/Shift}{/Control}' }

function openBrowser(hash: string, tab: Items = {}): Promise<Page> {
  const [localStorage, sessionStorage] = [new Storage(), new Storage()]
  for (const [key, value] of Object.entries(SAMPLE.browser)) localStorage.setItem(key, value)
  for (const [key, value] of Object.entries(tab)) sessionStorage.setItem(key, value)
  return openPage(hash, { reducedMotion: true, localStorage, sessionStorage })
}

function readRun(page: Page): object {
  const { at, leader, term, revision } = page.api.state()
  return { at, leader, term, revision, inputs: readInputs(page).length, hash: page.api.traceHash() }
}

test('a tab’s run opens with its undo and redo history', async () => {
  const page = await openBrowser(SAMPLE.url, SAMPLE.tab)
  for (const { after, ...shown } of SAMPLE.history) {
    if (after !== 'reload') await page.user.keyboard(KEYS[after])
    expect(readRun(page), after).toEqual(shown)
  }
})

test.each([...SAMPLE.recent.entries()])('recent cluster %i opens, and can be undone', async (i, run) => {
  const page = await openBrowser('#page=playground')
  await chooseFromMenu(page, 'More', 'Recent clusters…')
  const items = within(page.getByRole('dialog')).getAllByRole('listitem')
  expect(items).toHaveLength(SAMPLE.recent.length)
  await page.user.click(within(items[i]!).getByRole('button'))
  expect(readRun(page)).toEqual(run.opens)
  await page.user.keyboard(KEYS.undo)
  expect(readRun(page)).toEqual(run.afterUndo)
})

test('its playlist and its draft open', async () => {
  const page = await openBrowser('#page=teach')
  await clickButton(page, /Custom playlist/)
  expect(readTexts(within(page.getByRole('dialog')).getAllByRole('listitem'))).toEqual(SAMPLE.playlist)
  await page.goto('#create=script')
  await clickButton(page, 'Earlier drafts')
  await clickButton(page, /^Two members are down/)
  expect(page.getByRole('textbox', { name: /^A script/ })).toHaveValue(SAMPLE.draft)
})
