import { useEffect, useRef, useState } from 'react'

import { useSession } from '../../session/session-context.tsx'
import type { AppState } from '../../session/store/app-state.ts'

/**
 * Selects from the app state, updating at most once per `everyMs`. Values are compared by identity, so the selector
 * must not create objects.
 */
export function useThrottledSelector<T>(selector: (state: AppState) => T, everyMs: number): T {
  const { store } = useSession()
  const [value, setValue] = useState(() => selector(store.getState()))
  const selectorRef = useRef(selector)
  useEffect(() => {
    let timer: ReturnType<typeof setTimeout> | undefined
    const update = (): void => {
      timer = undefined
      setValue(() => selectorRef.current(store.getState()))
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
