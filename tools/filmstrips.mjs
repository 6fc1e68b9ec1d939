/**
 * Shoots filmstrips of eight frames from the built site, for judging motion:
 * `npm run filmstrips -- [--size 1440x900] [--theme light] [--members 5] [--captions off] [--frames 8]
 * [--lang en] [--out DIR] [NAME…]`. The names `demo-ID` and `what-if-ID` cover a whole demo, and print its captions.
 * `story-ID-N` covers the way to step N of a story, and `steps-ID` has the middle of each of its steps.
 */
import { chromium } from '@playwright/test'
import { mkdirSync } from 'node:fs'
import { join } from 'node:path'
import { parseArgs } from 'node:util'

import { BROWSER_ARGS, findBrowser } from './find-browser.mjs'
import { serveStaticFiles } from '../src/node/static-files.ts'

/** The playground's small limits. */
const RUN =
  'seed=12&t=8s&play=0&set.walSegmentBytes=1024&set.snapshotCount=20&set.snapshotCatchUpEntries=5&set.maxWals=3'

const WRITTEN = ['traffic off', 'press Write a key', 'wait 2s']
/** Steps that cut off `<follower>`, and then write without it. */
const LEFT_BEHIND = [...WRITTEN, 'partition <follower> | <others>', 'press Write a key', 'wait 300ms']
/** Steps that fill a member's log and db with eight small writes. */
const FILLED = [
  'traffic off',
  ...Array.from({ length: 8 }, (_, i) => `etcdctl put ${['city', 'pet', 'city', 'size'][i % 4]} v${i}`),
  'wait 300ms',
]
/** Steps that write 18 large values, of which 15 overwrite one key. */
const LARGE_PUTS = Array.from(
  { length: 18 },
  (_, i) => `etcdctl put ${i % 6 === 0 ? `doc${i / 6}` : 'blob'} ${'v'.repeat(700)}`,
)
const GROWN = ['traffic off', 'wait 300ms', ...LARGE_PUTS, 'wait 400ms']
/** Steps that give the Logs view some entries from two terms. Afterward, `<follower>` leads and `<leader>` follows. */
const TWO_TERMS = [
  'traffic off',
  'etcdctl put size S',
  'etcdctl put pet cat',
  'transfer <follower>',
  'wait 300ms',
  'etcdctl put city oslo',
  'etcdctl put size M',
  'wait 300ms',
]

/**
 * The motions that follow a press of a button. A motion that a story shows needs no strip here.
 *
 * Each strip runs its `steps`, which are lab script lines, `press BUTTON`, `ask MEMBER BUTTON` (in its card),
 * `choose MENU ITEM` or `rewind SECONDS`, and starts once a drawn mark's `kind text` matches `from`, or the caption if the
 * strip is `inside` a member. `ms` are the intervals of playback between its frames. In place of one, a pattern plays until
 * the caption matches, and a string presses that link first. In a step, `<leader>`, `<follower>` and
 * `<followers>` stand for the members that had those roles at first, and `<others>` are all but `<follower>`. A step with
 * `<each>` runs once for every member.
 */
