import type { DrawnFrame, Etcdscope } from '../../src/embed/api.d.ts'
import { expect, test } from '../site.ts'

declare const etcdscope: Etcdscope

/** The six animations that the product is for, each with a mark of its last step as `kind: text`. */
const OUTCOMES: Readonly<Record<string, RegExp>> = {
  heartbeats: /^message: heartbeat$/,
  election: /^member: n\d leader · term 3$/,
  'rejected-vote': /^quorum: 1 of 5: lost/,
  commit: /^quorum: 3 of 5: a majority: committed$/,
  'revision-history': /^revision: 8 city=rome$/,
  'wal-rotation': /^wal-segment: 0{15}3-[\da-f]{16}\.wal$/,
}

/** The playback time that each frame skips. In real time, a demo takes about 20 s. */
const FRAME_MS = 250

for (const [id, outcome] of Object.entries(OUTCOMES))
  test(`the demo ${id} plays on the canvas, and ends on its outcome`, async ({ page, site }) => {
    await page.clock.install()
    await page.goto(`${site}#demo=${id}`)
    await page.waitForFunction(() => 'etcdscope' in window && etcdscope.drawn().demo !== null)
    // The SVG goes only once the worker has painted.
    await page.locator('[data-testid=stage]:has(canvas):not(:has([data-mark]))').waitFor()
    while (!(await page.evaluate(() => etcdscope.drawn().demo?.held))) await page.clock.fastForward(FRAME_MS)
    const { marks, caption }: DrawnFrame = await page.evaluate(() => etcdscope.drawn())
    expect(marks.map(({ kind, text = '' }) => `${kind}: ${text}`)).toContainEqual(
      expect.stringMatching(outcome),
    )
    expect(caption).not.toBe('')
  })
