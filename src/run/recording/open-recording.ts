import { ok, type Result } from '../../base/result.ts'
import type { ClientRequest } from '../input/client-request.ts'
import type { Input } from '../input/input.ts'
import { USUAL_QUOTA_BYTES } from './config.ts'
import { parseRecording } from './recording-parse.ts'
import { RECORDING_VERSION, type LaterVersion, type Recording } from './recording.ts'

/** What a version made of the recordings before it. */
interface Change {
  /** Whether such a recording takes another course than it did. Its reader is told so; who would notice nothing is not. */
  readonly isFelt: (recording: Recording) => boolean
  /** It as this version plays it. A behaviour that is cheap to keep is kept by a setting in its `config`. */
  readonly upgrade: (recording: Recording) => Recording
}

/** Inputs that end no process, cut no link and burden no disk. */
const QUIET: readonly Input['kind'][] = ['client', 'interrupt', 'campaign', 'transfer', 'pause', 'resume']

const CHANGES: Readonly<Record<LaterVersion, Change>> = {
  // A message is named by its number among the messages; it was that of an event, which one more line in a log shifted.
  2: {
    isFelt: ({ inputs }) => inputs.some(({ input }) => 'message' in input),
    upgrade: (recording) => ({
      ...recording,
      inputs: recording.inputs.filter(({ input }) => !('message' in input)),
    }),
  },
  // Connections break with their process and outlive a short cut; a tick gets its turn beside a busy disk.
  3: {
    isFelt: ({ inputs }) => inputs.some(({ input }) => !QUIET.includes(input.kind)),
    upgrade: (recording) => recording,
  },
  // A member tells the term of the last entry that it has applied; it told the term that it was in.
  4: {
    isFelt: ({ inputs }) =>
      inputs.some(({ input }) => input.kind === 'client' && input.request.verb === 'status'),
    upgrade: (recording) => recording,
  },
  // More of what etcd's patches mended is played; 3.4 has learnt what the newer releases had.
  5: {
    isFelt: meetsPatches,
    upgrade: (recording) =>
      recording.config.release.startsWith('3.4.')
        ? { ...recording, config: { ...recording.config, asBefore: true } }
        : recording,
  },
}

/** Whether a recording does something that version 5 plays by the patch of its release, or has learnt from real servers. */
function meetsPatches({ config, inputs }: Recording): boolean {
  const does = (...kinds: Input['kind'][]): boolean => inputs.some(({ input }) => kinds.includes(input.kind))
  const requests = inputs.flatMap(({ input }) => (input.kind === 'client' ? [input.request] : []))
  const asks = (...verbs: ClientRequest['verb'][]): boolean =>
    requests.some(({ verb }) => verbs.includes(verb))
  return (
    asks('member-update', 'member-promote', 'auth-enable') ||
    requests.some(
      (one) => (one.verb === 'lease-keep-alive' && one.once) || (one.verb === 'member-add' && one.learner),
    ) ||
    (asks('defragment') && does('disk-full')) ||
    (asks('txn') && config.quotaBytes < USUAL_QUOTA_BYTES) ||
    (config.release === '3.5.37' && does('partition', 'cut')) ||
    (!config.release.startsWith('3.4.') && does('pause'))
  )
}

export interface OpenedRecording {
  readonly recording: Recording
  /** The versions since it was made whose changes are felt in it; `older-recording` says them to the reader. */
  readonly changed: readonly LaterVersion[]
}

/** A recording from outside, of whatever version, as this one plays it; or the sentence that refuses it. */
export function openRecording(value: unknown): Result<OpenedRecording> {
  const parsed = parseRecording(value)
  if (!parsed.ok) return parsed
  let recording = parsed.value
  const changed: LaterVersion[] = []
  for (const [key, { isFelt, upgrade }] of Object.entries(CHANGES)) {
    const version = Number(key) as LaterVersion
    if (version <= parsed.value.version) continue
    if (isFelt(recording)) changed.push(version)
    recording = upgrade(recording)
  }
  return ok({ recording: { ...recording, version: RECORDING_VERSION }, changed })
}
