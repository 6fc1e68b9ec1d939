import { useState } from 'react'

const kept = new Map<string, unknown>()

/** State under a name, for as long as the page lives: another size of the window may put other parts on the screen, and these back later. */
export function useKept<T>(name: string, first: T): readonly [T, (value: T) => void] {
  const [value, setValue] = useState(() => (kept.has(name) ? (kept.get(name) as T) : first))
  return [
    value,
    (next) => {
      kept.set(name, next)
      setValue(() => next)
    },
  ]
}
