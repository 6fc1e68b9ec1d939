import type { FrameLocator, Page } from '@playwright/test'

import type { EtcdScopeElement } from '../src/embed/api.d.ts'
import { rotateColumns } from '../tests/support/scale.ts'
import { watchForElement } from './brief-state.ts'
import { serveEmbedHostPage } from './servers.ts'
import { expect, test } from './site.ts'

/** Opens a page with one element that has the given attributes, and presses its poster. */
async function start(page: Page, width: number, attributes: string) {
  await page.setViewportSize({ width, height: 844 })
  const docs = await serveEmbedHostPage(
    `<!doctype html><html lang="en"><title>Docs</title><body style="margin:0">
    <script src="etcdscope/etcd-scope.js"></script><etcd-scope ${attributes}><svg></svg></etcd-scope>`,
  )
  await page.goto(docs.url)
  const element = page.locator('etcd-scope')
  const box = await element.boundingBox()
  await element.getByRole('button').click()
  await element.locator('iframe[data-ready]:not([data-new])').waitFor()
  expect(await element.boundingBox()).toEqual(box)
  const frame = page.frameLocator('etcd-scope >> iframe')
  /** Returns the texts of the drawn marks of one kind. */
  const drawn = async (kind: string): Promise<readonly string[]> => {
    const { marks } = await element.evaluate((one: EtcdScopeElement) => one.drawn())
    return marks.flatMap((mark) => (mark.kind === kind ? (mark.text ?? '') : []))
  }
  const state = () => element.evaluate((one: EtcdScopeElement) => one.state())
  /** Presses a control that acts on the cluster, and then skips `seconds` of its animation. */
  const pressAndSkip = async (seconds: number, name: string | RegExp): Promise<void> => {
    const countInputs = () =>
      element.evaluate(async (one: EtcdScopeElement) => (await one.recording()).inputs.length)
    const before = await countInputs()
    await press(frame, name)
    await expect.poll(countInputs).toBeGreaterThan(before)
    await expect.poll(state).toMatchObject({ playing: true })
    await element.evaluate(async (one: EtcdScopeElement, by) => {
      await one.pause()
      await one.seek(`${(Number.parseFloat((await one.state()).at) + by).toFixed(3)}s`)
    }, seconds)
  }
  return { frame, drawn, state, pressAndSkip, close: docs.close }
}

/** Presses a control, which must be in view, with nothing in the frame scrolled. */
async function press(frame: FrameLocator, name: string | RegExp, role: 'button' | 'menuitem' = 'button') {
  const control = frame.getByRole(role, { name, exact: true })
  await expect(control).toBeInViewport({ ratio: 1 })
  await control.click()
  const scrolled = await frame
    .locator('html, html *')
    .evaluateAll((all) => all.filter(({ scrollTop, scrollLeft }) => scrollTop + scrollLeft > 0).length)
  expect(scrolled).toBe(0)
}

for (const width of rotateColumns(1, [720, 320]))
  test(`a ${width} px playground survives a crash, gains a member and resets, without scrolling`, async ({
    page,
  }) => {
    const { frame, state, pressAndSkip, close } = await start(page, width, 'playground')
    await expect.poll(state).toMatchObject({ leader: 'n3', playing: true })
    await pressAndSkip(10, 'Crash n3')
    await expect.poll(async () => (await state()).leader).toMatch(/^n[1245]$/)
    await pressAndSkip(10, 'Add member')
    await expect(frame.getByRole('button', { name: /^n6, follower/ })).toBeInViewport({ ratio: 1 })
    if (width < 560) await press(frame, 'More actions')
    await press(frame, 'Reset', width < 560 ? 'menuitem' : 'button')
    await expect.poll(state).toMatchObject({ leader: 'n3', playing: true, members: { length: 5 } })
    await press(frame, 'Pause')
    await expect.poll(state).toMatchObject({ playing: false })
    await close()
  })

test('the WAL playground rotates its segment, and keeps its files through a crash', async ({ page }) => {
  const { frame, drawn, pressAndSkip, close } = await start(page, 320, 'playground view="wal"')
  await expect.poll(() => drawn('wal-segment')).toHaveLength(2)
  const closed = await drawn('wal-segment')
  await pressAndSkip(3, 'Write 10')
  const third = expect.stringMatching(/^0{15}2-/)
  await expect.poll(() => drawn('wal-segment')).toContainEqual(third)
  await press(frame, 'Crash n3')
  await expect(frame.getByRole('button', { name: 'Restart n3' })).toBeVisible()
  expect(await drawn('wal-segment')).toEqual(expect.arrayContaining([...closed]))
  await close()
})

test('the revisions playground narrates a write as a revision, and compacts', async ({ page }) => {
  const { frame, drawn, pressAndSkip, close } = await start(page, 720, 'playground view="revisions"')
  await expect(frame.locator('[data-narration]')).toContainText('stores every change as a new revision')
  await press(frame, 'Write a key')
  const captions = new Set<string>()
  await expect
    .poll(
      async () => {
        captions.add((await frame.locator('[data-narration]').textContent()) ?? '')
        return drawn('db-row')
      },
      { timeout: 0, intervals: [100] },
    )
    .toContain('7 tea=hot')
  expect([...captions].join('\n')).not.toContain('fsync')
  await frame.getByRole('slider', { name: 'Revision to compact at' }).click()
  expect(await drawn('db-row')).toContain('2 city=oslo')
  await pressAndSkip(1, 'Compact at 4')
  await expect.poll(() => drawn('db-row')).not.toContain('2 city=oslo')
  await close()
})

test('a clip plays at the first press, asks no question, stays within its steps and replays', async ({
  page,
}) => {
  const { frame, close } = await start(page, 720, 'scene="figure-8" step="2" until="3"')
  const here = frame.locator('[data-story=here]')
  for (const _ of [1, 2]) {
    await expect(here.getByRole('img', { name: 'Step 2 of 2' })).toBeVisible({ timeout: 0 })
    await expect(here).not.toContainText('?')
    await expect(frame.getByRole('group', { name: 'Answers' })).toHaveCount(0)
    const waitForReplay = await watchForElement(frame.locator('body'), '[data-story=playing]')
    await press(frame, 'Replay')
    await waitForReplay()
  }
  await press(frame, 'Back')
  await expect(here.getByRole('img', { name: 'Step 1 of 2' })).toHaveText('1/2')
  await expect(frame.getByRole('button', { name: 'Back' })).toBeDisabled()
  await close()
})

test('in a narrow embed, the caption and the answers take turns', async ({ page }) => {
  const { frame, close } = await start(page, 320, 'scene="figure-8" step="3"')
  const answers = frame.getByRole('group', { name: 'Answers' })
  await expect(answers).toBeHidden()
  await press(frame, 'Choose an answer')
  await expect(answers).toBeInViewport({ ratio: 1 })
  await press(frame, 'Back')
  await expect(frame.locator('[data-caption]')).toBeVisible()
  await press(frame, 'Choose an answer')
  await press(frame, '1 No')
  await expect(answers).toHaveCount(0)
  await close()
})

test('with reduced motion, a playground waits for the first action and then plays it, by keyboard alone', async ({
  page,
}) => {
  await page.emulateMedia({ reducedMotion: 'reduce' })
  const { frame, state, close } = await start(page, 720, 'playground')
  const { playing, members } = await state()
  expect(playing).toBe(false)
  await expect(frame.getByRole('button', { name: 'Write a key', exact: true })).toBeFocused()
  await page.keyboard.press('Enter')
  await expect.poll(async () => (await state()).members[0]?.revision).toBe((members[0]?.revision ?? 0) + 1)
  await close()
})
