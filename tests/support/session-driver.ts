import { DEFAULT_RECORDING, PLAYGROUND_START_POS } from '../../src/model/recording/default-recordings.ts'
import { createSession, type SessionOptions } from '../../src/web/session/create-session.ts'
import type { Session } from '../../src/web/session/session.ts'
import { listPendingLoads, spawnInProcessWorker } from './in-process-worker.ts'
import { getStep } from '../../src/web/session/steps/step-machine.ts'
import type { StoryState } from '../../src/web/session/story/story-state.ts'

export const FRAME_MS = 40
const TIMEOUT_MS = 150_000

/** A session whose animation frames come from a fake clock. The caller must dispose of `session`. */
export interface SessionDriver {
  readonly session: Session
  /** Plays frames until `isDone` holds, which it checks before each. Resolves to the milliseconds that took. */
  readonly playUntil: (isDone: () => boolean) => Promise<number>
  readonly playFor: (ms: number) => Promise<void>
  /** Resolves once the demo's first frame is on screen. */
  readonly openDemo: (id: string) => Promise<void>
  /** Returns whether the player waits at the last step of a story or of its what-if. */
  readonly hasEnded: () => boolean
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
    openDemo: (id) => {
      session.openStory({ kind: 'demo', id })
      return settle(session)
    },
    hasEnded: () => {
      const now = session.player.getSnapshot()
      return now.matches('waiting') && getStep(now.context)?.next === null
    },
  }
}

/** Resolves to the story's state as soon as it matches, without playing any frames. */
export function waitForStory(
  { story }: Session,
  isWanted: (now: StoryState) => boolean,
): Promise<StoryState> {
  return new Promise((resolve) => {
    const check = (now: StoryState): void => {
      if (isWanted(now)) resolve(now)
    }
    check(story.getSnapshot())
    story.subscribe(check)
  })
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
