import { afterEach, expect, test, vi } from 'vitest'

import { posAtEndOfInstant } from '../../src/model/position.ts'
import { isRevisionListed } from '../../src/model/frames/revisions.ts'
import { DEFAULT_RECORDING } from '../../src/model/recording/default-recordings.ts'
import { parseLabScript } from '../../src/story/script/lab-script.ts'
import { Simulation } from '../../src/sim/cluster/simulation.ts'
import { LabScriptRunner } from '../../src/sim/script/lab-runner.ts'
import { createSession } from '../../src/web/session/create-session.ts'
import { selectStorage } from '../../src/web/session/inside-member.ts'
import type { Session } from '../../src/web/session/session.ts'
import { WorkerClient } from '../../src/web/session/run/worker-client.ts'
import { viewOfCaption } from '../../src/web/session/story/compile-story.ts'
import { moveRevisionLine, selectKeyToRead } from '../../src/web/ui/stage/inside/revision-line.ts'
import { selectedKeyText } from '../../src/web/session/chosen-key.ts'
import { selectionOf } from '../../src/web/ui/stage/inside/inside-selection.ts'
import { spawnInProcessWorker } from '../support/in-process-worker.ts'
import { createView } from '../../src/model/view.ts'

/** Writes revisions 2 to 41. */
const WRITES = Array.from({ length: 40 }, (_, i) => `etcdctl put key${i} v`)

let session: Session
afterEach(() => {
  session.dispose()
  vi.restoreAllMocks()
})

const history = () => selectStorage(session.store.getState())!.revisions!

/** Lets the in-process worker, which runs on microtasks, answer every request. */
async function settle(): Promise<void> {
  for (let turn = 0; turn < 10; turn++) {
    await new Promise((resolve) => setImmediate(resolve))
    session.frame(0)
  }
}

async function openAfter(lines: readonly string[]): Promise<void> {
  const config = { ...DEFAULT_RECORDING.config, workload: 0 }
  const runner = new LabScriptRunner(Simulation.create(DEFAULT_RECORDING.seed, config))
  const script = parseLabScript(['wait 2s', ...lines, 'wait 150ms'].join('\n'))
  if (!script.ok) throw new Error(JSON.stringify(script.error))
  runner.runScript(script.value)
  session = createSession({
    spawn: spawnInProcessWorker,
    recording: { ...DEFAULT_RECORDING, config, inputs: runner.inputs },
    at: posAtEndOfInstant(runner.sim.pos.at),
    view: { stage: createView('revisions', 'n1') },
    play: false,
  })
  await session.settled()
  await settle()
}

test('the worker is asked for other columns only when the line leaves them, and only for its last place', async () => {
  await openAfter([...WRITES, 'etcdctl get key0 --rev=5'])
  const request = vi.spyOn(WorkerClient.prototype, 'request')
  const drag = async (...revisions: readonly number[]) => {
    request.mockClear()
    for (const revision of revisions) moveRevisionLine(session, 'read', revision)
    await settle()
    expect(isRevisionListed(history(), revisions.at(-1)!)).toBe(true)
    return request.mock.calls.filter(([{ kind }]) => kind === 'open-member').length
  }
  expect(await drag(6, 7, 17)).toBe(0)
  expect(await drag(41)).toBe(1)
  expect(await drag(40, 30)).toBe(0)
  expect(await drag(20, 15, 10, 5)).toBe(1)
  // The line is back before the columns that it asked for arrive.
  expect(await drag(41, 5)).toBe(2)
})

test('a story’s step drops the line, and its key gets a lane', async () => {
  await openAfter(WRITES)
  moveRevisionLine(session, 'read', 40)
  const step = viewOfCaption({ sideView: { view: 'revisions', args: ['n1', 'key3'] }, beside: null })
  session.store.setState(({ view }) => ({ view: { ...view, ...step } }))
  await settle()
  expect([session.store.getState().view.line, history().lanes[0]!.key]).toEqual([null, 'key3'])
})

test('the read line reads a key that is selected after it was placed', async () => {
  await openAfter(['etcdctl put size M', 'etcdctl put city oslo', 'etcdctl put size L'])
  moveRevisionLine(session, 'read', 3)
  expect(selectKeyToRead(session.store.getState())).toBe('size')
  session.select({ kind: 'key', key: 'city' })
  expect(selectKeyToRead(session.store.getState())).toBe('city')
})

test('no request names a long or binary key by its label', async () => {
  const long = `etcdctl put ${'x'.repeat(300)} v`
  await openAfter(['etcdctl put city oslo', long, long])
  const box = { x: 0, y: 0, width: 1, height: 1 }
  const selections = history().lanes.map(({ key }) => selectionOf({ id: key, kind: 'key', text: key, box }))
  expect(selections).toEqual([null, { kind: 'key', key: 'city' }])
  expect(selectKeyToRead(session.store.getState())).toBe('city')
  expect(selectedKeyText({ kind: 'key', key: '\xff' })).toBeNull()
})
