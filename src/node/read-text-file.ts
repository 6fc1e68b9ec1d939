import { closeSync, openSync, readSync } from 'node:fs'

import { decodeText } from '../base/decode-text.ts'
import { err, ok, type Result } from '../base/result.ts'
import { RECORDING_LIMITS } from '../model/recording/recording.ts'
import { MAX_PAGE_BYTES } from '../model/story-limits.ts'

/**
 * Reads a user's file with `decodeText`. Returns an error that names the file if it is unreadable, is not text or has more
 * than `maxBytes`. It reads no further than that, so the path may be a pipe that never ends.
 */
export function readTextFile(path: string, maxBytes: number = RECORDING_LIMITS.bytes): Result<string> {
  let bytes: Uint8Array
  try {
    bytes = readAtMost(path, maxBytes + 1)
  } catch (error) {
    const code = error instanceof Error && 'code' in error ? String(error.code) : 'it failed'
    return err(`${path} cannot be read (${code})`)
  }
  if (bytes.length > maxBytes) return err(`${path} is larger than ${maxBytes / 2 ** 20} MB`)
  const text = decodeText(bytes)
  return text === null ? err(`${path} is not UTF-8 text: save it as UTF-8`) : ok(text)
}

/** Reads one of our own files, such as a page of the guide, with `\n` for any line end. Throws if `readTextFile` fails. */
export function readCheckoutFile(path: string): string {
  const text = readTextFile(path, MAX_PAGE_BYTES)
  if (!text.ok) throw new Error(text.error)
  return text.value
}

function readAtMost(path: string, count: number): Uint8Array {
  // Only the pages that are written take memory.
  const bytes = Buffer.allocUnsafe(count)
  const file = openSync(path, 'r')
  try {
    let length = 0
    for (;;) {
      const got = readSync(file, bytes, length, count - length, null)
      if (got === 0) return bytes.subarray(0, length)
      length += got
    }
  } finally {
    closeSync(file)
  }
}
