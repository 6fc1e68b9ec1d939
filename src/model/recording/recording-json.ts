import { formatPos } from '../position-text.ts'
import type { Recording } from './recording.ts'

/**
 * Converts a recording to its JSON form for files and links, with positions as strings. `parseRecording` is the
 * inverse.
 */
export function recordingToJson(recording: Recording): unknown {
  const { inputs, typed, end } = recording
  return {
    ...recording,
    inputs: inputs.map(({ pos, input }) => ({ pos: formatPos(pos), input })),
    ...(end && { end: formatPos(end) }),
    ...(typed && { typed: typed.map((one) => ({ ...one, pos: formatPos(one.pos) })) }),
  }
}
