import { useMemo, useState } from 'react'

import { remember, remembered } from '../session/store/stored.ts'

/** Pixels that a part of the page may have, and has until the reader chooses. */
export interface Bounds {
  readonly min: number
  readonly max: number
  readonly usual: number
}

/** A size that the reader chooses and this browser remembers, kept within what the screen allows. */
export function usePartSize(key: string, { min, max, usual }: Bounds) {
  const [wishes, setWishes] = useState<Readonly<Record<string, number>>>({})
  const kept = useMemo(() => Number(remembered(key) ?? Number.NaN), [key])
  const wish = wishes[key] ?? kept
  const setWish = (next: number): void => setWishes({ ...wishes, [key]: next })
  const value = Math.min(max, Math.max(min, Number.isFinite(wish) ? wish : usual))
  return {
    value,
    min,
    max,
    onChange: setWish,
    onDone: (next: number) => {
      setWish(next)
      remember(key, String(next))
    },
  }
}
