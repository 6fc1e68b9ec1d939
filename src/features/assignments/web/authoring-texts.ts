import type { SimMicros } from '../../../model/position.ts'

/** Formats a duration as seconds without a unit: `14.7`, or `147` from 100 s up. */
export function formatSeconds(micros: SimMicros): string {
  return (micros / 1_000_000).toFixed(micros < 100_000_000 ? 1 : 0)
}
