import { formatSeconds } from '../../../base/text.ts'
import type { SimMicros } from '../../../model/position.ts'

/** Formats a simulated time as `00:12.462` (minutes, seconds, milliseconds), with hours in front if nonzero. */
export function formatClock(at: SimMicros): string {
  const millis = Math.floor(at / 1000)
  const two = (n: number): string => String(n).padStart(2, '0')
  const hours = Math.floor(millis / 3_600_000)
  const clock = `${two(Math.floor(millis / 60_000) % 60)}:${two(Math.floor(millis / 1000) % 60)}.${String(millis % 1000).padStart(3, '0')}`
  return hours === 0 ? clock : `${hours}:${clock}`
}

/** Below this speed, a demo is dwelling on one instant. */
const MIN_SHOWN_SPEED = 0.00001

/** Formats a playback speed as `0.01×`, `0.5×` or `10×`, with two significant digits below 10. A standstill is `0×`. */
export function formatPlaybackSpeed(speed: number): string {
  return `${speed >= 10 || speed < MIN_SHOWN_SPEED ? Math.round(speed) : Number(speed.toPrecision(2))}×`
}

/** Formats a simulated time for screen readers: `12.462 s`. */
export function formatTimeForScreenReader(at: SimMicros): string {
  return `${formatSeconds(at, 3)} s`
}
