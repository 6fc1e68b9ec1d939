import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'

import type { MessageFromWorker, WorkerRequest, RunResetMessage } from '../../src/model/protocol/messages.ts'
import type { TabCompletions, ConsoleView, RequestLifecycleStep } from '../../src/model/panels/console.ts'
import type { PanelQuery } from '../../src/model/panels/panel.ts'
import { Rng } from '../../src/base/rng.ts'
import { defaultClusterConfig } from '../../src/model/recording/config.ts'
import { posAtEndOfInstant, type Pos } from '../../src/model/position.ts'
import { recordingToJson, RECORDING_VERSION, type Recording } from '../../src/model/recording/recording.ts'
import { parseRecording } from '../../src/model/recording/recording-parse.ts'
import { WorkerHost } from '../../src/worker/host.ts'
import * as plan from '../../src/worker/plan/planner.ts'
import * as line from '../../src/worker/actions/run-line.ts'
import { StorageRecorder } from '../../src/worker/frames/storage-steps.ts'
import { handlePanel } from '../../src/worker/panels/handle-panel-query.ts'
import { fuzzSeeds } from '../support/seeds.ts'
import { unwrap } from '../support/unwrap.ts'

/** A fake page that drives the worker host in the same thread. */
class Page {
  private readonly reports: MessageFromWorker[] = []
  private readonly host = new WorkerHost({
    post: (report) => this.reports.push(report),
    defer: (go) => go(),
    chunks: {
      line: () => Promise.resolve(line),
      plan: () => Promise.resolve(plan),
      panel: () => Promise.resolve(handlePanel),
      storage: () => Promise.resolve(StorageRecorder),
    },
  })
  private requests = 0

  static async open(recording: Recording, at: Pos): Promise<Page> {
    const page = new Page()
    page.host.start()
    await page.send({ kind: 'load', recording, at })
    return page
  }

  get reset(): RunResetMessage {
    const reset = this.reports.findLast((report) => report.kind === 'reset')
    if (reset?.kind !== 'reset') throw new Error('no reset')
    return reset
  }

  async send(request: WorkerRequest): Promise<unknown> {
    const id = ++this.requests
    this.host.handleMessage({ kind: 'request', id, request })
    for (let i = 0; i < 5; i++) await Promise.resolve()
    const report = this.reports.find((one) => 'id' in one && one.id === id)
    if (report?.kind !== 'done') throw new Error(JSON.stringify(report))
    return report.response
  }

  /** Types a line at the current position, or at `at`. */
  async type(text: string, at: Pos = this.reset.pos): Promise<void> {
    await this.send({ kind: 'run-line', at, line: text, watch: true, typed: true })
  }

  queryPanel(query: PanelQuery, at: Pos): Promise<unknown> {
    return this.send({ kind: 'panel', at, query })
  }

  async console(at: Pos = posAtEndOfInstant(this.reset.pos.at + 1_000_000)): Promise<ConsoleView> {
    return ((await this.queryPanel({ about: 'console' }, at)) as { console: ConsoleView }).console
  }

  async shown(at?: Pos): Promise<readonly string[]> {
    return formatLines(await this.console(at))
  }

  seek(pos: Pos): Promise<unknown> {
    return this.send({ kind: 'seek', to: { kind: 'pos', pos }, grain: 0 })
  }
}

function formatLines({ lines }: ConsoleView): readonly string[] {
  return lines.map(({ text, pieces, exit, state }) => {
    const output = pieces.map((piece) => (piece.to === 'in' ? `<${piece.text}>` : piece.text)).join('')
    return `${text} → ${output}${exit ?? state}`
  })
}

const RUN: Recording = { version: RECORDING_VERSION, seed: 3, config: defaultClusterConfig(3), inputs: [] }
const seconds = (n: number): Pos => posAtEndOfInstant(Math.round(n * 1_000_000))
const atLeader = (): Promise<Page> => Page.open(RUN, seconds(4))

test('a line prints etcdctl’s output only once the response has arrived', async () => {
  const page = await atLeader()
  await page.type('put a 1')
  expect(await page.shown(page.reset.pos)).toEqual(['put a 1 → waits'])
  expect(await page.shown()).toEqual(['put a 1 → OK\n0'])
  expect(await page.shown(seconds(3.9))).toEqual([])
})

test('a line shows the member it contacted; a removed member is used only if named, and then does not respond', async () => {
  const page = await Page.open({ ...RUN, config: { ...RUN.config, endpoints: 'all' } }, seconds(10))
  await page.type(
    'put a 1\nmember remove $n1\nwait 3s\nget a\nget a --endpoints=127.0.0.1:2379\nendpoint health',
  )
  const { lines } = await page.console(seconds(30))
  expect(
    lines.map(({ text, target, exit }) => `${text.slice(0, 13)} ${target ?? 'nobody alone'} ${exit}`),
  ).toEqual([
    'put a 1 n1 0',
    'member remove n1 0',
    'wait 3s nobody alone 0',
    'get a n2 0',
    'get a --endpo n1 1',
    'endpoint heal nobody alone 1',
  ])
  expect(lines[4]?.pieces[0]?.text).toBe('Error: context deadline exceeded\n')
})

