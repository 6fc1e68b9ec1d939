import { area, line, scaleLog } from 'd3'

import type { PlaybackTimeScale } from './axis.ts'

const SLOWEST = 1 / 2000
const FASTEST = 1

/**
 * Plots the automatic playback speed over playback time on a logarithmic scale, as SVG line and area paths from `top`
 * (fastest) to `top + height`. Samples every `every` pixels.
 */
export function speedCurvePaths(
  time: PlaybackTimeScale,
  fromMs: number,
  toMs: number,
  box: {
    readonly x: (ms: number) => number
    readonly top: number
    readonly height: number
    readonly every: number
  },
): { readonly line: string; readonly area: string } {
  const samples = Math.max(1, Math.floor((box.x(toMs) - box.x(fromMs)) / box.every))
  const step = (toMs - fromMs) / samples
  const floor = box.top + box.height
  const y = scaleLog([SLOWEST, FASTEST], [floor, box.top]).clamp(true)
  const points = Array.from({ length: samples + 1 }, (_, i): [number, number] => {
    const ms = fromMs + i * step
    const micros = time.atViewMs(ms + step / 2) - time.atViewMs(Math.max(0, ms - step / 2))
    return [box.x(ms), y(Math.max(SLOWEST, micros / (step * 1000)))]
  })
  return { line: line().digits(1)(points) ?? '', area: area().digits(1).y0(floor)(points) ?? '' }
}
