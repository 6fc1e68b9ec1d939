import { deflateSync } from 'fflate'

import { toBase64url, encodeUtf8, fromBase64url, decodeUtf8 } from '../../base/bytes.ts'
import { recordingToJson, type Recording, RECORDING_LIMITS } from './recording.ts'
import { err, type Result } from '../../base/result.ts'
import { inflateBounded } from './text-link.ts'
import { parseRecording } from './recording-parse.ts'
import type { UrlError } from '../errors/user-error.ts'

/**
 * Encodes a recording for a link's `r=` parameter: JSON, deflated and base64url-encoded. The output is the same on
 * every platform.
 */
export function encodeRecording(recording: Recording): string {
  return toBase64url(deflateSync(encodeUtf8(JSON.stringify(recordingToJson(recording))), { level: 9 }))
}

export const MAX_INFLATED_BYTES = 1024 * 1024
const BROKEN: UrlError = { is: 'broken-link' }

/**
 * Decodes and validates a recording from a link; the inverse of `encodeRecording`. Rejects data that inflates to more
 * than 1 MB, and the sessions and data dirs that only a file may hold.
 */
export function decodeRecording(text: string): Result<Recording, UrlError> {
  const deflated = fromBase64url(text)
  if (deflated === null) return err(BROKEN)
  const inflated = inflateBounded(deflated, MAX_INFLATED_BYTES)
  if (inflated === 'too large') return err({ is: 'large-link' })
  if (inflated === 'broken') return err(BROKEN)
  let value: unknown
  try {
    value = JSON.parse(decodeUtf8(inflated))
  } catch {
    return err(BROKEN)
  }
  const recording = parseRecording(value)
  if (!recording.ok) return err({ is: 'message', text: recording.error })
  if (recording.value.inputs.length > RECORDING_LIMITS.actions) return err({ is: 'large-link' })
  return recording.value.config.dataDirs === undefined ? recording : err(BROKEN)
}
