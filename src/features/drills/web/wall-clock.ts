import type { SimMicros } from '../../../model/position.ts'
import type { OnCallDrill } from './drill.ts'

/**
 * Returns a formatter from simulated time to a drill's time of day, such as `06:14:02`. The alert fires at the time in
 * the story's title, or at 03:00.
 */
export function createDrillTimeFormatter({ story, alertPos }: OnCallDrill): (at: SimMicros) => string {
  const [hours = 3, minutes = 0] = /(\d\d?):(\d\d)/.exec(story.title)?.slice(1).map(Number) ?? []
  const alertSeconds = (hours * 60 + minutes) * 60
  return (at) => {
    const seconds = alertSeconds + Math.floor((at - alertPos.at) / 1_000_000)
    return [Math.floor(seconds / 3600), Math.floor(seconds / 60) % 60, seconds % 60]
      .map(padTwoDigits)
      .join(':')
  }
}

/** Formats a duration as minutes and seconds, such as `1:05`. */
export function formatMinutesSeconds(micros: SimMicros): string {
  const seconds = Math.max(0, Math.floor(micros / 1_000_000))
  return `${Math.floor(seconds / 60)}:${padTwoDigits(seconds % 60)}`
}

function padTwoDigits(n: number): string {
  return String(n).padStart(2, '0')
}
