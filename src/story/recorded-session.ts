import type { SimMicros } from '../model/position.ts'
import { RECORDING_LIMITS, type Recording } from '../model/recording/recording.ts'
import { parseRecording } from '../model/recording/recording-parse.ts'
import { decompressTextFromUrl } from '../model/recording/text-link.ts'
import { StoryError } from './page/page.ts'

/** A session of real programs on `etcdscope serve`, which a story replays. It is a file in a feature's `recordings` folder. */
export interface RecordedSession {
  /** The real programs and their version, such as `Kubernetes 1.34.3`. */
  readonly programs: string
  /** The commands that were typed, in order. They do not overlap. */
  readonly commands: readonly RecordedCommand[]
  /** The trace hash at the recording's end, as the live cluster had it. */
  readonly hash: string
  /** The recording as JSON, encoded by `compressTextForUrl`. */
  readonly recording: string
}

export interface RecordedCommand {
  readonly text: string
  /** Standard output and standard error, as a terminal shows them. */
  readonly output: string
  readonly exit: number
  /** The simulated times at which it started and ended. */
  readonly from: SimMicros
  readonly to: SimMicros
}

/** Returns the name of the session that a page's front matter asks for, or null. It needs no Markdown parser. */
export function findRecordingName(page: string): string | null {
  return /^recording: *([\w-]+)\s*$/m.exec(/^---\r?\n.*?\n---/s.exec(page)?.[0] ?? '')?.[1] ?? null
}

/** Returns a session's recording. Throws `StoryError` if it is damaged. */
export function decodeSessionRecording({ recording }: RecordedSession): Recording {
  const parsed = parseRecording(
    JSON.parse(decompressTextFromUrl(recording, RECORDING_LIMITS.bytes) ?? 'null'),
  )
  if (!parsed.ok) throw new StoryError(1, 'the recording is damaged')
  return parsed.value
}
