/**
 * Shoots filmstrips of eight frames from the built site, for judging motion:
 * `npm run filmstrips -- [--size 1440x900] [--theme light] [--members 5] [--out DIR] [NAME…]`.
 */
import { chromium } from '@playwright/test'
import { mkdirSync } from 'node:fs'
import { join } from 'node:path'
import { parseArgs } from 'node:util'

import { BROWSER_ARGS, findBrowser } from './find-browser.mjs'
import { serveStaticFiles } from './serve.mjs'

/**
 * Each strip runs lab script `lines`, presses a `button`, and starts once a drawn mark's `kind text` matches `from`.
 * `ms` are the intervals of playback between its frames. In a line, `$L` is the leader, `$F` a follower and `$R` all followers.
 */
const STRIPS = {
  heartbeat: { button: 'Heartbeats', from: 'message heartbeat', ms: 160 },
  election: { button: 'An election', from: 'pre-candidate|vote', ms: 1100 },
  'rejected-vote': {
    button: 'A rejected vote',
    from: 'message (PreVote|pre-vote)',
    ms: [300, 400, 400, 1500, 2000, 600, 1500],
  },
  commit: {
    lines: ['traffic off', 'wait 200ms'],
    button: 'A commit',
    from: 'token',
    ms: [500, 700, 900, 900, 700, 1200, 1800],
  },
  truncation: {
    lines: [
      'traffic off',
      'partition $L | $R',
      'as you etcdctl --endpoints $L put lost 1 &',
      'wait 4s',
      'heal',
    ],
    from: 'callout .*truncate',
    ms: [150, 250, 300, 250, 250, 1500, 1500],
  },
  'add-member': {
    button: 'Add member',
    from: 'member .*(not started|new)',
    ms: [350, 2000, 2000, 2000, 2000, 2000, 2000],
  },
  'refused-member': {
    lines: ['crash $F', 'wait 2s'],
    button: 'Add member',
    from: 'callout',
    ms: [80, 80, 200, 2000, 3400, 100, 200],
  },
  'replace-member': {
    lines: ['crash $F', 'wait 2s', 'etcdctl member remove $$F', 'wait 1s'],
    button: 'Add member',
    from: 'member .*(not started|new)',
    ms: [350, 2000, 2000, 2000, 2000, 2000, 2000],
  },
}

const defaults = { size: '1440x900', theme: 'light', members: '5', out: 'test-results/filmstrips' }
const { values, positionals } = parseArgs({
  options: Object.fromEntries(
    Object.entries(defaults).map(([key, value]) => [key, { type: 'string', default: value }]),
  ),
  allowPositionals: true,
})
const [width, height] = values.size.split('x').map(Number)
const site = await serveStaticFiles({ root: 'dist' })
const browser = await chromium.launch({ executablePath: await findBrowser(console.log), args: BROWSER_ARGS })
mkdirSync(values.out, { recursive: true })
for (const name of positionals.length > 0 ? positionals : Object.keys(STRIPS)) {
  const path = join(values.out, `${name}-${values.size}-${values.theme}-${values.members}.png`)
  await saveSheet(await shoot(STRIPS[name]), path)
  console.log(path)
}
await browser.close()
await site.close()

async function shoot({ lines = [], button, from, ms }) {
  const page = await browser.newPage({ viewport: { width, height }, hasTouch: width < 600 })
  await page.goto(`${site.url}#seed=12&members=${values.members}&t=8s&play=0&theme=${values.theme}`)
  await page.waitForSelector('html[data-etcdscope=ready]')
  const { leader, members } = await page.evaluate(() => window.etcdscope.state())
  const followers = members.map(({ name }) => name).filter((name) => name !== leader)
  for (const line of lines)
    await page.evaluate(
      (text) => window.etcdscope.act(text),
      line.replaceAll('$L', leader).replaceAll('$F', followers.at(-1)).replaceAll('$R', followers.join(' ')),
    )
  if (button === undefined) await page.evaluate(() => window.etcdscope.play())
  else await page.getByRole('button', { name: button, exact: true }).click()
  await page.waitForFunction(
    (pattern) => {
      const isThere = window.etcdscope
        .drawn()
        .marks.some(({ kind, text }) => new RegExp(pattern).test(`${kind} ${text}`))
      if (isThere) window.etcdscope.pause()
      return isThere
    },
    from,
    { timeout: 60_000 },
  )
  const frames = [await page.screenshot()]
  for (const interval of Array.isArray(ms) ? ms : Array(7).fill(ms)) {
    await page.evaluate(async (wait) => {
      window.etcdscope.play()
      await new Promise((resolve) => setTimeout(resolve, wait))
      window.etcdscope.pause()
    }, interval)
    frames.push(await page.screenshot())
  }
  await page.close()
  return frames
}

async function saveSheet(frames, path) {
  const page = await browser.newPage({ viewport: { width: width < 600 ? 1600 : 2100, height: 100 } })
  const images = frames.map(
    (png) => `<img width="100%" src="data:image/png;base64,${png.toString('base64')}">`,
  )
  const grid = `display:grid;grid-template-columns:repeat(${width < 600 ? 4 : 3},1fr);gap:6px;margin:0;background:#888`
  await page.setContent(`<body style="${grid}">${images.join('')}`)
  await page.screenshot({ path, fullPage: true })
  await page.close()
}
