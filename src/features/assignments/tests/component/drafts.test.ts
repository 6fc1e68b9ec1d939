import { Storage } from 'happy-dom'
import { readFileSync } from 'node:fs'
import { expect, test, vi } from 'vitest'

import { createLimitedStorage } from '../../../../../tests/support/page/limited-storage.ts'
import { openPage, type Page, type PageOptions } from '../../../../../tests/support/page/open-page.ts'
import {
  chooseFromMenu,
  clickButton,
  fill,
  readStatuses,
  runLine,
} from '../../../../../tests/support/page/user-actions.ts'
import { decodeStoryFromUrl } from '../../../../story/guide/guide.ts'

const story = (title: string): string =>
  `# ${title}\n\n\`\`\`lab\nwait until somebody leads\n\`\`\`\n\nThe caption of ${title}.\n`

const getScript = (page: Page) => page.getByRole('textbox', { name: /^A script/ })
const openEditor = (options: PageOptions = {}) =>
  openPage('#create=script', { reducedMotion: true, ...options })

async function chooseDraft(page: Page, name: RegExp): Promise<void> {
  await clickButton(page, 'Earlier drafts')
  await clickButton(page, name)
}

test('a draft outlasts its tab, opens only when asked, and two tabs lose nothing to each other', async () => {
  const first = await openEditor()
  const { localStorage } = first
  await fill(first, getScript(first), story('First'))
  await first.close()

  const second = await openEditor({ localStorage })
  expect(second.document.body).not.toHaveTextContent('First')
  expect(getScript(second)).not.toHaveValue(story('First'))
  await chooseDraft(second, /^First/)
  await fill(second, getScript(second), story('Second'))
  const third = await openEditor({ localStorage })
  await fill(third, getScript(third), story('Third'))
  await second.reload()
  expect(getScript(second)).toHaveValue(story('Second'))
  for (const page of [second, third]) await page.close()

  const last = await openEditor({ localStorage })
  for (const title of ['First', 'Second', 'Third']) {
    await chooseDraft(last, new RegExp(`^${title}`))
    expect(getScript(last)).toHaveValue(story(title))
  }
})

test('Edit as story keeps the draft that it replaces', async () => {
  const page = await openEditor()
  await fill(page, getScript(page), story('Mine'))
  await clickButton(page, 'Close')
  await runLine(page, 'crash n1')
  await chooseFromMenu(page, 'Share', 'Edit as story')
  expect(getScript(page)).not.toHaveValue(story('Mine'))
  // A generated story can be made again, so it takes no draft's place.
  expect(Object.keys(page.localStorage).filter((key) => key.includes('work.script'))).toHaveLength(1)
  await chooseDraft(page, /^Mine/)
  expect(getScript(page)).toHaveValue(story('Mine'))
})

test('in the editor, Share copies the link to the story', async () => {
  const page = await openEditor()
  await fill(page, getScript(page), story('Mine'))
  await chooseFromMenu(page, 'Share', 'Copy link')
  const other = await openPage(await page.readClipboard(), { reducedMotion: true })
  expect(other.api.drawn().caption).toContain('The caption of Mine.')
})

test('a deleted draft is gone from the browser and the editor, and can be restored at once', async () => {
  const first = await openEditor()
  const { localStorage } = first
  await fill(first, getScript(first), story('Earlier'))
  await first.close()
  const page = await openEditor({ localStorage })
  await fill(page, getScript(page), story('Open'))
  const readStored = () => [localStorage, page.sessionStorage].map((one) => Object.values(one).join()).join()
  await clickButton(page, 'Earlier drafts')
  await clickButton(page, 'Delete “Earlier”')
  await clickButton(page, 'Delete “Open”')
  expect(readStored()).not.toContain('The caption of')
  await clickButton(page, 'Restore and open “Earlier”')
  await page.reload()
  expect(getScript(page)).toHaveValue(story('Earlier'))
  expect(readStored()).not.toContain('The caption of Open')
})

const ASSIGNMENT = `# Task

\`\`\`lab
goal n1 is down
\`\`\`

Do it.

\`\`\`lab solution
crash n1
\`\`\`

Due Friday.`

