import { afterEach, expect, test } from 'vitest'

import { recordingWith } from '../../model/recording/setting-change.ts'
import { defaultConfig } from '../../model/recording/config.ts'
import type { Recording } from '../../model/recording/recording.ts'
import { spawnInProcess } from '../../../tests/support/in-process-worker.ts'
import { createSession } from './create-session.ts'
import { playbackOf } from './machines/modes.ts'
import type { Session } from './session.ts'

const open: Session[] = []
afterEach(() => {
  for (const session of open.splice(0)) session.dispose()
})

const RECORDING: Recording = { version: 1, seed: 7, config: defaultConfig(5), inputs: [] }

function started(recording: Recording, beside?: Session): Session {
  const session = createSession({
    spawn: spawnInProcess,
    recording,
    at: { at: 1_000_000, seq: 0 },
    view: {},
    play: false,
    ...(beside === undefined ? {} : { beside }),
  })
  open.push(session)
  return session
}

/** Lets both workers answer and both playheads move, a frame's time each round, until it is so. */
async function until(sessions: readonly Session[], isSo: () => boolean): Promise<void> {
  for (let i = 0; !isSo() && i < 100_000; i++) {
    await new Promise((resolve) => setTimeout(resolve, 0))
    for (const session of sessions) session.frame(i * 20)
  }
  expect(isSo()).toBe(true)
}

test('the run beside another one is always at the same moment, whoever moves it', async () => {
  const first = started(RECORDING)
  const again = recordingWith(RECORDING, { key: 'preVote', value: 'false' })
  if (!again.ok) throw new Error(again.error)
  const second = started(again.value, first)
  const both = [first, second]
  await until(both, () => both.every(({ store }) => store.getState().moment !== null))
  first.play(1)
  await until(both, () => first.playhead() > 1_100_000)
  first.pause()
  await until(both, () => second.playhead() === first.playhead())

  for (const at of [200_000, 9_000_000]) {
    await first.seek({ at, seq: 0 })
    await until(both, () => second.playhead() === at)
  }
  second.dispose()
  first.play()
  expect(playbackOf(first.modes.getSnapshot())).toBe('playing')
})
