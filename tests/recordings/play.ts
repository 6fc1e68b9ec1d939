import { readFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'

import { defined } from '../../src/base/assert.ts'
import { RecordingPlayer } from '../../src/sim/cluster/player.ts'
import { parseRecording } from '../../src/model/recording/recording-parse.ts'
import type { Pos } from '../../src/model/position.ts'
import { recordingToJson, RECORDING_VERSION, type Recording } from '../../src/model/recording/recording.ts'

/** Path of the file with the 200 golden recordings, one per line, each with its final trace hash. */
export const GOLDEN_RECORDINGS_FILE = fileURLToPath(new URL('recordings.jsonl', import.meta.url))

export interface GoldenRecording {
  readonly hash: string
  readonly recording: Recording
}

/** Reads the golden recordings, in their JSON form. */
export function readGoldenRecordings(): readonly GoldenRecording[] {
  const lines = readFileSync(GOLDEN_RECORDINGS_FILE, 'utf8').trimEnd().split('\n')
  return lines.map((line) => JSON.parse(line) as GoldenRecording)
}

/** Parses a recording from its JSON form and requires an end position. Ignores its version, so that `refresh.ts` can raise it. */
export function parseGoldenRecording(given: Recording): Recording & { readonly end: Pos } {
  const opened = parseRecording({ ...given, version: RECORDING_VERSION })
  if (!opened.ok) throw new Error(opened.error)
  const recording = opened.value
  return { ...recording, end: defined(recording.end, 'each has its end') }
}

/** Plays a recording to its end, and returns it with its trace hash. */
export function playAndHashRecording(given: Recording): GoldenRecording {
  const recording = parseGoldenRecording(given)
  const player = RecordingPlayer.start(recording)
  player.runTo(recording.end)
  return { hash: player.sim.hash(), recording: recordingToJson(recording) as Recording }
}
