import { useEffect, useEffectEvent, useState } from 'react'

const REFRESH_MS = 2000

/** Throttles a value that is rendered only for screen readers. It is current while paused, and up to 2 s old during playback. */
export function useReadableValue<T extends object>(value: T, isPlaying: boolean): T {
  const [held, hold] = useState(value)
  if (!isPlaying && held !== value) hold(value)
  const refresh = useEffectEvent(() => hold(value))
  useEffect(() => {
    if (!isPlaying) return
    const timer = setInterval(() => refresh(), REFRESH_MS)
    return () => clearInterval(timer)
  }, [isPlaying])
  return held
}
