import { isRemoteTraffic } from '../input/remote-traffic.ts'
import { MAX_RUN_MICROS, type SimMicros } from '../position.ts'
import type { Recording } from './recording.ts'

/** The limits of a recording file. A link has stricter ones (`decodeRecording`). */
export const RECORDING_LIMITS = {
  /** All inputs, including the traffic of remote clients. */
  inputs: 200_000,
  /** The inputs that are not such traffic, and separately the typed lines. */
  actions: 20_000,
  /** The size of the JSON file. */
  bytes: 64 * 1024 * 1024,
  /** The latest position. */
  micros: 24 * 3_600_000_000,
} as const

/** Returns the time at which a run stops: after an hour, or at the end of a longer session with remote clients. */
export function maxRunMicros({ inputs, end }: Recording): SimMicros {
  const last = Math.max(end?.at ?? 0, inputs.at(-1)?.pos.at ?? 0)
  return last > MAX_RUN_MICROS && inputs.some(({ input }) => isRemoteTraffic(input)) ? last : MAX_RUN_MICROS
}