const STRIPS = {
  truncation: {
    steps: ['traffic off', 'partition <leader> | <followers>', 'press Write a key', 'wait 4s', 'heal'],
    from: 'callout .*truncate',
    ms: [250, 300, 300, 250, 250, 1500, 1800],
  },
  outage: {
    steps: [
      'traffic off',
      'press Write a key',
      'wait 300ms',
      'crash <each>',
      'wait 100ms',
      'restart <each>',
      'rewind 0.05',
    ],
    from: 'member .*down',
    ms: [500, 400, 400, 1500, 4000, 3500, 3500],
  },
  read: { steps: [...WRITTEN, 'ask <follower> Read'], from: 'client get', ms: Array(7).fill(750) },
  'read-timeout': {
    steps: [...LEFT_BEHIND, 'ask <follower> Read'],
    from: 'client get',
    ms: Array(7).fill(900),
  },
  'read-stale': {
    steps: [
      ...LEFT_BEHIND,
      'press Read',
      'wait 200ms',
      'ask <follower> Read',
      'wait 5100ms',
      'ask <follower> Read its own copy',
    ],
    from: 'client get[^]*Waiting',
    ms: Array(7).fill(400),
  },
  'add-member': {
    maxMembers: 8,
    steps: ['press Add member'],
    from: 'member .*(not started|new)',
    ms: [350, ...Array(6).fill(2000)],
  },
  'refused-member': {
    maxMembers: 8,
    steps: ['crash leader', 'wait until leader', 'crash follower', 'wait 6s', 'press Add member'],
    from: 'callout .*etcdserver',
    ms: [80, 80, 200, 2000, 3400, 100, 200],
  },
  crash: {
    inside: 'leader',
    view: 'inside',
    steps: [
      ...FILLED,
      'slow-disk <leader> 50ms',
      'etcdctl put pet cat',
      'press Write a key',
      'wait 30ms',
      'press Crash <leader>',
    ],
    from: 'crashed',
    ms: Array(7).fill(300),
  },
  replay: {
    inside: 'follower',
    view: 'inside',
    steps: [
      ...FILLED,
      'etcdctl put pet cat',
      'wait 20ms',
      'crash <follower>',
      'wait 100ms',
      'press Restart <follower>',
    ],
    from: 'restarts',
    ms: Array(7).fill(770),
  },
  overwrite: {
    inside: 'leader',
    view: 'inside',
    steps: [...FILLED, 'partition <leader> | <followers>', 'press Write a key', 'wait 4s', 'heal'],
    from: 'replaces',
    ms: Array(7).fill(430),
  },
  'revisions-lease': {
    inside: 'follower',
    view: 'revisions',
    steps: [...FILLED, 'press Lease a key', 'wait 1s'],
    from: 'expire',
    ms: Array(7).fill(710),
  },
  'db-split': {
    inside: 'leader',
    view: 'db',
    steps: ['traffic off', 'wait 300ms', ...LARGE_PUTS.slice(9), 'wait 400ms', 'press Write 4 kB'],
    from: 'is full, so',
    ms: [200, 300, 300, 400, 400, 400, 600],
  },
  'db-lookup': {
    inside: 'leader',
    view: 'db',
    steps: [...GROWN, 'etcdctl get doc1 --endpoints=<leader> &'],
    from: 'first looks in',
    ms: [200, 300, 300, 500, 700, 800, 900],
  },
  'db-compaction': {
    inside: 'leader',
    view: 'db',
    steps: [...GROWN, 'press Shrink the file', 'choose Compact all history'],
    from: 'compacts at',
    ms: [1300, 1700, 2400, 1300, 1300, 900, 1500],
  },
  'db-defrag': {
    inside: 'leader',
    view: 'db',
    steps: [...GROWN, 'etcdctl compaction 25', 'wait 400ms', 'press Shrink the file', 'choose Defragment'],
    from: 'has defragmented',
    ms: [700, 900, 500, 800, 800, 700, 600],
  },
  'logs-commit': {
    view: 'logs',
    steps: [...TWO_TERMS, 'press Write a key'],
    from: 'token',
    ms: [900, 700, 700, 900, 900, 1900, 700],
  },
  'logs-add-member': {
    view: 'logs',
    maxMembers: 8,
    steps: [...TWO_TERMS, 'press Add member'],
    from: 'member .*(not started|new)',
    ms: [350, ...Array(6).fill(2200)],
  },
  'logs-partition': {
    view: 'logs',
    steps: [...TWO_TERMS, 'partition <follower> | <others>', 'press Write a key'],
    from: 'token',
    ms: [900, 500, 400, 400, 400, 600, 900],
  },
}

/** The faults of the member's card: its button, and then the captions and links from the click to the remedy. */
const FAULTS = {
  crash: ['Crash', 2500],
  pause: ['Pause', 2500],
  isolate: ['Isolate', 2500],
  'cut-link': ['Cut the link to n2', 2500],
  'shut-down': ['Shut down', /shuts down/],
  slow: ['Slow disk', 'Write through', /commits/, 1200, /succeeded/, 'Fix', /is fast/],
  full: ['Fill disk', 'Write until', 3000, /exits/, 'Free space and restart', /restarts|is back/],
  corrupt: ['Corrupt', 'Crash and restart', /exits/, 'Replace', /starts\./],
  torn: ['Torn write', 'Have', /mid-write|half a record/, 'Try restarting', /restarts/],
  lying: ['Lying fsync', 'Write, then crash', /loses acknowledged/, 'Try restarting', /exits|is back/],
  wipe: ['Wipe', 'Try restarting', /exits/, 'Replace', /starts\./],
}
for (const [id, [button, ...ms]] of Object.entries(FAULTS))
  for (const role of ['follower', 'leader'])
    STRIPS[`fault-${id}-${role}`] = {
      steps: ['traffic off', ...(id === 'wipe' ? [`crash <${role}>`] : []), `ask <${role}> ${button}`],
      from: 'member',
      ms,
    }

