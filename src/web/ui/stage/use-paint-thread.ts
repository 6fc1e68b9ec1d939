import { useEffect, useRef, useState, type RefObject } from 'react'

import { startPaintThread, type PaintThread } from './painter/paint-thread.ts'

/** Delay between the start of playback and starting the paint worker. The main thread paints until then. */
const START_DELAY_MS = 1000

/**
 * Returns refs to a canvas for the paint worker and to the worker's handle. The handle is null until playback has
 * started, and where workers are unavailable (an opaque origin or a file URL), in which case the main thread paints.
 */
export function usePaintThread(
  isPlaying: boolean,
): readonly [RefObject<HTMLCanvasElement | null>, RefObject<PaintThread | null>] {
  const canvas = useRef<HTMLCanvasElement>(null)
  const thread = useRef<PaintThread | null>(null)
  const [wanted, setWanted] = useState(isPlaying)
  if (isPlaying && !wanted) setWanted(true)
  useEffect(() => {
    if (!wanted) return
    let isCanceled = false
    const begin = async (): Promise<void> => {
      const started = isCanceled || canvas.current === null ? null : await startPaintThread(canvas.current)
      if (isCanceled) started?.stop()
      else thread.current = started
    }
    const timer = setTimeout(() => void begin().catch(() => undefined), START_DELAY_MS)
    return () => {
      isCanceled = true
      clearTimeout(timer)
      thread.current?.stop()
      thread.current = null
    }
  }, [wanted])
  return [canvas, thread]
}
