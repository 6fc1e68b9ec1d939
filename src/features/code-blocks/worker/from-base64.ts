import { fromBase64url } from '../../../base/base64url.ts'

/** Decodes standard or URL-safe base64, with or without padding. Returns null for invalid input. */
export function fromBase64(text: string): Uint8Array | null {
  return text === '' ? new Uint8Array(0) : fromBase64url(text.replaceAll('+', '-').replaceAll('/', '_'))
}
