import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'

import { Rng } from '../../src/base/rng.ts'
import type { Etcdscope } from '../../src/embed/api.d.ts'
import { USER_CLIENT_NAME } from '../../src/model/input/client-name.ts'
import { CTRL_C } from '../../src/model/panels/console.ts'
import { formatPos } from '../../src/model/position.ts'
import { executeCliRunPlan, parseCliRunPlan } from '../../src/node/cli/run.ts'
import { EXIT_TIMED_OUT } from '../../src/sim/script/lab-runner.ts'
import { withReadersClient } from '../../src/sim/story/plain-director.ts'
import { playStory } from '../../src/sim/story/play-story.ts'
import { parseStoryLine } from '../../src/story/page/script-line.ts'
import { LAB_VERBS, STORY_ONLY_VERBS, type LabScriptLine } from '../../src/story/script/lab-script.ts'
import { createPublicApi } from '../../src/web/api/js-api.ts'
import { RUN_LIMITS } from '../../src/worker/run/run-limits.ts'
import { createInProcessWorker } from '../support/in-process-worker.ts'
import { LAB_LINE_GENERATORS, randomLabScript } from '../support/random-lab-script.ts'
import { fuzzSeeds } from '../support/seeds.ts'
import { driveSession } from '../support/session-driver.ts'

/** Does what `run` does at the end of a script, which lines that come one by one do not have. */
const ENDING = '\ninterrupt\nwait until committed\ninterrupt\ninterrupt\nwait 1s'

/** Runs `etcdscope run --script`, which the other ways are compared with. */
function run(script: string, mapLine = (line: LabScriptLine) => line) {
  const dir = mkdtempSync(join(tmpdir(), 'etcdscope-script-'))
  onTestFinished(() => rmSync(dir, { recursive: true }))
  writeFileSync(join(dir, 'a.lab'), script)
  const plan = parseCliRunPlan({ positional: [], flags: new Map([['script', [join(dir, 'a.lab')]]]) })
  if (!plan.ok) throw new Error(plan.error)
  const result = executeCliRunPlan({
    ...plan.value,
    script: plan.value.script?.map(mapLine) ?? null,
  })
  if (!result.ok) throw new Error(result.error)
  const { report, recording } = result.value
  const client = report.client.map(({ line, stdout, stderr, exit }) => ({ line, stdout, stderr, exit }))
  return { at: report.at, traceHash: report.traceHash, client, recording }
}

async function openPage(limits = RUN_LIMITS) {
  const spawn = () => Promise.resolve(createInProcessWorker(undefined, limits).worker)
  const driver = await driveSession({ spawn, play: false, pageUrl: 'https://example.org/' })
  onTestFinished(() => driver.session.dispose())
  return { ...driver, api: createPublicApi(driver.session) }
}

function readEnd(api: Etcdscope) {
  const { at, traceHash } = api.state()
  return { at, traceHash }
}

/** Only `run` and `load` report what a background command prints later. */
const isForeground = ({ line }: { readonly line: string }): boolean => !line.endsWith('&')

async function expectSameInLoad(script: string): Promise<void> {
  const { at, traceHash, client } = run(script)
  const { api } = await openPage()
  await api.load({ script })
  expect(api.state().client, script).toEqual(client)
  expect(readEnd(api), script).toEqual({ at, traceHash })
}

function expectSameInEditor(script: string): void {
  const { client, recording } = run(script)
  const story = playStory(`# A\n\n~~~lab script\n${script}\n~~~\n\nEnd.\n`, { seed: 1, verify: true })
  if (!story.ok) throw new Error(`${story.error.text}\n${script}`)
  const [played] = story.value.runs
  expect({ ...played?.recording, end: recording.end }, script).toEqual(recording)
  const isShown = (one: { readonly line: string }): boolean =>
    isForeground(one) && !one.line.includes('seed=')
  expect(
    played?.lines.filter(({ text }) => isShown({ line: text })).map(({ printed }) => printed),
    script,
  ).toEqual(client.filter(isShown).map(({ stdout, stderr }) => stdout + stderr))
}

