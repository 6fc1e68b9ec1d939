import { afterEach, expect, test } from 'vitest'
import { waitFor } from 'xstate'

import { createTestRecording } from '../../../../tests/support/runs.ts'
import { driveSession, type SessionDriver } from '../../../../tests/support/session-driver.ts'
import { selectPlaybackMode } from '../modes/modes.ts'
import type { StepMachineEvent } from './step-machine.ts'
import { timeBeats } from './step-timing.ts'
import { chainSteps } from './step.ts'
import { formatStepCaption } from '../../../i18n/captions.ts'
import { createView, CLUSTER_VIEW, LOGS_VIEW } from '../../../model/view.ts'

/** Three steps of 1000 simulated microseconds and 200 real milliseconds each. */
const STEPS = chainSteps(
  [1000, 2000, 3000].map((until) => ({
    from: { at: until - 1000, seq: 0 },
    to: { at: until, seq: 0 },
    beats: [{ until, minMs: 200, maxMs: 200 }],
    view: { stage: until === 2000 ? LOGS_VIEW : CLUSTER_VIEW },
    isContinuous: true,
  })),
)

let driver: SessionDriver | undefined
afterEach(() => driver?.session.dispose())

test('a sequence plays to its last step, and Back, Next, Go, Play and Replay move between its steps', async () => {
  driver = await driveSession({ recording: createTestRecording([], 1), at: null })
  const { session } = driver
  const restAfter = async (event: StepMachineEvent) => {
    if (event.type === 'RESUME') session.play()
    else session.sendToPlayer(event)
    await driver?.playUntil(() => session.player.getSnapshot().matches('waiting'))
    expect(selectPlaybackMode(session.modes.getSnapshot())).toBe('paused')
    return [session.playhead(), session.store.getState().view.stage.kind, driver?.hasEnded()]
  }
  const [first, second, last] = [
    [1000, 'cluster', false],
    [2000, 'logs', false],
    [3000, 'cluster', true],
  ]
  const sequence = { kind: 'write', isAutoplay: true, steps: STEPS, stages: [] } as const
  expect(await restAfter({ type: 'OPEN', sequence })).toEqual(last)
  expect(await restAfter({ type: 'NEXT' })).toEqual(last)
  expect(await restAfter({ type: 'BACK' })).toEqual(second)
  expect(await restAfter({ type: 'GO', index: 0 })).toEqual(first)
  expect(await restAfter({ type: 'BACK' })).toEqual(first)
  expect(await restAfter({ type: 'NEXT' })).toEqual(second)
  expect(await restAfter({ type: 'GO', index: 0 })).toEqual(first)
  expect(await restAfter({ type: 'RESUME' })).toEqual(last)
  expect(await restAfter({ type: 'REPLAY', index: 0 })).toEqual(last)
})

test('a followed write shows each stage in its view, survives a seek, and ends on Play or an action', async () => {
  const request = { verb: 'put', key: 'a', value: '1' } as const
  const input = { kind: 'client', client: 'you', request, to: ['n1'] } as const
  const at = { at: 3_000_000, seq: 0 }
  const recording = createTestRecording([{ pos: at, input }], 1, 1, { workload: 0 })
  driver = await driveSession({ recording, at })
  const { session } = driver
  const { player, store } = session
  const rest = () => session.settled().then(() => waitFor(player, (now) => now.matches('waiting')))

  await session.followWrite(1)
  const { sequence } = (await rest()).context
  expect([store.getState().view.stage.member, store.getState().view.selection]).toEqual([null, null])
  await session.seek({ at: 2_000_000, seq: 0 })
  session.sendToPlayer({ type: 'GO', index: 1 })
  await rest()
  expect(store.getState().view).toMatchObject({
    stage: createView('inside', 'n1'),
    selection: { kind: 'entry' },
  })
  expect(store.getState().moment?.pos).toEqual(sequence?.steps[1]?.to)
  session.play()
  expect(player.getSnapshot().value).toBe('closed')

  await session.followWrite(1)
  await rest()
  await session.act({ kind: 'crash', member: 'n1' })
  expect(player.getSnapshot().value).toBe('closed')
})

test('a beat keeps its pace within its limits, and all beats stretch until the caption can be read', () => {
  const beats = [10, 60, 500].map((until) => ({ until, minMs: 20, maxMs: 100 }))
  const step = { ...STEPS[0]!, beats }
  expect(timeBeats(step, (at) => at)).toEqual([20, 50, 100])
  const [a = 0, b = 0, c = 0] = timeBeats(
    { ...step, caption: formatStepCaption({ kind: 'wait-leader' }, 'en') },
    (at) => at,
  )
  expect(a + b + c).toBeGreaterThan(1500)
  expect(c / a).toBeCloseTo(5)
})
