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