test('an assignment’s link and embed code have the same copy, and the editor shows what it lacks', async () => {
  const page = await openEditor()
  await fill(page, getScript(page), ASSIGNMENT)
  expect(getScript(page)).toHaveAccessibleDescription('Students do not get the hatched lines, 9–13.')
  const hatched = page.document.querySelectorAll<HTMLElement>('[data-left-out]')
  expect(Array.from(hatched, ({ dataset }) => dataset.text)).toEqual(ASSIGNMENT.split('\n').slice(8))
  for (const item of ['Copy link', 'Copy embed code']) {
    await chooseFromMenu(page, 'Share', item)
    const id = /story="?([\w-]+)/.exec(await page.readClipboard())?.[1] ?? ''
    expect(decodeStoryFromUrl({ kind: 'story', id }), item).toMatchObject({
      value: { text: `---\nversion: 4\n---\n${ASSIGNMENT.split('\n').slice(0, 8).join('\n')}` },
    })
  }
})

test('a misspelled fence keeps Share from copying the solution under it', async () => {
  const page = await openEditor()
  await fill(page, getScript(page), ASSIGNMENT.replace('lab solution', 'lab soluton'))
  for (const item of ['Copy link', 'Copy embed code']) {
    await chooseFromMenu(page, 'Share', item)
    expect(readStatuses(page), item).toContain('Line 9:')
    // user-event keeps the refused write, which a browser drops.
    await expect(page.readClipboard(), item).rejects.toThrow('There is nothing to copy.')
  }
})

test('a draft takes the room of old runs but the latest, and is offered whole if that is too little', async () => {
  const { storage, fill: fillStorage } = createLimitedStorage()
  for (const member of ['n1', 'n2']) {
    const earlier = await openPage('#page=playground', { reducedMotion: true, localStorage: storage })
    await runLine(earlier, `crash ${member}`)
    await earlier.close()
  }
  const countRuns = () => Object.keys(storage).filter((key) => key.includes('work.run')).length
  fillStorage()
  const page = await openEditor({ localStorage: storage })
  const persist = vi.fn(() => Promise.resolve(true))
  Object.defineProperty(page.window.navigator, 'storage', { value: { persist } })
  const long = `${ASSIGNMENT} ${'Really. '.repeat(1000)}`
  await fill(page, getScript(page), long)
  expect(countRuns()).toBe(2)
  await clickButton(page, 'Save as a file')
  expect(await page.downloads[0]?.text()).toBe(long)
  await fill(page, getScript(page), ASSIGNMENT)
  expect(countRuns()).toBe(1)
  expect(page.queryByRole('button', { name: 'Save as a file' })).toBeNull()
  expect(persist).toHaveBeenCalledOnce()
})

test('a pasted class list survives a reload, but not its tab', async () => {
  const page = await openPage('#create=grades', { reducedMotion: true })
  await fill(page, page.getByRole('textbox'), 'Li Na')
  await page.reload()
  expect(page.getByRole('textbox')).toHaveValue('Li Na')
  expect(Object.values(page.localStorage).join()).not.toContain('Li Na')
})

test('the drafts that release 1.0 has left in a tab open', async () => {
  const sample = readFileSync('tests/fixtures/released/a3395b0f/storage.json', 'utf8')
  const sessionStorage = new Storage()
  for (const [key, value] of Object.entries((JSON.parse(sample) as { tab: Record<string, string> }).tab))
    sessionStorage.setItem(key, value)
  const page = await openEditor({ sessionStorage })
  await page.reload()
  expect(getScript(page)).toHaveValue(story('Outage'))
  await page.goto('#create=grades')
  expect(page.getByRole('textbox')).toHaveValue('Li Na')
})

test.each([
  ['a check', 'check n1 is up'],
  ['a command', 'crash n2\netcdctl --endpoints=n3 put a 1\n```\n\nThe write succeeds.'],
])('the stage shows the cluster in which %s has failed', async (_, end) => {
  const page = await openEditor()
  const script = `set members=3\nwait until healthy\ncrash n1\n${end}`
  await fill(page, getScript(page), end.includes('```') ? `# A write\n\n\`\`\`lab\n${script}\n` : script)
  await page.runFor(1000)
  expect(getScript(page)).toBeInvalid()
  expect(page.api.state().members).toHaveLength(3)
  expect(page.getByRole('button', { name: /^n1, down/ })).toBeVisible()
})
