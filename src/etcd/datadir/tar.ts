import type { ByteSource } from '../../base/byte-source.ts'
import { concatBytes, decodeUtf8 } from '../../base/bytes.ts'
import { type DataDirFile, isMemberFolder, MAX_OPENED_FILES, SparseFileBuilder } from './data-file.ts'
import {
  TAR_BLOCK_BYTES,
  parseTarHeader,
  parseTarSparseExtension,
  parsePaxRecords,
  PAX_SPARSE_MAP_KEY,
  type TarEntryType,
  type SparseExtent,
  parseSparseExtents,
  expandPaxSparseFile,
  expandSparseFile,
} from './tar-header.ts'

/** The most extents of one sparse file. Each is at least a 4 KiB block, so that is 400 MB of data. */
const MAX_EXTENTS = 100_000
/** Size limit for a long name or pax header. Anything larger means the input is not a tar archive. */
const MAX_HEADER_TEXT_BYTES = 1024 * 1024

interface CurrentEntry {
  readonly path: string
  readonly type: TarEntryType
  readonly builder: SparseFileBuilder
  readonly size: number
  /** The sparse map from a GNU-format header, or null if there is none. */
  readonly holes: { readonly extents: SparseExtent[]; readonly size: number } | null
}

/**
 * A streaming tar reader that supports sparse files (`tar -S`) and long names. It skips links and devices, except that a
 * link in place of a member's folder is listed as a file, as in a zip.
 */
export class TarReader {
  readonly files: DataDirFile[] = []
  /** The error that stopped reading, or null. */
  problem: 'bad-archive' | 'too-many-files' | null = null
  /** Whether the end-of-archive marker has been read. */
  ended = false
  private block = new Uint8Array(TAR_BLOCK_BYTES)
  private blockBytes = 0
  private current: CurrentEntry | null = null
  /** True if the next block continues the list of sparse extents. */
  private hasMoreExtents = false
  private content = 0
  private padding = 0
  private longName: string | null = null
  private pax: ReadonlyMap<string, string> = new Map()

  /** Consumes a chunk of the archive. Returns false at the end of the archive or after an error. */
  feed(chunk: Uint8Array): boolean {
    let at = 0
    while (at < chunk.length && !this.ended && this.problem === null) {
      if (this.hasMoreExtents || this.current === null) at += this.consumeBlock(chunk.subarray(at))
      else if (this.content > 0) at += this.consumeContent(chunk.subarray(at))
      else {
        const skipped = Math.min(this.padding, chunk.length - at)
        this.padding -= skipped
        at += skipped
        if (this.padding === 0) this.current = null
      }
    }
    return !this.ended && this.problem === null
  }

  finish(): void {
    if (this.problem === null && !this.ended && (this.content > 0 || this.blockBytes > 0)) {
      this.problem = 'bad-archive'
    }
  }

  private consumeContent(chunk: Uint8Array): number {
    const part = chunk.subarray(0, Math.min(this.content, chunk.length))
    if (this.current?.type !== 'other') this.current?.builder.add(part)
    this.content -= part.length
    if (this.content === 0) this.endFile()
    return part.length
  }

  private consumeBlock(chunk: Uint8Array): number {
    const part = chunk.subarray(0, Math.min(TAR_BLOCK_BYTES - this.blockBytes, chunk.length))
    this.block.set(part, this.blockBytes)
    this.blockBytes += part.length
    if (this.blockBytes < TAR_BLOCK_BYTES) return part.length
    this.blockBytes = 0
    if (this.hasMoreExtents) this.addExtents()
    else this.beginFile()
    if (!this.hasMoreExtents && this.current !== null && this.content === 0) this.endFile()
    return part.length
  }

  private beginFile(): void {
    if (this.block.every((byte) => byte === 0)) {
      this.ended = true
      return
    }
    const header = parseTarHeader(this.block)
    if (header === null) {
      this.problem = 'bad-archive'
      return
    }
    const { type, holes } = header
    const isText = type === 'long-name' || type === 'pax'
    const paxSize = isText ? undefined : this.pax.get('size')
    const size = paxSize === undefined ? header.size : Number(paxSize)
    if (!Number.isSafeInteger(size) || (isText && size > MAX_HEADER_TEXT_BYTES)) this.problem = 'bad-archive'
    if (!isText && this.files.length >= MAX_OPENED_FILES) this.problem = 'too-many-files'
    const path = this.pax.get('GNU.sparse.name') ?? this.pax.get('path') ?? this.longName ?? header.path
    this.current = { path, type, builder: new SparseFileBuilder(), size, holes }
    this.hasMoreExtents = holes?.more === true
    this.content = size
    this.padding = (TAR_BLOCK_BYTES - (size % TAR_BLOCK_BYTES)) % TAR_BLOCK_BYTES
  }

  private addExtents(): void {
    const { extents, more } = parseTarSparseExtension(this.block)
    this.hasMoreExtents = more
    const count = this.current?.holes?.extents.push(...extents) ?? 0
    if (count > MAX_EXTENTS) this.problem = 'bad-archive'
  }

  private endFile(): void {
    const { current } = this
    if (current === null) return
    const packed = current.builder.finish(current.path)
    const { source } = packed
    if (current.type === 'long-name')
      this.longName = decodeUtf8(source.read(0, source.size)).replace(/\0.*/s, '')
    else if (current.type === 'pax') this.pax = parsePaxRecords(concatBytes([source.read(0, source.size)]))
    else {
      const expanded = current.type === 'file' ? this.expanded(source, current) : source
      if (expanded === null) this.problem = 'bad-archive'
      else if (current.type === 'file' || (current.type === 'symlink' && isMemberFolder(current.path)))
        this.files.push({ path: current.path, source: expanded })
      this.longName = null
      this.pax = new Map()
    }
    if (this.padding === 0) this.current = null
  }

  /** Expands the file if it is sparse. Returns null if its sparse map is invalid. */
  private expanded(packed: ByteSource, { holes }: CurrentEntry): ByteSource | null {
    if (holes !== null) return expandSparseFile(packed, holes)
    const size = Number(this.pax.get('GNU.sparse.realsize') ?? this.pax.get('GNU.sparse.size') ?? Number.NaN)
    if (!Number.isSafeInteger(size)) return packed
    if (this.pax.get('GNU.sparse.major') === '1') return expandPaxSparseFile(packed, size)
    const extents = parseSparseExtents((this.pax.get(PAX_SPARSE_MAP_KEY) ?? '').split(','))
    return extents === null ? null : expandSparseFile(packed, { extents, size })
  }
}
