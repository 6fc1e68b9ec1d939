import { deflateSync } from 'fflate'

import { toBase64url } from '../../base/base64url.ts'
import { encodeUtf8 } from '../../base/bytes.ts'
import { recordingToJson } from './recording-json.ts'
import type { Recording } from './recording.ts'

/**
 * Encodes a recording for a link's `r=` parameter: JSON, deflated and base64url-encoded. The output is the same on
 * every platform.
 */
export function encodeRecording(recording: Recording): string {
  return toBase64url(deflateSync(encodeUtf8(JSON.stringify(recordingToJson(recording))), { level: 9 }))
}
