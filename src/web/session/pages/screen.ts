/** Which run's session is on screen, and views of a session's stores and machines that follow a change of session. */
import { type ActorRefFrom, assign, setup, toObserver } from 'xstate'
import type { StoreApi } from 'zustand/vanilla'

import type { ActorView } from '../actor-view.ts'
import type { RunSession } from '../run-session.ts'
import { isPlaygroundRoute } from './pages.ts'

/** The number of playground sessions that stay in memory off screen. Any other run is replayed when the reader returns to it. */
const MAX_WAITING = 3

interface ScreenContext {
  readonly shown: RunSession
  /** The playground's sessions that the reader has left, latest first. They get no frames, so they stand still. */
  readonly waiting: readonly RunSession[]
}

/** Type-only placeholder for XState. */
const TYPES = {} as {
  context: ScreenContext
  input: RunSession
  events: { readonly type: 'SHOW'; readonly session: RunSession }
}

/** State machine that holds the sessions of a page. The navigator disposes of each one that it lets go. */
export const screenMachine = setup({ types: TYPES }).createMachine({
  id: 'screen',
  context: ({ input }) => ({ shown: input, waiting: [] }),
  on: {
    SHOW: {
      actions: assign(({ context, event: { session } }) => ({
        shown: session,
        waiting: listSessions(context)
          .filter((one) => canWait(one) && getRunId(one) !== getRunId(session))
          .slice(0, MAX_WAITING),
      })),
    },
  },
})

export type Screen = ActorRefFrom<typeof screenMachine>

export function listSessions({ shown, waiting }: ScreenContext): readonly RunSession[] {
  return [shown, ...waiting]
}

export function getRunId({ store }: RunSession): string {
  return store.getState().kept.id
}

/** Returns whether a session is worth returning to: it plays a run of the playground, and has not broken down. */
export function canWait({ store }: RunSession): boolean {
  const { route, status } = store.getState()
  const isBroken = status.kind === 'halted' || status.kind === 'failed'
  return isPlaygroundRoute(route) && !isBroken
}

/**
 * Listens to the session on screen, and moves on to each later one. Returns a function that stops listening.
 * @param listen Starts listening to a session, and returns a function that stops that.
 * @param onChange Called once another session is on screen.
 */
function follow(
  screen: Screen,
  listen: (session: RunSession) => () => void,
  onChange: (now: RunSession, before: RunSession) => void,
): () => void {
  let { shown } = screen.getSnapshot().context
  let stop = listen(shown)
  const subscription = screen.subscribe(({ context }) => {
    const before = shown
    shown = context.shown
    if (shown === before) return
    stop()
    stop = listen(shown)
    onChange(shown, before)
  })
  return () => {
    stop()
    subscription.unsubscribe()
  }
}

/** Returns a store that stands for that of the session on screen. To a subscriber, a change of session is a change of state. */
export function followStore<T>(screen: Screen, pick: (session: RunSession) => StoreApi<T>): StoreApi<T> {
  return {
    ...followMethods(screen, pick),
    subscribe: (listener) =>
      follow(
        screen,
        (session) => pick(session).subscribe(listener),
        (now, before) => listener(pick(now).getState(), pick(before).getState()),
      ),
  }
}

/** Like `followStore`, for a state machine. */
export function followActor<Snapshot, Event>(
  screen: Screen,
  pick: (session: RunSession) => ActorView<Snapshot, Event>,
): ActorView<Snapshot, Event> {
  const get = () => pick(screen.getSnapshot().context.shown)
  return {
    getSnapshot: () => get().getSnapshot(),
    send: (event) => get().send(event),
    subscribe: (listener) => {
      const notify = (now: Snapshot): void => toObserver(listener).next?.(now)
      const listen = (session: RunSession): (() => void) => {
        const subscription = pick(session).subscribe(notify)
        return () => subscription.unsubscribe()
      }
      return { unsubscribe: follow(screen, listen, () => notify(get().getSnapshot())) }
    },
  }
}

/** Returns functions that call their namesakes in the session on screen. `pick` must return a plain object of functions. */
export function followMethods<T extends object>(screen: Screen, pick: (session: RunSession) => T): T {
  const get = () =>
    pick(screen.getSnapshot().context.shown) as Record<string, (...args: unknown[]) => unknown>
  return Object.fromEntries(
    Object.keys(get()).map((name) => [name, (...args: unknown[]) => get()[name]?.(...args)]),
  ) as T
}
