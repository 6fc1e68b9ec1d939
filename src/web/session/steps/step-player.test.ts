import { afterEach, expect, test } from 'vitest'

import { createTestRecording } from '../../../../tests/support/runs.ts'
import { driveSession, type SessionDriver } from '../../../../tests/support/session-driver.ts'
import { selectPlaybackMode } from '../modes/modes.ts'
import type { StepMachineEvent } from './step-machine.ts'
import { timeBeats } from './step-timing.ts'
import { chainSteps } from './step.ts'
import { formatStepCaption } from '../../../i18n/captions.ts'
import { CLUSTER_VIEW, LOGS_VIEW } from '../../../model/view.ts'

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
  const sequence = { kind: 'replay', isAutoplay: true, steps: STEPS, row: 0, speedAfter: 'auto' } as const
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

test('a beat keeps its speed within its limits, and all beats stretch until the caption can be read', () => {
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