const defaults = {
  size: '1440x900',
  theme: 'light',
  members: '5',
  captions: 'on',
  frames: '8',
  lang: 'en',
  out: 'test-results/filmstrips',
}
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
  const [, kind, id] = /^(demo|what-if|story|steps)-(.+)/.exec(name) ?? []
  const shooting =
    id === undefined
      ? shoot(STRIPS[name])
      : kind === 'story'
        ? shootStory(id)
        : kind === 'steps'
          ? shootSteps(id)
          : shootDemo(id, kind === 'what-if')
  await saveSheet(await shooting, path)
  console.log(path)
}
await browser.close()
await site.close()

async function shoot({ steps, from, ms, inside, view = 'cluster', maxMembers = 9 }) {
  const page = await browser.newPage({ viewport: { width, height }, hasTouch: width < 600 })
  const params = new URLSearchParams(RUN)
  params.set('members', String(Math.min(Number(values.members), maxMembers)))
  params.set('theme', values.theme)
  params.set('view', view)
  await page.goto(`${site.url}#${params.toString()}`)
  await page.waitForSelector('html[data-etcdscope=ready]')
  const state = await page.evaluate(() => window.etcdscope?.state())
  if (!state) throw new Error('The page has no scripting API.')
  const { leader, members } = state
  const followers = members.map(({ name }) => name).filter((name) => name !== leader)
  const others = [leader, ...followers.slice(0, -1)].join(' ')
  const roles = { leader, follower: followers.at(-1), followers: followers.join(' '), others }
  const fillIn = (text) => text.replace(/<(\w+)>/g, (_, role) => roles[role])
  // The inside view opens on the leader. A digit opens another member.
  if (inside === 'follower') await page.keyboard.press(fillIn('<follower>').slice(1))
  const expand = (step) =>
    step.includes('<each>') ? members.map(({ name }) => step.replace('<each>', name)) : step
  for (const step of steps.flatMap(expand).map(fillIn))
    if (step.startsWith('press ')) await press(page, step.slice(6))
    else if (step.startsWith('ask ')) await pressInCard(page, step.split(' ').slice(1))
    else if (step.startsWith('choose ')) await page.getByRole('menuitem', { name: step.slice(7) }).click()
    else if (step.startsWith('rewind '))
      await page.evaluate(
        async (seconds) => {
          const { at = '' } = (await window.etcdscope?.state()) ?? {}
          await window.etcdscope?.seek(`${(parseFloat(at) - seconds).toFixed(6)}s`)
        },
        Number(step.slice(7)),
      )
    else await page.evaluate((line) => window.etcdscope?.act(line), step)
  await page.evaluate(() => window.etcdscope?.play())
  await page.waitForFunction(
    ([pattern, isInside]) => {
      const { caption = '', marks = [] } = window.etcdscope?.drawn() ?? {}
      const texts = isInside ? [caption] : marks.map(({ kind, text }) => `${kind} ${text}`)
      const isThere = texts.some((text) => new RegExp(pattern).test(text))
      // A pause at the very start of a hold would skip it.
      if (isThere) setTimeout(() => window.etcdscope?.pause(), isInside ? 150 : 0)
      return isThere
    },
    [fillIn(from), inside],
    { timeout: 60_000 },
  )
  await page.waitForTimeout(200)
  const area = await findArea(page)
  const frames = [await page.screenshot(area)]
  for (const interval of ms) {
    if (typeof interval === 'string') {
      await page.getByRole('region', { name: 'Narration' }).getByRole('button', { name: interval }).click()
      continue
    }
    await page.evaluate(async (until) => {
      const sleep = (wait) => new Promise((resolve) => setTimeout(resolve, wait))
      window.etcdscope?.play()
      if (until instanceof RegExp)
        for (let i = 0; i < 600 && !until.test(window.etcdscope?.drawn().caption ?? ''); i++) await sleep(50)
      await sleep(until instanceof RegExp ? 500 : until)
      window.etcdscope?.pause()
    }, interval)
    frames.push(await page.screenshot(area))
  }
  await page.close()
  return frames
}

