import { decodeText } from '../../../base/decode-text.ts'
import { err, ok, type Result } from '../../../base/result.ts'
import type { UserError } from '../../../model/errors/user-error.ts'
import { posAtEndOfInstant } from '../../../model/position.ts'
import { parseRecordingText } from '../../../model/recording/recording-parse.ts'
import { RECORDING_LIMITS } from '../../../model/recording/recording.ts'
import { compressTextForUrl } from '../../../model/recording/text-link.ts'
import { MAX_PAGE_BYTES } from '../../../model/story-limits.ts'
import type { Session } from '../../session/session.ts'
import type { DroppedItem } from '../kit/files.ts'

/**
 * Opens a single file that is a story or a recording, or shows why it cannot. Resolves to false for anything else, which may
 * be a real etcd's.
 */
export async function openTextFile(
  session: Session,
  [file, other]: readonly DroppedItem[],
): Promise<boolean> {
  if (!(file instanceof File) || other !== undefined) return false
  if (/\.json$/i.test(file.name)) return openRecordingFile(session, file).then(() => true)
  if (!/\.md$/i.test(file.name)) return false
  const text = await readTextFile(file, MAX_PAGE_BYTES)
  if (!text.ok) session.showError(text.error)
  // A story becomes part of the URL, so other Markdown, such as incident notes, must not be taken for one.
  else if (isStory(text.value)) openStory(session, text.value)
  else return false
  return true
}

/** Opens a recording at its last action. */
async function openRecordingFile(session: Session, file: File): Promise<void> {
  const text = await readTextFile(file, RECORDING_LIMITS.bytes)
  if (!text.ok) return session.showError(text.error)
  const parsed = parseRecordingText(text.value)
  if (!parsed.ok) return session.showError({ why: 'bad-recording', problem: parsed.error })
  const { cut, ...recording } = parsed.value
  await session.startRun(recording, posAtEndOfInstant(recording.inputs.at(-1)?.pos.at ?? 0))
  if (cut !== undefined) session.showError({ why: 'recording-cut', cut })
}

/** Reads a user's file with `decodeText`, unless it is larger than `maxBytes`. */
export async function readTextFile(file: File, maxBytes: number): Promise<Result<string, UserError>> {
  if (file.size > maxBytes)
    return err({ why: 'file-too-large', file: file.name, megabytes: maxBytes / 2 ** 20 })
  const text = decodeText(new Uint8Array(await file.arrayBuffer()))
  return text === null ? err({ why: 'file-not-utf8', file: file.name }) : ok(text)
}

export function openStory(session: Session, text: string): void {
  session.openStory({ kind: 'story', id: compressTextForUrl(text) })
}

/** Returns whether text looks like a story page: it has a title and a `lab` block. */
export function isStory(text: string): boolean {
  return /^#[^\S\n]\S/m.test(text) && /^(```|~~~)lab\b/im.test(text)
}
