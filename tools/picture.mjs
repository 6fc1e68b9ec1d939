/**
 * Records the README's animation, `docs/picture.webp`, from the built playground: `npm run picture -- [--no-build]`.
 * The page's clock is advanced frame by frame, so the result does not depend on the speed of the machine.
 */
import { chromium } from '@playwright/test'
import { fileURLToPath } from 'node:url'
import { parseArgs } from 'node:util'
import sharp from 'sharp'
import { build } from 'vite'

import { BROWSER_ARGS, findBrowser } from './find-browser.mjs'
import { serveStaticFiles } from '../src/node/static-files.ts'

const VIEWPORT = { width: 1280, height: 720 }
const FRAME_MS = 100
/** How long a demo's held frame stays. */
const HOLD_MS = 3000
/** The demos to record, each from a fresh playground up to its held frame. */
const DEMOS = ['rejected-vote', 'wal-rotation']
const MAX_FRAMES = 500

const { values } = parseArgs({ options: { 'no-build': { type: 'boolean' } } })
const root = fileURLToPath(new URL('..', import.meta.url))
if (!values['no-build']) await build({ root, logLevel: 'error' })
const site = await serveStaticFiles({ root: `${root}dist` })
const browser = await chromium.launch({
  executablePath: await findBrowser(console.log),
  args: [...BROWSER_ARGS, '--force-color-profile=srgb'],
})
const frames = []
const delay = []
for (const id of DEMOS) {
  const page = await browser.newPage({ viewport: VIEWPORT })
  await page.clock.install({ time: 0 })
  await page.goto(`${site.url}#demo=${id}&play=0&theme=light&lang=en`)
  await page.waitForSelector('[data-player=playing]')
  await page.clock.pauseAt(600_000)
  await page.evaluate(() => window.etcdscope?.play())
  for (let isHeld = false; !isHeld;) {
    if (frames.length === MAX_FRAMES) throw new Error(`The demo ${id} never reached its held frame.`)
    await page.clock.runFor(FRAME_MS)
    isHeld = await page.evaluate(() => window.etcdscope?.drawn().demo?.held === true)
    frames.push(await page.screenshot())
    delay.push(isHeld ? HOLD_MS : FRAME_MS)
  }
  await page.close()
}
await browser.close()
await site.close()

// At a lower quality, the encoder ignores faint changes between frames, which leaves ghosts.
const { size } = await sharp(frames, { join: { animated: true } })
  .webp({ delay, loop: 0, quality: 92, minSize: true })
  .toFile(`${root}docs/picture.webp`)
console.log(`docs/picture.webp: ${frames.length} frames, ${Math.round(size / 1000)} kB`)
