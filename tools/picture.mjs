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
import { serveStaticFiles } from './serve.mjs'

const VIEWPORT = { width: 1100, height: 720 }
const FRAME_MS = 100
/** How long the first and the last frame stay. */
const HOLD_MS = 1200
/** The *Show me* buttons to press. A demo is recorded until its caption matches `until`, and then for `thenMs`. */
const DEMOS = [
  { button: 'An election', until: /is elected leader/, thenMs: 1200 },
  { button: 'A commit', until: /commits entry/, thenMs: 2600 },
  { button: 'WAL rotation', until: /segment is full,/, thenMs: 5400 },
]
const MAX_FRAMES = 400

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
await page.goto(`${site.url}#page=playground&play=0&theme=light&lang=en`)
await page.waitForSelector('html[data-etcdscope=ready]')
await page.evaluate(() => window.etcdscope?.act('traffic off'))
await page.clock.pauseAt(600_000)

const frames = [await page.screenshot()]
async function recordFrame() {
  if (frames.length === MAX_FRAMES) throw new Error('A demo never reached its caption. Update DEMOS.')
  await page.clock.runFor(FRAME_MS)
  frames.push(await page.screenshot())
}

for (const { button, until, thenMs } of DEMOS) {
  await page.getByRole('button', { name: button, exact: true }).dispatchEvent('click')
  // The worker plans the demo in real time.
  await page.waitForTimeout(2000)
  while (!until.test(await page.evaluate(() => window.etcdscope?.drawn().caption ?? ''))) await recordFrame()
  for (let elapsed = 0; elapsed < thenMs; elapsed += FRAME_MS) await recordFrame()
}
await browser.close()
await site.close()

const delay = frames.map((_, i) => (i === 0 || i === frames.length - 1 ? HOLD_MS : FRAME_MS))
const { size } = await sharp(frames, { join: { animated: true } })
  .webp({ delay, loop: 0, quality: 72, minSize: true })
  .toFile(`${root}docs/picture.webp`)
console.log(`docs/picture.webp: ${frames.length} frames, ${Math.round(size / 1000)} kB`)
