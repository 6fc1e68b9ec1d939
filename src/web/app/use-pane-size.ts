import { useMemo, useState } from 'react'

import { writeBrowserStorage, readBrowserStorage } from '../session/store/browser-storage.ts'

/** Minimum, maximum and default size of a resizable pane, in pixels. */
export interface PaneSizeBounds {
  readonly min: number
  readonly max: number
  readonly initial: number
}

/** Returns `ResizeHandle` props for a pane size that is persisted under `key` and clamped to the bounds. */
export function usePaneSize(key: string, { min, max, initial }: PaneSizeBounds) {
  const [sizes, setSizes] = useState<Readonly<Record<string, number>>>({})
  const stored = useMemo(() => Number(readBrowserStorage(key) ?? Number.NaN), [key])
  const preferred = sizes[key] ?? stored
  const setPreferred = (next: number): void => setSizes({ ...sizes, [key]: next })
  const value = Math.min(max, Math.max(min, Number.isFinite(preferred) ? preferred : initial))
  return {
    value,
    min,
    max,
    onChange: setPreferred,
    onDone: (next: number) => {
      setPreferred(next)
      writeBrowserStorage(key, String(next))
    },
  }
}