test('pasted lines run in order, each after the previous one finishes', async () => {
  const page = await atLeader()
  await page.type('put a 1\nput a 2\nget a --print-value-only')
  expect(await page.shown(page.reset.pos)).toEqual([
    'put a 1 → waits',
    'put a 2 → queues',
    'get a --print-value-only → queues',
  ])
  expect(await page.shown()).toEqual([
    'put a 1 → OK\n0',
    'put a 2 → OK\n0',
    'get a --print-value-only → 2\n0',
  ])
})

test('a session pasted from a tutorial runs whole', async () => {
  const page = await atLeader()
  await page.type('$ export ETCDCTL_API=3\n$ sudo ./etcdctl put color \\\n  red\n$ get\u00a0"" --prefix')
  expect((await page.shown()).map((shown) => shown.split(' → ')[1])).toEqual(['0', 'OK\n0', 'color\nred\n0'])
})

test('the lines of a released recording print what they did, also after it is saved again', async () => {
  const file = new URL('../fixtures/released/41987584d/console.json', import.meta.url)
  const { recording, shown } = JSON.parse(readFileSync(file, 'utf8')) as {
    recording: unknown
    shown: string[]
  }
  const opened = unwrap(parseRecording(recording))
  expect(await (await Page.open(opened, seconds(8))).shown()).toEqual(shown)
  expect(parseRecording(recordingToJson(opened))).toEqual({ ok: true, value: opened })
})

test('an interactive command reads the typed lines, and the shell runs the rest', async () => {
  const page = await atLeader()
  await page.type('txn -i')
  expect((await page.console()).next).toBe('input')
  await page.type('value("a") = "1"\n\nput a 2\n\nput a 3\n\nget a', seconds(5))
  const shown = await page.shown()
  expect(shown[0]).toBe(
    'txn -i → compares:\n<value("a") = "1"\n\n>success requests (get, put, del):\n<put a 2\n\n>failure requests (get, put, del):\n<put a 3\n\n>FAILURE\n\nOK\n0',
  )
  expect(shown[1]).toBe('get a → a\n3\n0')
})

test('put reads its value from the terminal until Ctrl-D', async () => {
  const page = await atLeader()
  await page.type('put a')
  await page.type('one', seconds(5))
  expect((await page.console()).lines[0]?.state).toBe('reads')
  await page.type('\u0004', seconds(6))
  await page.type('get a --print-value-only', seconds(7))
  expect(await page.shown()).toEqual(['put a → <one\n>OK\n0', 'get a --print-value-only → one\n\n0'])
})

test('watch -i reports the end of its input, from Ctrl-D or a redirection', async () => {
  const page = await atLeader()
  await page.type('watch -i')
  await page.type('\u0004', seconds(5))
  await page.type('watch -i </dev/null', seconds(6))
  const ending = 'Error: error reading watch request line: EOF\n3'
  expect(await page.shown()).toEqual([`watch -i → ${ending}`, `watch -i </dev/null → ${ending}`])
})

test.each([
  ['--rev=2', 'watch a', 'PUT\na\n1\nPUT\na\n2\n'],
  ['--rev=2', 'watch a --rev=3', 'PUT\na\n2\n'],
  ['--rev=3 --prev-kv', 'watch a --prev-kv=false', 'PUT\na\n2\n'],
])('a line of watch -i %s inherits only the flags that it does not set: %s', async (flags, text, events) => {
  const page = await atLeader()
  await page.type('put a 1\nput a 2')
  await page.type(`watch -i ${flags}`, seconds(5))
  await page.type(text, seconds(6))
  const output = (await page.console()).lines.at(-1)?.pieces.filter(({ to }) => to !== 'in')
  expect(output?.map((piece) => piece.text).join('')).toBe(events)
})

test('a watch runs until Ctrl-C, and later lines wait for it', async () => {
  const page = await atLeader()
  await page.type('watch a')
  await page.type('put a 1', seconds(5))
  expect(await page.shown(seconds(7))).toEqual(['watch a → listens', 'put a 1 → queues'])
  await page.type('\u0003', seconds(8))
  expect(await page.shown()).toEqual(['watch a → 130', 'put a 1 → OK\n0'])
})

