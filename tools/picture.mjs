/**
 * Records the README's animation, `docs/picture.webp`, from the built playground: `npm run picture -- [--no-build]`.
 * It clicks through a write, a failover and a lost quorum. The page's clock is advanced frame by frame,
 * so the result does not depend on the speed of the machine.
 */
import { chromium } from '@playwright/test'
import { easeCubicInOut, interpolate } from 'd3'
import { fileURLToPath } from 'node:url'
import { parseArgs } from 'node:util'
import sharp from 'sharp'
import { build } from 'vite'

import { BROWSER_ARGS, findBrowser } from './find-browser.mjs'
import { serveStaticFiles } from '../src/node/static-files.ts'

const VIEWPORT = { width: 1280, height: 720 }
const FRAME_MS = 100
/** The frames in which the pointer moves to its next target. */
const MOVE_FRAMES = 5
/** The buttons to click, and the seconds to watch after each. `<leader>` and `<follower>` stand for a running member in that role. */
const CLICKS = [
  ['Write a key', 6],
  ['Crash <leader>', 8],
  ['Crash <follower>', 0.5],
  ['Crash <follower>', 1.5],
  ['Write a key', 4],
]
/** A screenshot has no pointer, so the page gets one. */
const POINTER = `<svg id="pointer" width="24" height="30" style="position:fixed;z-index:99999;pointer-events:none">
  <path d="M2 2V24L8 18L12 28L16 26L12 17H20Z" stroke="white" stroke-width="1.5"/></svg>`

const { values } = parseArgs({ options: { 'no-build': { type: 'boolean' } } })
const root = fileURLToPath(new URL('..', import.meta.url))
if (!values['no-build']) await build({ root, logLevel: 'error' })
const site = await serveStaticFiles({ root: `${root}dist` })
const browser = await chromium.launch({
  executablePath: await findBrowser(console.log),
  args: [...BROWSER_ARGS, '--force-color-profile=srgb'],
})
const page = await browser.newPage({ viewport: VIEWPORT })
await page.clock.install({ time: 0 })
await page.goto(`${site.url}#play=0&theme=light&lang=en`)
await page.waitForSelector('html[data-etcdscope=ready]')
await page.clock.pauseAt(600_000)
await page.evaluate((html) => document.body.insertAdjacentHTML('beforeend', html), POINTER)
await page.evaluate(() => window.etcdscope?.play())

const frames = []
let pointer = { x: VIEWPORT.width / 2, y: VIEWPORT.height / 2 }
async function record() {
  await page.mouse.move(pointer.x, pointer.y)
  await page
    .locator('#pointer')
    .evaluate(({ style }, { x, y }) => Object.assign(style, { left: `${x}px`, top: `${y}px` }), pointer)
  await page.clock.runFor(FRAME_MS)
  frames.push(await page.screenshot())
}

for (const [label, seconds] of CLICKS) {
  const { leader, members = [] } = (await page.evaluate(() => window.etcdscope?.state())) ?? {}
  const follower = members.find(({ role }) => role === 'follower')?.name
  const name = String(label).replace('<leader>', String(leader)).replace('<follower>', String(follower))
  const box = await page.getByRole('button', { name, exact: true }).boundingBox()
  if (box === null) throw new Error(`The playground has no button "${name}".`)
  const path = interpolate(pointer, { x: box.x + box.width / 2, y: box.y + box.height / 2 })
  for (let i = 1; i <= MOVE_FRAMES; i++) {
    pointer = { ...path(easeCubicInOut(i / MOVE_FRAMES)) }
    await record()
  }
  await page.mouse.click(pointer.x, pointer.y)
  for (let ms = 0; ms < 1000 * Number(seconds); ms += FRAME_MS) await record()
}
await browser.close()
await site.close()

// At a lower quality, the encoder ignores faint changes between frames, which leaves ghosts.
const { size } = await sharp(frames, { join: { animated: true } })
  .webp({ delay: frames.map(() => FRAME_MS), loop: 0, quality: 92, minSize: true })
  .toFile(`${root}docs/picture.webp`)
console.log(`docs/picture.webp: ${frames.length} frames, ${Math.round(size / 1000)} kB`)
