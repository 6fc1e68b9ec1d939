import { ok, err, type Result } from '../base/result.ts'

/** Simulated time in whole microseconds since the start of the run. */
export type SimMicros = number

/**
 * A position in a run: after everything before time `at`, and after the first `seq` steps at `at`. A step is one action
 * of the simulation (an input, a disk completion, a delivery, a timeout or a tick).
 */
export interface Pos {
  readonly at: SimMicros
  readonly seq: number
}

/** The `seq` value for the end of an instant, after every step at that time. */
export const END_OF_INSTANT_SEQ = 0x7fff_ffff

/** The maximum length of a run (one hour), which bounds the page's memory use. */
export const MAX_RUN_MICROS: SimMicros = 3_600_000_000

export const START_POS: Pos = { at: 0, seq: 0 }

/** Returns the position after every step at time `at`. */
export function posAtEndOfInstant(at: SimMicros): Pos {
  return { at, seq: END_OF_INSTANT_SEQ }
}

/** Compares two positions: negative if `a` is earlier, 0 if equal, positive if later. */
export function comparePos(a: Pos, b: Pos): number {
  return a.at - b.at || a.seq - b.seq
}

/** Formats a position such as `12.480017s+3`. The `+seq` suffix is omitted for the end of an instant. */
export function formatPos(pos: Pos): string {
  const time = formatSimTime(pos.at)
  return pos.seq === END_OF_INSTANT_SEQ ? time : `${time}+${pos.seq}`
}

/** Formats a simulated time in seconds with three decimals, or six if needed: `12.480s`, `12.480017s`. */
export function formatSimTime(micros: SimMicros): string {
  const seconds = Math.floor(micros / 1_000_000)
  const rest = String(micros % 1_000_000).padStart(6, '0')
  return `${seconds}.${rest.endsWith('000') ? rest.slice(0, 3) : rest}s`
}

/** Formats a duration in its shortest natural form: `2s`, `80ms`, `12.5ms`. */
export function formatDuration(micros: SimMicros): string {
  return micros >= 1_000_000 && micros % 1000 === 0 ? `${micros / 1_000_000}s` : `${micros / 1000}ms`
}

const MICROS_PER_UNIT = { us: 1n, µs: 1n, ms: 1000n, s: 1_000_000n, m: 60_000_000n, h: 3_600_000_000n }

/** Parses a duration such as `12.480s`, `80ms`, `15us`, `2m` or `0.5h` into whole microseconds. The unit is required. */
export function parseDurationToMicros(text: string): Result<SimMicros> {
  const match = /^(\d{1,99})(?:\.(\d{1,99}))?(us|µs|ms|s|m|h)$/.exec(text.trim())
  if (match === null)
    return err(`"${text}" is not a time in us, ms, s, m or h: write it like 12.480s or 80ms`)
  const [, whole = '0', fraction = '', unit = 's'] = match
  const scaled = BigInt(whole + fraction) * MICROS_PER_UNIT[unit as keyof typeof MICROS_PER_UNIT]
  const divisor = 10n ** BigInt(fraction.length)
  if (scaled % divisor !== 0n) return err(`"${text}" is finer than a microsecond`)
  const micros = Number(scaled / divisor)
  return Number.isSafeInteger(micros) ? ok(micros) : err(`"${text}" is too long a duration`)
}

/** Parses a position such as `12.480017s+3`; the inverse of `formatPos`. */
export function parsePos(text: string): Result<Pos> {
  const plus = text.indexOf('+')
  const time = parseDurationToMicros(plus < 0 ? text : text.slice(0, plus))
  if (!time.ok) return time
  if (plus < 0) return ok(posAtEndOfInstant(time.value))
  const seq = text.slice(plus + 1)
  if (!/^\d{1,9}$/.test(seq))
    return err(`"${text}" is not a position: the + must be followed by a whole number`)
  return ok({ at: time.value, seq: Number(seq) })
}