test('a background watch prints events as they arrive and can be interrupted by its number', async () => {
  const page = await atLeader()
  await page.type('watch a &')
  await page.type('put a 1', seconds(5))
  await page.type('put a 2', seconds(6))
  expect(await page.shown(seconds(5.9))).toEqual(['watch a & → PUT\na\n1\nlistens', 'put a 1 → OK\n0'])
  await page.type('\u00030', seconds(7))
  expect((await page.shown())[0]).toBe('watch a & → PUT\na\n1\nPUT\na\n2\n130')
  const ends = page.reset.recording.inputs.filter(({ input }) => input.kind === 'interrupt')
  expect(ends).toHaveLength(1)
})

test('seeking back shows the earlier terminal, a new branch drops the old lines, and undo returns to them', async () => {
  const page = await atLeader()
  await page.type('put a 1')
  await page.type('put a 2', seconds(6))
  await page.type('get a', seconds(8))
  await page.seek(seconds(7))
  expect(await page.shown(seconds(7))).toEqual(['put a 1 → OK\n0', 'put a 2 → OK\n0'])
  await page.type('get a -w json', seconds(7))
  expect((await page.shown(seconds(10))).map((line) => line.split(' → ')[0])).toEqual([
    'put a 1',
    'put a 2',
    'get a -w json',
  ])
  await page.send({ kind: 'undo', at: page.reset.pos, input: null })
  expect((await page.shown(seconds(10))).map((line) => line.split(' → ')[0])).toEqual([
    'put a 1',
    'put a 2',
    'get a',
  ])
  await page.send({ kind: 'undo', at: page.reset.pos, input: null })
  expect((await page.shown(seconds(10))).map((line) => line.split(' → ')[0])).toEqual(['put a 1', 'put a 2'])
  await page.send({ kind: 'redo' })
  expect(await page.shown(seconds(10))).toHaveLength(3)
  await page.send({ kind: 'redo' })
  expect((await page.shown(seconds(10))).at(-1)).toMatch(/^get a -w json/)
})

test('a line with several requests is one action, and another action in the middle does not cut it off', async () => {
  const page = await atLeader()
  await page.type('endpoint status --cluster')
  const { at } = page.reset.pos
  const before = page.reset.recording.inputs.length
  expect(before).toBeGreaterThan(1)
  await page.send({
    kind: 'act',
    at: posAtEndOfInstant(at + 5_000),
    inputs: [{ kind: 'pause', member: 'n1' }],
  })
  expect(page.reset.recording.inputs.some(({ input }) => input.kind === 'pause')).toBe(true)
  await page.send({
    kind: 'act',
    at: posAtEndOfInstant(at + 10_000),
    inputs: [{ kind: 'resume', member: 'n1' }],
  })
  const [line] = (await page.console(posAtEndOfInstant(at + 6_000_000))).lines
  expect(line?.exit).toBe(0)
  expect(line?.pieces[0]?.text.match(/3\.7\.5/g)).toHaveLength(3)
  await page.send({ kind: 'undo', at: page.reset.pos, input: null })
  await page.send({ kind: 'undo', at: page.reset.pos, input: null })
  await page.send({ kind: 'undo', at: page.reset.pos, input: null })
  expect(page.reset.recording.inputs).toEqual([])
  expect(page.reset.recording.typed).toBeUndefined()
})

