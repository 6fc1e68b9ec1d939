import { isStoryLoading } from '../session/machines/story-machine.ts'
import type { Session } from '../session/session.ts'
import { selectIsReady } from '../session/store/readiness.ts'

/** Holds API calls back while the page is opening a run or a story, which would otherwise overwrite their effect. */
export interface CallQueue {
  /** Runs `call` as soon as the page is ready, after every earlier call. If it is ready now, runs it synchronously. */
  run<T>(call: () => T | Promise<T>): Promise<T>
  /** Like `run`, for a call that returns nothing and cannot fail. */
  post(call: () => void): void
}

export function createCallQueue({ store, story }: Session): CallQueue {
  const waiting: (() => void)[] = []
  const isReady = (): boolean => {
    const state = store.getState()
    if (state.status.kind === 'failed' || state.status.kind === 'halted') return true
    return selectIsReady(state) && !isStoryLoading(story.getSnapshot())
  }
  // A call may open another story, so readiness is checked again before each one.
  const flush = (): void => {
    while (waiting.length > 0 && isReady()) waiting.shift()?.()
  }
  const flushSoon = (): void => {
    if (waiting.length > 0) queueMicrotask(flush)
  }
  store.subscribe(flushSoon)
  story.subscribe(flushSoon)
  const post = (call: () => void): void => {
    waiting.push(call)
    flush()
  }
  return {
    post,
    run: (call) => new Promise((resolve) => post(() => resolve((async () => call())()))),
  }
}
