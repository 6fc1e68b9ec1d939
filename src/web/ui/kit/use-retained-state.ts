import { useState } from 'react'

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
