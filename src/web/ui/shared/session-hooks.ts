import { useEffect, useEffectEvent, useState } from 'react'

import { useSession } from '../../session/session-context.tsx'
import type { AppState } from '../../session/store/app-state.ts'

/** Suspends playback while `isActive`, so that the cluster does not move on while the user is reading. */
export function usePlaybackHold(isActive: boolean): void {
  const session = useSession()
  useEffect(() => (isActive ? session.hold() : undefined), [session, isActive])
}

const retained = new Map<string, unknown>()

/**
 * Like `useState`, but the value is kept under `name` for the lifetime of the page, so that it survives a remount when
 * the layout changes.
 */
export function useRetainedState<T>(name: string, initial: T): readonly [T, (value: T) => void] {
  const [value, setValue] = useState(() => (retained.has(name) ? (retained.get(name) as T) : initial))
  return [
    value,
    (next) => {
      retained.set(name, next)
      setValue(() => next)
    },
  ]
}

/**
 * Selects from the app state, updating at most once per `everyMs`. Values are compared by identity, so the selector
 * must not create objects.
 */
export function useThrottledSelector<T>(selector: (state: AppState) => T, everyMs: number): T {
  const { store } = useSession()
  const [value, setValue] = useState(() => selector(store.getState()))
  const select = useEffectEvent(selector)
  useEffect(() => {
    let timer: ReturnType<typeof setTimeout> | undefined
    const update = (): void => {
      timer = undefined
      const selected = select(store.getState())
      setValue(() => selected)
    }
    update()
    const stop = store.subscribe(() => {
      timer ??= setTimeout(update, everyMs)
    })
    return () => {
      stop()
      clearTimeout(timer)
    }
  }, [store, everyMs])
  return value
}