async function expectSameInAct(script: string): Promise<void> {
  const { at, traceHash, client, recording } = run(script + ENDING)
  const { api, session } = await openPage()
  await api.load({ recording: { ...recording, inputs: [], end: undefined } })
  for (const { line } of client) await api.act(line)
  expect(api.state().client.filter(isForeground), script).toEqual(client.filter(isForeground))
  expect(session.recording().inputs, script).toEqual(recording.inputs)
  expect(readEnd(api), script).toEqual({ at, traceHash })
}

/** In the console, the client is `you`, and a command has no time limit. */
async function expectSameInConsole(script: string): Promise<void> {
  const { at, traceHash, client, recording } = run(script + ENDING, withReadersClient)
  const endless = client.findIndex(({ exit }) => exit === EXIT_TIMED_OUT)
  if (endless >= 0) {
    const lines = client.slice(0, endless).map(({ line }) => line)
    return expectSameInConsole(lines.join('\n'))
  }
  const { api, session } = await openPage()
  await api.load({ recording: { ...recording, inputs: [], end: undefined } })
  await session.runLine(client.map(({ line }) => line).join('\n'), true, true)
  session.pause()
  await api.seek(at)
  const response = await session.queryPanel({ about: 'console' })
  const lines = response.ok ? response.value.view.console.lines : []
  const shown = lines.map(({ text, pieces, exit }) => {
    const read = (stream: string): string =>
      pieces.map(({ to, text }) => (to === stream ? text : '')).join('')
    return { line: text, stdout: read('out'), stderr: read('err'), exit }
  })
  expect(shown, script).toEqual(client)
  expect(session.recording().inputs, script).toEqual(recording.inputs)
  expect(
    { at: formatPos(lines.at(-1)?.endedAt ?? { at: 0, seq: 0 }), traceHash: api.traceHash() },
    script,
  ).toEqual({ at, traceHash })
}

const SCRIPTS: readonly (readonly [name: string, script: string])[] = [
  ['a long wait', 'set members=1\nwait until leader\nwait 4m\netcdctl put a 1\nwrite 10'],
  ['a command above "wait until"', 'wait until leader\netcdctl put a 1\nwait until leader\netcdctl get a'],
  [
    'lines behind a watch that the member cancels',
    'wait until leader\npartition n1 | n2 n3\netcdctl watch b --endpoints=n1\netcdctl put a 1 --endpoints=n2',
  ],
  ['a member that is still being added', 'wait until healthy\nreconfigure n1 n2 n4\nstart n4\nwait 1s'],
  [
    'a lock that is handed over during a long wait',
    'set members=1\nwait until leader\netcdctl lock door --ttl=150 &\nwait 1s\nas c2 etcdctl lock door &\nwait 1s\nstall c1\nwait 3m\netcdctl get door --prefix',
  ],
  ...fuzzSeeds(10).map((seed): [string, string] => [
    `random script ${seed}`,
    randomLabScript(Rng.fromSeed(seed).fork('script')),
  ]),
]

test.each(SCRIPTS)('load plays %s as run does', (_, script) => expectSameInLoad(script))
test.each(SCRIPTS)('the editor plays %s as run does', (_, script) => expectSameInEditor(script))
test.each(SCRIPTS)('act plays %s as run does', (_, script) => expectSameInAct(script))
test.each(SCRIPTS)('the console plays %s as run does', (_, script) => expectSameInConsole(script))

test('load remembers a `reconfigure` that is no longer in its trace', () =>
  expectSameInLoad(
    'wait until leader\ntransfer n1\nwait 1s\npartition n1 | n2 n3\nreconfigure n1 n2 n4\nwait 20m\nstart n4',
  ))

test('the random scripts have every verb', () => {
  expect(Object.keys(LAB_LINE_GENERATORS)).toEqual(expect.arrayContaining([...LAB_VERBS]))
})

test('a watched wait lasts as long as it says', async () => {
  const { api, session, playUntil } = await openPage()
  await api.load({ script: 'set members=1' })
  session.chooseSpeed(100)
  const exits: number[] = []
  void api.act('wait 130s', { watch: true }).then(({ exit }) => exits.push(exit))
  await playUntil(() => exits.length > 0)
  expect(exits).toEqual([0])
  expect(session.playhead()).toBeGreaterThanOrEqual(130_000_000)
})

