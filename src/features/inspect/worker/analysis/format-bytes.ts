import { equalBytes, decodeUtf8, encodeUtf8 } from '../../../../base/bytes.ts'

/** Formats bytes as text if they are printable UTF-8 that cannot be mistaken for hex, and otherwise as `0x…`. */
export function formatTextOrHex(bytes: Uint8Array): string {
  const text = decodeUtf8(bytes)
  const isText = !text.startsWith('0x') && PRINTABLE.test(text) && equalBytes(encodeUtf8(text), bytes)
  return isText ? text : `0x${[...bytes].map((byte) => byte.toString(16).padStart(2, '0')).join('')}`
}

const PRINTABLE = /^(?:[^\p{C}\p{Z}]|[ \n\t])*$/u
