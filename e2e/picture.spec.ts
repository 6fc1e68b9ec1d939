import type { Page, Route } from '@playwright/test'
import sharp from 'sharp'

import type { DrawnFrame, Etcdscope } from '../src/embed/api.d.ts'
import { expect, test } from './site.ts'

declare const etcdscope: Etcdscope

const drawn = (page: Page): Promise<DrawnFrame> => page.evaluate(() => etcdscope.drawn())

async function open(page: Page, url: string): Promise<void> {
  await page.goto(url)
  await expect(page.locator('button[data-member]')).toHaveCount(5)
}

test('drawn() gives the caption and the painted marks, in the coordinates of the viewport', async ({
  page,
  site,
}) => {
  await open(page, `${site}#seed=12&members=5&t=6.5s&play=0`)
  const { caption, marks } = await drawn(page)
  expect(caption).toMatch(/^n3 leads term 2\. \w/)
  expect(marks.filter(({ kind }) => kind === 'entry')).toHaveLength(15)
  for (const { id, box } of marks.filter(({ kind }) => kind === 'member')) {
    const painted = await page.locator(`[data-mark="${id}"]`).evaluate((path) => {
      const { x, y, width, height } = path.getBoundingClientRect()
      return [x, y, width, height]
    })
    for (const [i, side] of painted.entries()) expect(box[i]).toBeCloseTo(side, 0)
  }
})

test('a rejected vote has a callout at the voter, which is gone one step earlier', async ({ page, site }) => {
  await open(page, `${site}#v=1&motion=reduced`)
  await page.getByRole('button', { name: 'A rejected vote', exact: true }).click()
  await page.getByRole('button', { name: '3 of 5' }).click()
  await expect.poll(async () => (await drawn(page)).marks.map(({ kind }) => kind)).toContain('callout')
  const { caption, marks } = await drawn(page)
  const callout = marks.find(({ kind }) => kind === 'callout')
  expect(callout?.member).toBe(caption.split(' ')[0])
  expect(callout?.text).toMatch(/Last index \d+ < \d+ No: pre-vote rejected$/)
  await page.evaluate(() => etcdscope.step(-1, 'caption'))
  expect((await drawn(page)).marks.find(({ id }) => id === callout?.id)).toBeUndefined()
})

test('the canvas takes over during playback without waiting for a font, uses it once it arrives, and goes on pause', async ({
  page,
  site,
}) => {
  const held: Route[] = []
  await page.context().route('**/*.woff2', (route) => void held.push(route))
  await page.goto(`${site}#seed=12&members=5&t=6.5s&play=1`, { waitUntil: 'commit' })
  const stage = page.getByTestId('stage')
  await expect(stage.locator('canvas')).toBeVisible()
  await expect(stage.locator('[data-mark]')).toHaveCount(0)
  const worker = page.workers().find((one) => one.url().includes('paint-worker'))!
  // Records the width of a letter, in ems, whenever a log entry is painted.
  await worker.evaluate(`{
    const { prototype } = OffscreenCanvasRenderingContext2D
    const { fillText } = prototype
    prototype.fillText = function (...args) {
      if (this.font.includes('JBM V')) self.ems = this.measureText('i').width / this.font.match(/([0-9.]+)px/)[1]
      fillText.apply(this, args)
    }
  }`)
  for (const route of held) await route.continue()
  await expect.poll(() => worker.evaluate('self.ems ?? 0')).toBeCloseTo(0.6, 1)

  await page.evaluate(() => etcdscope.pause())
  await expect(stage.locator('[data-mark="member:n1"]')).toBeVisible()
  await expect(stage.locator('canvas:visible')).toHaveCount(0)
})

test('repainting only what changed leaves the same pixels as painting everything', async ({ page, site }) => {
  await open(page, `${site}#seed=12&members=5&t=6.5s&play=1`)
  await page.evaluate(() => etcdscope.act('crash n3').then(() => etcdscope.play(0.5)))
  await page.waitForFunction(() => Number.parseFloat(etcdscope.state().at) > 10)
  const stage = page.getByTestId('stage')
  const readCanvas = async (): Promise<Buffer> => {
    await expect(stage.locator('[data-mark]')).toHaveCount(0)
    return sharp(await stage.screenshot())
      .raw()
      .toBuffer()
  }
  // Every frame now has the same time, so the playhead stands still while the canvas stays.
  await page.evaluate(() => {
    const [request, frozenMs] = [window.requestAnimationFrame.bind(window), performance.now()]
    window.requestAnimationFrame = (callback) => request(() => callback(frozenMs))
  })
  // The paint worker may still be a few frames behind.
  let before = await readCanvas()
  const hasSettled = async (): Promise<boolean> => {
    const previous = before
    before = await readCanvas()
    return before.equals(previous)
  }
  await expect.poll(hasSettled).toBe(true)
  // A change of theme takes a new canvas.
  const old = await stage.locator('canvas').elementHandle()
  await page.evaluate(() => document.documentElement.classList.add('repaint'))
  await old.waitForElementState('hidden')
  const stale = (await readCanvas()).filter((value, i) => Math.abs(value - before[i]!) > 64).length
  // Antialiasing differs slightly where a curve is clipped.
  expect(stale).toBeLessThan(300)
})