test.each([
  ['crash n1\nfrobnicate', /line 2: there is no verb "frobnicate"/],
  ['check n1 leads', /"check" works only in a story or in the editor/],
  ['wait until n1 leads', /other conditions work only in a story or in the editor/],
  ['set members=1\nwait 10ms\ncrash n1\nwait 40m\nwait 40m', /more than an hour/],
])('load refuses %j, and keeps the run', async (script, error) => {
  const { api } = await openPage()
  const before = api.recording()
  await expect(api.load({ script })).rejects.toThrow(error)
  expect(api.recording()).toEqual(before)
})

test.each([
  ['5s', 'wait 60m'],
  ['3590s', 'wait until leader'],
  ['3599s', 'etcdctl get city'],
])('after %s, "%s" would pass the hour: it fails, and leaves the run unchanged', async (time, line) => {
  const { api } = await openPage()
  await api.load({ script: `set members=1\ncrash n1\nwait ${time}` })
  const read = () => ({ ...readEnd(api), recording: api.recording() })
  const before = read()
  const { exit, stderr } = await api.act(line)
  expect(exit).not.toBe(0)
  expect(stderr).toContain('more than an hour')
  expect(read()).toEqual(before)
  expect(await api.act('restart n1')).toMatchObject({ exit: 0 })
})

test('the console refuses waits that together pass the hour', async () => {
  const { api, session } = await openPage()
  await api.load({ script: 'set members=1\ncrash n1\nwait 5s' })
  const before = api.recording()
  expect((await session.runLine('wait 30m\nwait 30m', true, true)).stderr).toContain('more than an hour')
  expect(api.recording()).toEqual(before)
  expect((await session.runLine('wait 40m', true, true)).stderr).toBe('')
  expect((await session.runLine('wait 40m', true, true)).stderr).toContain('more than an hour')
})

const SMALL_BUDGET = { ...RUN_LIMITS, lineSteps: 400_000 }
const COSTLY = 'set members=9\nset heartbeatMs=1\nwait until leader'

test('act refuses a wait that takes too much work, and keeps the run', async () => {
  const { api } = await openPage(SMALL_BUDGET)
  await api.load({ script: COSTLY })
  const before = { ...readEnd(api), recording: api.recording() }
  expect((await api.act('wait 59m')).stderr).toMatch(/too much work to simulate/)
  expect({ ...readEnd(api), recording: api.recording() }).toEqual(before)
})

test('a link’s costly wait refuses an action, and Ctrl-C ends it for good', async () => {
  const { api, session } = await openPage(SMALL_BUDGET)
  const { recording } = run(COSTLY)
  const pos = { at: 2_000_000, seq: 0 }
  const typed = ['wait 59m', 'put a 1'].map((text) => ({ pos, text, client: USER_CLIENT_NAME }))
  await api.load({ recording: { ...recording, typed, end: undefined } })
  await api.seek('2100ms')
  const before = api.recording()
  await session.act({ kind: 'crash', member: 'n9' })
  expect(JSON.stringify(session.store.getState().notice)).toMatch(/too much work to simulate/)
  expect(api.recording()).toEqual(before)
  await session.runLine(CTRL_C, true, true)
  expect(session.recording().inputs).toMatchObject([{ input: { request: { verb: 'put' } } }])
  const interrupted = api.recording()
  await expect(api.undo()).rejects.toThrow(/too much work to simulate/)
  expect(api.recording()).toEqual(interrupted)
})

test('an action looks only so many steps ahead while a lock is held', async () => {
  const { api } = await openPage(SMALL_BUDGET)
  await api.load({ script: COSTLY })
  // Two minutes of this cluster would exceed the work budget.
  expect(await api.act('etcdctl lock door &')).toMatchObject({ exit: 0 })
  expect(await api.act('crash follower')).toMatchObject({ exit: 0 })
})

test('load continues a recording after its last input', async () => {
  const { api } = await openPage()
  const { recording } = run('wait until leader\netcdctl put a 1')
  await api.load({ recording, script: 'wait 1s\netcdctl get a' })
  expect(api.state().client.at(-1)?.stdout).toBe('a\n1\n')
})

test.each(STORY_ONLY_VERBS)('a story knows the verb %s', (verb) => {
  const parse = (): string => {
    try {
      return parseStoryLine({ text: verb, line: 1 })?.text ?? ''
    } catch (error) {
      return String(error)
    }
  }
  expect(parse()).not.toContain('works only')
})