test('a recording includes the typed lines, so its terminal looks the same when opened elsewhere', async () => {
  const page = await atLeader()
  await page.type('watch a &\nput a 1\nendpoint hashkv --cluster')
  await page.type('no-such-command', seconds(7))
  await page.type('put "', seconds(8))
  await page.type('lease grant 60', seconds(9))
  const shown = await page.shown(seconds(12))
  expect(shown.at(-2)).toMatch(/^put " → .*not closed\n2$/)
  const saved = parseRecording(JSON.parse(JSON.stringify(recordingToJson(page.reset.recording))))
  if (!saved.ok) throw new Error(saved.error)
  const other = await Page.open(saved.value, seconds(12))
  expect(await other.shown(seconds(12))).toEqual(shown)
  expect(other.reset.hash).toBe((await page.seek(seconds(12)), page.reset.hash))
})

test('lab-script commands work without a prefix, waits take time, and blank lines do nothing', async () => {
  const page = await atLeader()
  await page.type('crash n1\nwait 2s\nrestart n1\n  \n# nothing\nversion')
  expect(await page.shown(seconds(5))).toEqual([
    'crash n1 → 0',
    'wait 2s → waits',
    'restart n1 → queues',
    '   → queues',
    '# nothing → queues',
    'version → queues',
  ])
  const shown = await page.shown(seconds(8))
  expect(shown.at(-1)).toBe('version → etcdctl version: 3.7.5\nAPI version: 3.7\n0')
})

test('a page script’s line does not wait for the console, and returns its own output', async () => {
  const page = await atLeader()
  await page.type('watch a')
  const answer = await page.send({ kind: 'run-line', at: seconds(6), line: 'etcdctl put a 1', watch: false })
  expect(answer).toMatchObject({ stdout: 'OK\n', stderr: '', exit: 0 })
  expect(await page.shown()).toEqual(['watch a → PUT\na\n1\nlistens', 'etcdctl put a 1 → OK\n0'])
})

test('without a quorum a put shows as waiting, then times out like etcdctl with an unknown outcome', async () => {
  const page = await atLeader()
  await page.type('crash n1\ncrash n2\nput a 1')
  const { at } = page.reset.pos
  expect((await page.console(posAtEndOfInstant(at + 4_000_000))).lines.at(-1)?.state).toBe('waits')
  const last = (await page.console(posAtEndOfInstant(at + 6_000_000))).lines.at(-1)
  expect(last).toMatchObject({ exit: 1, pieces: [{ to: 'err', text: 'Error: context deadline exceeded\n' }] })
  const { steps } = (await page.queryPanel(
    { about: 'lifecycle', line: last?.number ?? 0, until: 0 },
    posAtEndOfInstant(at + 6_000_000),
  )) as { steps: readonly RequestLifecycleStep[] }
  expect(steps.at(-1)?.stage).toBe('unknown')
})

test('the lifecycle of a put: sent, received, appended, stored by a quorum, committed, applied, acknowledged', async () => {
  const page = await atLeader()
  await page.type('put a 1')
  const at = posAtEndOfInstant(page.reset.pos.at + 1_000_000)
  const { steps } = (await page.queryPanel({ about: 'lifecycle', line: 0, until: 0 }, at)) as {
    steps: readonly RequestLifecycleStep[]
  }
  const stages = steps.map(({ stage }) => stage)
  expect(stages[0]).toBe('sent')
  expect(stages[1]).toBe('taken')
  expect(stages.at(-1)).toBe('done')
  const order = ['appended', 'stored', 'committed', 'applied', 'answered'].map((stage) =>
    stages.indexOf(stage as RequestLifecycleStep['stage']),
  )
  expect(order).toEqual([...order].sort((a, b) => a - b))
  expect(Math.min(...order)).toBeGreaterThan(0)
  expect(steps.filter(({ stage }) => stage === 'stored').length).toBeGreaterThanOrEqual(2)
})

test('completion offers commands, flags, flag values, members, endpoints and keys', async () => {
  const page = await atLeader()
  await page.type('put colour red\nput "two words" x')
  const words = async (text: string): Promise<TabCompletions> => {
    const view = await page.queryPanel({ about: 'completion', text, caret: text.length }, seconds(6))
    return (view as { completion: TabCompletions }).completion
  }
  expect((await words('pu')).words).toEqual(['put'])
  expect((await words('etcdctl lease k')).words).toEqual(['keep-alive'])
  expect((await words('get --ke')).words).toEqual([
    '--keys-only',
    '--keepalive-time=',
    '--keepalive-timeout=',
    '--key=',
  ])
  expect((await words('get -w j')).words).toEqual(['json'])
  expect(await words('get --write-out=t')).toEqual({ from: 16, words: ['table'] })
  expect((await words('get ')).words).toEqual(['colour', "'two words'"])
  expect((await words('crash n')).words).toEqual(['n1', 'n2', 'n3'])
  expect((await words('get --endpoints=127.0.0.1:2')).words).toEqual(['127.0.0.1:2379', '127.0.0.1:22379'])
})

const ANY_LINES = [
  'etcdctl put a 1',
  'wait 2s',
  'etcdctl lock x true',
  'as c2 etcdctl watch a &',
  'etcdctl lease grant 20',
  'as c3 etcdctl lease keep-alive $lease &',
  'etcdctl member remove $n2',
  'etcdctl user add root:secret',
  'etcdctl endpoint status',
  'crash n2',
  'restart n2',
  'transfer n1',
]

test('typing later lines never changes the output of earlier ones', async () => {
  const config = { ...defaultClusterConfig(3), release: '3.7.4' } as const
  for (const seed of fuzzSeeds(2)) {
    const rng = Rng.fromSeed(seed)
    const page = await Page.open({ version: RECORDING_VERSION, seed, config, inputs: [] }, seconds(6))
    let at = 6
    for (let i = 0; i < 6; i++) {
      await page.type(rng.pick(ANY_LINES), seconds(at))
      at += rng.pick([0, 0.05, 0.3, 2, 6])
    }
    const output = JSON.stringify((await page.console(seconds(at + 20))).lines)
    expect({ seed, isKept: !output.includes('the line does not continue in this run') }).toEqual({
      seed,
      isKept: true,
    })
  }
})
