import { afterEach, expect, test } from 'vitest'

import { defaultClusterConfig } from '../../model/recording/config.ts'
import { RECORDING_VERSION, type Recording } from '../../model/recording/recording.ts'
import { spawnInProcessWorker } from '../../../tests/support/in-process-worker.ts'
import { createSession } from './create-session.ts'
import { selectPlaybackMode } from './modes/modes.ts'
import type { Session } from './session.ts'

const open: Session[] = []
afterEach(() => {
  for (const session of open.splice(0)) session.dispose()
})

const RECORDING: Recording = {
  version: RECORDING_VERSION,
  seed: 7,
  config: defaultClusterConfig(5),
  inputs: [],
}

function started(recording: Recording, mainSession?: Session): Session {
  const session = createSession({
    spawn: spawnInProcessWorker,
    recording,
    at: { at: 1_000_000, seq: 0 },
    view: {},
    play: false,
    ...(mainSession === undefined ? {} : { mainSession }),
  })
  open.push(session)
  return session
}

/** Runs the workers and advances the sessions one frame at a time until the condition holds. */
async function until(sessions: readonly Session[], condition: () => boolean): Promise<void> {
  for (let i = 0; !condition() && i < 100_000; i++) {
    await new Promise((resolve) => setTimeout(resolve, 0))
    for (const session of sessions) session.frame(i * 20)
  }
  expect(condition()).toBe(true)
}

test('a side-by-side run stays in sync with the main run during playback and seeks', async () => {
  const first = started(RECORDING)
  const second = started({ ...RECORDING, config: { ...RECORDING.config, preVote: false } }, first)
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
  expect(selectPlaybackMode(first.modes.getSnapshot())).toBe('playing')
})
