import type { SimMicros } from '../../../model/position.ts'
import type { Drill } from './drill.ts'

/** Tells the time of a drill's night, `06:14:02`. The alert rings at the time that its title names, or at three. */
export function wallClock({ story, rings }: Drill): (at: SimMicros) => string {
  const [hours = 3, minutes = 0] = /(\d\d?):(\d\d)/.exec(story.title)?.slice(1).map(Number) ?? []
  const rang = (hours * 60 + minutes) * 60
  return (at) => {
    const seconds = rang + Math.floor((at - rings.at) / 1_000_000)
    return [Math.floor(seconds / 3600), Math.floor(seconds / 60) % 60, seconds % 60].map(two).join(':')
  }
}

/** `1:05`. */
export function minutesText(micros: SimMicros): string {
  const seconds = Math.max(0, Math.floor(micros / 1_000_000))
  return `${Math.floor(seconds / 60)}:${two(seconds % 60)}`
}

function two(n: number): string {
  return String(n).padStart(2, '0')
}