/** Plays a demo from a fresh playground, and returns frames at even intervals up to its end. */
async function shootDemo(id, isWhatIf) {
  const intervalMs = 500
  const page = await browser.newPage({ viewport: { width, height }, hasTouch: width < 600 })
  await page.goto(`${site.url}#demo=${id}&theme=${values.theme}&lang=${values.lang}`)
  await page.waitForFunction(() => window.etcdscope?.drawn().demo != null)
  if (isWhatIf) {
    const whatIf = page.locator('[data-what-if]')
    await page.locator('[data-position]').last().dispatchEvent('click')
    await whatIf.click()
    await whatIf.waitFor({ state: 'detached' })
  }
  const area = await findArea(page)
  const frames = []
  for (let [isHeld, lastCaption] = [false, '']; !isHeld;) {
    const drawn = await page.evaluate(async (wait) => {
      if (window.etcdscope?.drawn().demo?.held === false) window.etcdscope.play()
      await new Promise((resolve) => setTimeout(resolve, wait))
      window.etcdscope?.pause()
      return window.etcdscope?.drawn()
    }, intervalMs)
    if (drawn?.caption !== lastCaption)
      console.log(`${(frames.length * intervalMs) / 1000} s  ${drawn?.caption}`)
    ;[isHeld, lastCaption] = [drawn?.demo?.held !== false, drawn?.caption ?? '']
    frames.push(await page.screenshot(area))
  }
  await page.close()
  return pickEvenly(frames)
}

async function shootStory(idAndStep) {
  const [, id, step] = /^(.+)-(\d+)$/.exec(idAndStep) ?? []
  const page = await openStory(id, Number(step) - 1)
  const frames = await shootNextStep(page)
  await page.close()
  return pickEvenly(frames)
}

async function shootSteps(id) {
  const page = await openStory(id, 1)
  const middles = [await page.screenshot(await findArea(page))]
  while ((await page.locator('[data-position=after]').count()) > 0) {
    const frames = await shootNextStep(page)
    middles.push(frames[Math.floor((frames.length - 1) / 2)])
    // An earlier press would count as a late attempt to skip the motion.
    await page.waitForTimeout(1100)
  }
  await page.close()
  return middles
}

async function openStory(id, step) {
  const page = await browser.newPage({ viewport: { width, height }, hasTouch: width < 600 })
  await page.goto(`${site.url}#scene=${id}&step=${step}&theme=${values.theme}&lang=${values.lang}`)
  await page.waitForSelector('html[data-etcdscope=ready]')
  return page
}

/** Presses Next, and takes screenshots as fast as it can until the step rests. */
async function shootNextStep(page) {
  const area = await findArea(page)
  await page.keyboard.press('ArrowRight')
  const frames = []
  for (let isResting = false; !isResting;) {
    await page.waitForTimeout(150)
    isResting = await page.locator('[data-story=here]').isVisible()
    frames.push(await page.screenshot(area))
  }
  return frames
}

function pickEvenly(frames) {
  const count = Math.min(frames.length, Number(values.frames))
  return Array.from({ length: count }, (_, i) => frames[Math.round((i * (frames.length - 1)) / (count - 1))])
}

/** Returns the screenshot options that leave the captions out, if that was asked for. */
async function findArea(page) {
  const stage = values.captions === 'off' ? await page.getByTestId('stage').boundingBox() : null
  return stage === null ? {} : { clip: stage }
}

/** Presses a button, or its item in the action bar's menu if a phone has no room for it. */
async function press(page, name) {
  const button = page.getByRole('button', { name, exact: true })
  if ((await button.count()) > 0) return button.click()
  await page.getByRole('button', { name: 'More actions' }).click()
  await page.getByRole('menuitem', { name, exact: true }).click()
}

async function pressInCard(page, [member, ...words]) {
  await page.getByRole('button', { name: new RegExp(`^${member}, `) }).press('Enter')
  const card = page.locator('[data-actions]')
  const button = card.getByRole('button', { name: words.join(' '), exact: true })
  await card.waitFor()
  if ((await button.count()) === 0) await card.getByRole('button', { name: 'More faults' }).click()
  await button.click()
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
