import { readFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'

import { defined } from '../../src/base/assert.ts'
import { Player } from '../../src/sim/cluster/player.ts'
import { parseRecording } from '../../src/model/recording/recording-parse.ts'
import type { Pos } from '../../src/model/position.ts'
import { recordingJson } from '../../src/model/recording/recording-json.ts'
import { RECORDING_VERSION, type Recording } from '../../src/model/recording/recording.ts'

/** 200 recordings, a line each, with the hash that each has at its end. */
export const FILE = fileURLToPath(new URL('recordings.jsonl', import.meta.url))

export interface Recorded {
  readonly hash: string
  readonly recording: Recording
}

/** Returns the recordings in their JSON form. */
export function recorded(): readonly Recorded[] {
  const lines = readFileSync(FILE, 'utf8').trimEnd().split('\n')
  return lines.map((line) => JSON.parse(line) as Recorded)
}

/** Parses a recording from its JSON form and requires an end position. Ignores its version, so that `refresh.ts` can raise it. */
export function openedOf(given: Recording): Recording & { readonly end: Pos } {
  const opened = parseRecording({ ...given, version: RECORDING_VERSION })
  if (!opened.ok) throw new Error(opened.error)
  const recording = opened.value
  return { ...recording, end: defined(recording.end, 'each has its end') }
}

/** Plays a recording to its end. */
export function played(given: Recording): Recorded {
  const recording = openedOf(given)
  const player = Player.start(recording)
  player.runTo(recording.end)
  return { hash: player.sim.hash(), recording: recordingJson(recording) as Recording }
}
