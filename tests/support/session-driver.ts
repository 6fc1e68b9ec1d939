import { DEFAULT_RECORDING, PLAYGROUND_START_POS } from '../../src/model/recording/default-recordings.ts'
import { createSession, type SessionOptions } from '../../src/web/session/create-session.ts'
import { selectDemo } from '../../src/web/session/steps/step-machine.ts'
import type { Session } from '../../src/web/session/session.ts'
import { listPendingLoads, spawnInProcessWorker } from './in-process-worker.ts'

export const FRAME_MS = 40
const TIMEOUT_MS = 150_000

/** A session whose animation frames come from a fake clock. The caller must dispose of `session`. */
export interface SessionDriver {
  readonly session: Session
  /** Plays frames until `isDone` holds, which it checks before each. Resolves to the milliseconds that took. */
  readonly playUntil: (isDone: () => boolean) => Promise<number>
  readonly playFor: (ms: number) => Promise<void>
  isDemoHeld(): boolean
}

/** Opens a session, by default a fresh playground that is playing. */
export async function driveSession(options: Partial<SessionOptions> = {}): Promise<SessionDriver> {
  const defaults = { recording: DEFAULT_RECORDING, at: PLAYGROUND_START_POS, view: {}, play: true }
  const session = createSession({ spawn: spawnInProcessWorker, ...defaults, ...options })
  let nowMs = 0
  await session.settled()
  session.frame(nowMs)
  const playUntil = async (isDone: () => boolean): Promise<number> => {
    const start = nowMs
    for (;;) {
      await settle(session)
      if (isDone()) return nowMs - start
      if (nowMs - start > TIMEOUT_MS) throw new Error('it does not happen in time')
      session.frame((nowMs += FRAME_MS))
    }
  }
  return {
    session,
    playUntil,
    playFor: async (ms) => {
      const end = nowMs + ms
      await playUntil(() => nowMs >= end)
    },
    isDemoHeld: () => selectDemo(session.player.getSnapshot())?.held === true,
  }
}

/** Waits until the session and its worker have nothing left to do, so that every run plays the same frames. */
async function settle(session: Session): Promise<void> {
  // The in-process worker runs on microtasks.
  await new Promise((resolve) => setImmediate(resolve))
  // Importing a chunk of the worker or the story loader takes real time, which is no part of the playback.
  const isIdle = session.commands.getSnapshot().matches('idle')
  const pending = [...listPendingLoads(), ...(isIdle ? [] : [session.settled()])]
  if (pending.length === 0) return
  await Promise.all(pending)
  await settle(session)
}
