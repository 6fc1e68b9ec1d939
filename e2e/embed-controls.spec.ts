import type { Page } from '@playwright/test'

import { compressTextForUrl } from '../src/model/recording/text-link.ts'
import { rotateColumns } from '../tests/support/scale.ts'
import { SLIDER_STORY } from '../tests/support/slider-story.ts'
import { axeViolations } from './axe.ts'
import { watchForText } from './brief-state.ts'
import { expect, test } from './site.ts'
import { waitForIdle } from './user-actions.ts'
import { waitForStep } from './story-steps.ts'

/** Tests the frame of a figure. `tests/simulation/embed-player.test.ts` plays and scrubs whole demos and stories. */

/** Opens a figure's frame, which waits for Play. */
async function open(page: Page, site: string, width: number, hash: string): Promise<void> {
  await page.setViewportSize({ width, height: 600 })
  await page.goto(`${site}embed.html#${hash}&embed=stage+narration&controls=play`)
  await page.waitForSelector('html[data-etcdscope=ready]')
}

const readState = (page: Page) => page.evaluate(() => window.etcdscope!.state())
const locateSlider = (page: Page) => page.getByRole('slider', { name: 'Progress' })
const locateButton = (page: Page, name: string | RegExp) => page.getByRole('button', { name, exact: true })

/** Returns the texts of the drawn marks of one kind. */
async function listDrawn(page: Page, kind: string): Promise<readonly string[]> {
  const { marks } = await page.evaluate(() => window.etcdscope!.drawn())
  return marks.flatMap((mark) => (mark.kind === kind ? (mark.text ?? '') : []))
}

/** Presses a button, which must be in view, with nothing in the frame scrolled. */
async function press(page: Page, name: string | RegExp): Promise<void> {
  await expect(locateButton(page, name)).toBeInViewport({ ratio: 1 })
  await locateButton(page, name).click()
  await waitForIdle(page)
  const scrolled = await page
    .locator('html, html *')
    .evaluateAll((all) => all.filter(({ scrollTop, scrollLeft }) => scrollTop + scrollLeft > 0).length)
  expect(scrolled).toBe(0)
}

/** Presses a button that acts on the cluster, and then skips `seconds` of its animation. */
async function pressAndSkip(page: Page, seconds: number, name: string | RegExp): Promise<void> {
  const countInputs = () => page.evaluate(() => window.etcdscope!.recording().inputs.length)
  const before = await countInputs()
  await press(page, name)
  await expect.poll(countInputs).toBeGreaterThan(before)
  await expect.poll(() => readState(page)).toMatchObject({ playing: true })
  await page.evaluate(async (by) => {
    const api = window.etcdscope!
    api.pause()
    await api.seek(`${(Number.parseFloat(api.state().at) + by).toFixed(3)}s`)
  }, seconds)
}

for (const width of rotateColumns(1, [720, 320]))
  test(`a ${width} px playground survives a crash, gains a member and starts over, without scrolling`, async ({
    page,
    site,
  }) => {
    await open(page, site, width, 'playground=cluster')
    await pressAndSkip(page, 10, 'Crash n3')
    await expect.poll(async () => (await readState(page)).leader).toMatch(/^n[1245]$/)
    await pressAndSkip(page, 10, 'Add member')
    await expect(page.getByRole('button', { name: /^n6, follower/ })).toBeInViewport({ ratio: 1 })
    await press(page, 'Start over')
    await expect
      .poll(() => readState(page))
      .toMatchObject({ leader: 'n3', playing: true, members: { length: 5 } })
    await press(page, 'Pause')
    await expect.poll(() => readState(page)).toMatchObject({ playing: false })
  })

test('the WAL playground rotates its segment, and keeps its files through a crash', async ({
  page,
  site,
}) => {
  await open(page, site, 320, 'playground=wal')
  await expect.poll(() => listDrawn(page, 'wal-segment')).toHaveLength(2)
  const closed = await listDrawn(page, 'wal-segment')
  await pressAndSkip(page, 3, 'Write 10')
  await expect.poll(() => listDrawn(page, 'wal-segment')).toContainEqual(expect.stringMatching(/^0{15}2-/))
  await press(page, 'Crash n3')
  await expect(locateButton(page, 'Restart n3')).toBeVisible()
  expect(await listDrawn(page, 'wal-segment')).toEqual(expect.arrayContaining([...closed]))
})

test('a demo is dragged to its end and back, offers its what-if, and is taken over', async ({
  page,
  site,
}) => {
  await open(page, site, 688, 'demo=election')
  const { x, y, width, height } = (await locateSlider(page).boundingBox())!
  const dragTo = (share: number) => page.mouse.move(x + share * width, y + height / 2, { steps: 8 })
  await dragTo(0.02)
  await page.mouse.down()
  await dragTo(1)
  await expect(page.getByRole('button', { name: /^n[1245], leader/ })).toBeVisible()
  await dragTo(0)
  await page.mouse.up()
  await expect(page.getByRole('button', { name: /^n[1245], leader/ })).toHaveCount(0)
  await expect(locateButton(page, 'Play')).toBeVisible()

  await page.keyboard.press('End')
  await expect(locateButton(page, 'Replay')).toBeVisible()
  expect(await axeViolations(page)).toEqual([])
  await press(page, /^What if/)
  await expect(locateButton(page, 'Pause')).toBeFocused()
  await locateSlider(page).press('End')
  await press(page, 'Replay')
  await expect(locateButton(page, 'Pause')).toBeVisible()
  await locateSlider(page).press('End')
  await expect(locateButton(page, /^What if/)).toBeVisible()

  await press(page, 'Take over')
  await expect(locateButton(page, 'Start over')).toBeFocused()
  const { revision } = await readState(page)
  await pressAndSkip(page, 1, 'Write a key')
  expect(await readState(page)).toMatchObject({ revision: revision + 1 })
})

