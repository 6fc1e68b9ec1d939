import { concatBytes, encodeUtf8 } from './bytes.ts'

/**
 * bcrypt, compatible with golang.org/x/crypto: a prefix such as `$2a$04$`, then the salt and the hash in bcrypt's own
 * base64. It is synchronous because a simulation step cannot await. The Blowfish tables are computed from the digits of
 * π.
 *
 * bcryptjs cannot replace it. It accepts only strings and encodes them itself, so it gives another hash for a password
 * that is not valid UTF-8, which a real client can send. Its tables would also add 8 kB to every first visit.
 */
const ALPHABET = './ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789'
const SALT_BYTES = 16
const HASH_BYTES = 23
const MAX_COST = 12
const SALT_OFFSET = 7
const HASH_OFFSET = SALT_OFFSET + 22

/** Hashes a password with a 16-byte `salt`. Each increment of `cost` doubles the running time. */
export function bcrypt(password: string, salt: Uint8Array, cost: number): string {
  const key = cycleWords(concatBytes([encodeUtf8(password), Uint8Array.of(0)]), KEYS)
  const salts = cycleWords(salt, SALT_BYTES / 4)
  const box = new Blowfish()
  box.expandKey(key, salts)
  const zeroSalt = new Int32Array(salts.length)
  for (let round = 0; round < 2 ** cost; round++) {
    box.expandKey(key, zeroSalt)
    box.expandKey(cycleWords(salt, KEYS), zeroSalt)
  }
  const text = cycleWords(encodeUtf8('OrpheanBeholderScryDoubt'), 6)
  for (let at = 0; at < text.length; at += 2) for (let i = 0; i < 64; i++) box.encipher(text, at)
  const hash = new DataView(new ArrayBuffer(4 * text.length))
  for (const [i, word] of text.entries()) hash.setInt32(4 * i, word)
  const bytes = new Uint8Array(hash.buffer, 0, HASH_BYTES)
  return `$2a$${String(cost).padStart(2, '0')}$${encodeBase64(salt)}${encodeBase64(bytes)}`
}

/**
 * Returns whether `password` matches the bcrypt `hash`. DIFF(etcd): no password matches a hash whose cost is above 12.
 * etcd's default is 10, and a stranger's file could ask for 31, which takes days.
 */
export function bcryptMatches(password: string, hash: string): boolean {
  const cost = /^\$2[abxy]?\$(\d\d)\$[./A-Za-z0-9]{53}$/.exec(hash)?.[1]
  if (cost === undefined || Number(cost) > MAX_COST) return false
  const computed = bcrypt(password, decodeSalt(hash.slice(SALT_OFFSET, HASH_OFFSET)), Number(cost))
  return computed.slice(SALT_OFFSET) === hash.slice(SALT_OFFSET)
}

const KEYS = 18
const BOXES = 4 * 256

/** Blowfish cipher state: 18 subkeys followed by four S-boxes of 256 words. */
class Blowfish {
  private readonly words = digitsOfPi().slice()

  /** Runs the key schedule: XORs `key` into the subkeys, then re-encrypts the whole state, mixing in `salts`. */
  expandKey(key: Int32Array, salts: Int32Array): void {
    const { words } = this
    for (let i = 0; i < KEYS; i++) words[i] = (words[i] as number) ^ (key[i] as number)
    const pair = new Int32Array(2)
    for (let i = 0; i < words.length; i += 2) {
      pair[0] = (pair[0] as number) ^ (salts[i % salts.length] as number)
      pair[1] = (pair[1] as number) ^ (salts[(i + 1) % salts.length] as number)
      this.encipher(pair, 0)
      words.set(pair, i)
    }
  }

  /** Encrypts the two words at index `at` in place. */
  encipher(text: Int32Array, at: number): void {
    const { words } = this
    let left = (text[at] as number) ^ (words[0] as number)
    let right = text[at + 1] as number
    for (let round = 1; round < KEYS - 1; round++) {
      const sum =
        (words[KEYS + (left >>> 24)] as number) + (words[KEYS + 256 + ((left >>> 16) & 255)] as number)
      const mixed = (sum ^ (words[KEYS + 512 + ((left >>> 8) & 255)] as number)) | 0
      const next = right ^ (mixed + (words[KEYS + 768 + (left & 255)] as number)) ^ (words[round] as number)
      right = left
      left = next
    }
    text[at] = right ^ (words[KEYS - 1] as number)
    text[at + 1] = left
  }
}

let pi: Int32Array | null = null

/**
 * Returns the fractional digits of π as 32-bit words, using Machin's formula, π = 16 arctan 1/5 − 4 arctan 1/239. The
 * first call takes 20 ms; the result is cached.
 */
function digitsOfPi(): Int32Array {
  if (pi !== null) return pi
  const spare = 64n
  const one = 1n << (BigInt(32 * (KEYS + BOXES)) + spare)
  const arctan = (x: bigint): bigint => {
    let sum = 0n
    let power = one / x
    for (let n = 1n; power !== 0n; n += 2n) {
      sum += n % 4n === 1n ? power / n : -power / n
      power /= x * x
    }
    return sum
  }
  const hex = ((16n * arctan(5n) - 4n * arctan(239n)) >> spare).toString(16).slice(1)
  pi = Int32Array.from({ length: KEYS + BOXES }, (_, i) => parseInt(hex.slice(8 * i, 8 * i + 8), 16))
  return pi
}

/** Returns `length` big-endian words, cycling through `bytes` as often as needed. */
function cycleWords(bytes: Uint8Array, length: number): Int32Array {
  const byte = (i: number): number => bytes[i % bytes.length] as number
  return Int32Array.from(
    { length },
    (_, i) => (byte(4 * i) << 24) | (byte(4 * i + 1) << 16) | (byte(4 * i + 2) << 8) | byte(4 * i + 3),
  )
}

function encodeBase64(bytes: Uint8Array): string {
  let out = ''
  for (let bit = 0; bit < 8 * bytes.length; bit += 6) {
    const pair = ((bytes[bit >> 3] as number) << 8) | (bytes[(bit >> 3) + 1] ?? 0)
    out += ALPHABET.charAt((pair >> (10 - (bit & 7))) & 63)
  }
  return out
}

/** Decodes a 22-character salt into 16 bytes, dropping the four extra bits. */
function decodeSalt(text: string): Uint8Array {
  const bits = Array.from(text, (letter) => ALPHABET.indexOf(letter).toString(2).padStart(6, '0')).join('')
  return Uint8Array.from({ length: SALT_BYTES }, (_, i) => parseInt(bits.slice(8 * i, 8 * i + 8), 2))
}
