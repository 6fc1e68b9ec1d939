/**
 * Readers for etcd's WAL and bbolt files, written from the formats alone. They import nothing from `src`, so that a test
 * can check the app against them.
 */

export interface ReadEntry {
  readonly index: number
  readonly term: number
  readonly offset: number
}

export interface ReadRecord extends ReadEntry {
  readonly type: string
  readonly bytes: number
}

export interface ReadRow {
  readonly main: number
  readonly sub: number
  readonly key: string
  /** Null for a tombstone. */
  readonly value: string | null
  /** The ID of the row's leaf page, or 0 in an inline bucket. */
  readonly page: number
}

/** Decodes a protobuf message of varint and length-delimited fields. Throws on anything else. */
function readFields(bytes: Buffer): { numbers: number[]; buffers: (Buffer | undefined)[] } {
  const [numbers, buffers]: [number[], Buffer[]] = [[], []]
  let at = 0
  const varint = (): number => {
    for (let value = 0, scale = 1; ; scale *= 128) {
      const byte = bytes.readUInt8(at++)
      value += (byte & 127) * scale
      if (byte < 128) return value
    }
  }
  while (at < bytes.length) {
    const [tag, value] = [varint(), varint()]
    if (tag % 8 === 0) numbers[tag >> 3] = value
    else if (tag % 8 === 2 && at + value <= bytes.length)
      buffers[tag >> 3] = bytes.subarray(at, (at += value))
    else throw new Error('malformed protobuf')
  }
  return { numbers, buffers }
}

function updateCrc32c(previous: number, bytes: Buffer): number {
  let crc = ~previous
  for (const byte of bytes) {
    crc ^= byte
    for (let bit = 0; bit < 8; bit++) crc = (crc >>> 1) ^ (crc & 1 ? 0x82f63b78 : 0)
  }
  return ~crc >>> 0
}

const [ENTRY_RECORD, CRC_RECORD] = [2, 4]
const RECORD_TYPES = ['', 'metadata', 'entry', 'state', 'crc', 'snapshot']

/** Returns a segment's entry records, as far as `readWalRecords` can read it. */
export function readWalEntries(file: Uint8Array): readonly ReadEntry[] {
  return readWalRecords(file).flatMap(({ type, index, term, offset }) =>
    type === 'entry' ? { index, term, offset } : [],
  )
}

/** Returns a segment's records, up to the first that is incomplete or fails its CRC. Only entries have an index and a term. */
export function readWalRecords(file: Uint8Array): readonly ReadRecord[] {
  const bytes = Buffer.from(file)
  const records: ReadRecord[] = []
  try {
    for (let offset = 0, crc = 0; offset < bytes.length;) {
      const [length, last] = [bytes.readUIntLE(offset, 6), bytes.readUInt8(offset + 7)]
      const end = offset + 8 + length + (last & 128 ? last & 7 : 0)
      if (length === 0 || bytes[offset + 6] !== 0 || end > bytes.length) break
      const { numbers, buffers } = readFields(bytes.subarray(offset + 8, offset + 8 + length))
      const [, type, stored = 0] = numbers
      const data = buffers[3] ?? Buffer.alloc(0)
      crc = type === CRC_RECORD ? stored : updateCrc32c(crc, data)
      if (crc !== stored) break
      const [, , term = 0, index = 0] = type === ENTRY_RECORD ? readFields(data).numbers : []
      records.push({ type: RECORD_TYPES[type ?? 0] ?? '', index, term, offset, bytes: end - offset })
      offset = end
    }
  } catch {
    // A damaged record ends the segment.
  }
  return records
}

function hasValidChecksum(meta: Buffer): boolean {
  let hash = 0xcbf29ce484222325n
  for (const byte of meta.subarray(0, 56)) hash = BigInt.asUintN(64, (hash ^ BigInt(byte)) * 0x100000001b3n)
  return hash === meta.readBigUInt64LE(56)
}

const [PAGE_BYTES, HEADER_BYTES, BRANCH_PAGE] = [4096, 16, 1]

/** A page that a db file's current meta page reaches. */
interface ReadPage {
  readonly bucket: string
  readonly isBranch: boolean
  readonly span: number
  /** The branch page that points to it, and its key there. Null for a bucket's root. */
  readonly parent: { readonly id: number; readonly main: number } | null
}

/**
 * Returns the rows of a db file's `key` bucket, the depth of its tree, the current meta page, and the pages in use by ID.
 * The root bucket is named ''. Throws if the file is unreadable.
 */
export function readKeyBucket(file: Uint8Array): {
  readonly rows: readonly ReadRow[]
  readonly depth: number
  readonly meta: { readonly page: number; readonly root: number; readonly highWater: number }
  readonly pages: ReadonlyMap<number, ReadPage>
} {
  const bytes = Buffer.from(file)
  const metas = [0, PAGE_BYTES].map((start) => bytes.subarray(start + HEADER_BYTES))
  const meta = metas.filter(hasValidChecksum).sort((a, b) => b.readUIntLE(48, 6) - a.readUIntLE(48, 6))[0]!
  const pages = new Map<number, ReadPage>()
  /** Lists the leaf elements under a page. A bucket whose root is page 0 has its only page in `inline`. */
  const walk = (
    id: number,
    inline: Buffer,
    depth: number,
    place: Pick<ReadPage, 'bucket' | 'parent'>,
  ): { key: Buffer; value: Buffer; page: number; depth: number }[] => {
    const page = id === 0 ? inline : bytes.subarray(id * PAGE_BYTES)
    const isBranch = page.readUInt16LE(8) === BRANCH_PAGE
    if (id > 0) pages.set(id, { ...place, isBranch, span: page.readUInt32LE(12) + 1 })
    return Array.from({ length: page.readUInt16LE(10) }, (_, i) =>
      page.subarray(HEADER_BYTES * (i + 1)),
    ).flatMap((element) => {
      if (isBranch) {
        const parent = { id, main: element.readUIntBE(element.readUInt32LE(0) + 2, 6) }
        return walk(element.readUIntLE(8, 6), inline, depth + 1, { ...place, parent })
      }
      const start = element.readUInt32LE(4)
      const middle = start + element.readUInt32LE(8)
      const value = element.subarray(middle, middle + element.readUInt32LE(12))
      return [{ key: element.subarray(start, middle), value, page: id, depth }]
    })
  }
  const root = meta.readUIntLE(16, 6)
  const elements = walk(root, bytes, 1, { bucket: '', parent: null }).flatMap(({ key, value }) => {
    const bucket = key.toString()
    const own = walk(value.readUIntLE(0, 6), value.subarray(HEADER_BYTES), 1, { bucket, parent: null })
    return bucket === 'key' ? own : []
  })
  const rows = elements.map(({ key, value, page }): ReadRow => {
    const { buffers } = readFields(value)
    const [main, sub] = [key.readUIntBE(2, 6), key.readUIntBE(11, 6)]
    return {
      main,
      sub,
      key: String(buffers[1]),
      value: key.length > 17 ? null : String(buffers[5] ?? ''),
      page,
    }
  })
  const current = { page: metas.indexOf(meta), root, highWater: meta.readUIntLE(40, 6) }
  return { rows, depth: elements[0]?.depth ?? 1, meta: current, pages }
}