test('a clip asks no question, stays within its steps, and keeps the size of its picture', async ({
  page,
  site,
}) => {
  await open(page, site, 720, 'scene=figure-8&step=2&until=3')
  await waitForStep(page)
  const stage = await page.getByRole('main').boundingBox()
  await press(page, 'Play')
  await expect(locateButton(page, 'Replay')).toBeVisible({ timeout: 0 })
  await expect(locateSlider(page)).toHaveAttribute('aria-valuetext', 'Step 2 of 2')
  await expect(page.locator('[data-story=here]')).not.toContainText('?')
  await expect(page.getByRole('group', { name: 'Answers' })).toHaveCount(0)
  expect(await page.getByRole('main').boundingBox()).toEqual(stage)
  await locateSlider(page).press('Home')
  await expect(locateSlider(page)).toHaveAttribute('aria-valuetext', 'Step 1 of 2')
  expect(await readState(page)).toMatchObject({ step: 2 })
})

test('in a narrow embed, a question shows its answers, and the story plays on from one', async ({
  page,
  site,
}) => {
  await open(page, site, 320, 'scene=figure-8&step=3')
  const answers = page.getByRole('group', { name: 'Answers' })
  await expect(answers).toBeInViewport({ ratio: 1 })
  await press(page, 'No')
  await expect(answers).toHaveCount(0)
  await expect(locateButton(page, 'Pause')).toBeFocused()
})

test('on a phone, three answers share a row, which leaves room for the picture', async ({ page, site }) => {
  await open(page, site, 360, 'scene=two-leaders&step=2')
  const answers = page.getByRole('group', { name: 'Answers' }).getByRole('button')
  await expect(answers).toHaveCount(3)
  const tops = await answers.evaluateAll((all) => all.map((one) => one.getBoundingClientRect().top))
  expect(new Set(tops).size).toBe(1)
})

test('a story has power buttons only once it is taken over', async ({ page, site }) => {
  await open(page, site, 390, 'scene=two-leaders')
  await waitForStep(page)
  await expect(page.getByRole('button', { name: /^n2, follower/ })).toBeVisible()
  await expect(locateButton(page, /^Crash/)).toHaveCount(0)
  await press(page, 'Take over')
  await expect(locateButton(page, 'Crash n2')).toBeVisible()
})

test('a story’s slider changes the picture and the caption, and moves nothing else', async ({
  page,
  site,
}) => {
  await open(page, site, 390, `story=${compressTextForUrl(SLIDER_STORY)}`)
  const [slider, caption] = [page.getByRole('slider', { name: /^Members/ }), page.locator('[data-narration]')]
  await expect(caption).toHaveText('The cluster has 3.')
  const box = await page.getByRole('main').boundingBox()
  await slider.press('ArrowRight')
  await expect(caption).toHaveText('The cluster has 5.')
  await expect(slider).toHaveAccessibleName('Members: 5')
  await expect.poll(() => readState(page)).toMatchObject({ members: { length: 5 } })
  expect(await page.getByRole('main').boundingBox()).toEqual(box)
  expect(await axeViolations(page)).toEqual([])
})

const TASK = `# A task

~~~lab
set members=3
wait until everybody is up
goal n2 is down
layers name
button Start n4: start n4
button Crash n2: crash n2
~~~

Switch n2 off.

~~~lab solution
crash n2
~~~

n2 is off.
`

test('a task reports success and a failed button, and can show how', async ({ page, site }) => {
  await open(page, site, 390, `story=${compressTextForUrl(TASK)}`)
  const caption = page.locator('[aria-live] [data-narration]')
  await expect(caption).toHaveText('Switch n2 off.')
  await expect(page.getByRole('slider').or(locateButton(page, /Hint|Start over/))).toHaveCount(0)
  await press(page, 'Crash n2')
  await expect(caption).toHaveText('Solved. n2 is off.')
  expect(await axeViolations(page)).toEqual([])
  await press(page, 'Start over')
  await expect(caption).toHaveText('Switch n2 off.')
  await press(page, 'Show me')
  await expect(caption).toHaveText('Solved. n2 is off.')
  await expect(locateButton(page, 'Start n4')).toBeDisabled()
  await press(page, 'Start over')
  await expect(caption).toHaveText('Switch n2 off.')
  const errors = await Promise.all(
    ['there is no member "n4"', 'n4 has to be added'].map((text) => watchForText(page.locator('body'), text)),
  )
  await press(page, 'Start n4')
  for (const waitForError of errors) await waitForError()
})
