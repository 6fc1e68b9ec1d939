import { own as en } from './en.ts'
import { own as zh } from './zh.ts'
import type { SimMicros } from '../../../model/position.ts'

export const OWN = { en, zh }

/** `14.7`, and from a hundred on `147`. */
export function secondsOf(micros: SimMicros): string {
  return (micros / 1_000_000).toFixed(micros < 100_000_000 ? 1 : 0)
}
