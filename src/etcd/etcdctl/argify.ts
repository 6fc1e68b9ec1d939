import { encodeUtf8, decodeUtf8 } from '../../base/bytes.ts'
import { getReleaseBehavior, type ReleaseName } from '../../model/releases/releases.ts'
import { PanicError } from './program.ts'

/** Splits a line that etcdctl reads from stdin into arguments, like etcdctl's `Argify`. */
export function argify(text: string, release: ReleaseName): readonly string[] {
  const words = text.match(/"(?:[^"\\]|\\.)*"|'[^']*'|[^'"\s]\S*[^'"\s]?/g) ?? []
  return words.map((word) => {
    if (!word.startsWith("'")) return word.startsWith('"') ? (unquoteGoString(word) ?? word) : word
    const end = (getReleaseBehavior(release).has('cuts-single-quotes') ? words.length : word.length) - 1
    if (end >= 1 && end <= word.length) return word.slice(1, end)
    const bounds = end < 1 ? `[1:${end}]` : `[:${end}] with length ${word.length}`
    throw new PanicError(`runtime error: slice bounds out of range ${bounds}`)
  })
}

const ESCAPES: Readonly<Record<string, number>> = {
  a: 7,
  b: 8,
  t: 9,
  n: 10,
  v: 11,
  f: 12,
  r: 13,
  '"': 34,
  '\\': 92,
}

/**
 * Decodes a double-quoted Go string literal, or returns null if it is invalid. Bytes that are not valid UTF-8 are lost.
 */
export function unquoteGoString(quoted: string): string | null {
  const bytes: number[] = []
  const inner = quoted.slice(1, -1)
  for (let i = 0; i < inner.length; i++) {
    const c = inner.charAt(i)
    if (c !== '\\') {
      const code = inner.codePointAt(i) ?? 0
      bytes.push(...encodeUtf8(String.fromCodePoint(code)))
      if (code > 0xffff) i++
      continue
    }
    const rest = inner.slice(i + 1)
    const simple = ESCAPES[rest.charAt(0)]
    const byte = /^(?:x([0-9a-fA-F]{2})|([0-7]{3}))/.exec(rest)
    const point = /^(?:u([0-9a-fA-F]{4})|U([0-9a-fA-F]{8}))/.exec(rest)
    if (simple !== undefined) {
      bytes.push(simple)
      i++
    } else if (byte !== null) {
      bytes.push(byte[1] === undefined ? parseInt(byte[2] ?? '', 8) : parseInt(byte[1], 16))
      i += byte[0].length
    } else if (point !== null) {
      const code = parseInt(point[1] ?? point[2] ?? '', 16)
      if (code > 0x10ffff) return null
      bytes.push(...encodeUtf8(String.fromCodePoint(code)))
      i += point[0].length
    } else return null
  }
  return decodeUtf8(Uint8Array.from(bytes))
}
