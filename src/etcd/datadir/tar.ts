import type { ByteSource } from '../../base/byte-source.ts'
import { concatBytes, textOf } from '../../base/bytes.ts'
import { type DataFile, FileGatherer } from './data-file.ts'
import { BLOCK, readHeader, readMoreExtents, readPax, SPARSE_MAP, type TarType } from './tar-header.ts'
import { type Extent, pairs, spreadByOwnMap, spreadOut } from './tar-sparse.ts'

const FILES_MOST = 10_000
/** Long names and pax records are text; more than this is none. */
const TEXT_MOST = 1024 * 1024

interface Current {
  readonly path: string
  readonly type: TarType
  readonly into: FileGatherer
  readonly size: number
  /** GNU's own form of a file with holes. */
  readonly holes: { readonly extents: readonly Extent[]; readonly size: number } | null
}

/** Reads a tar archive that comes in pieces, holes of `tar -S` and long names included. Links and devices are passed over. */
export class TarReader {
  readonly files: DataFile[] = []
  /** Why reading stopped; null while all is well. */
  problem: string | null = null
  private block = new Uint8Array(BLOCK)
  private blockBytes = 0
  private current: Current | null = null
  /** The next block goes on with the list of extents. */
  private hasMoreExtents = false
  private content = 0
  private padding = 0
  private ended = false
  private longName: string | null = null
  private pax: ReadonlyMap<string, string> = new Map()

  /** False when nothing more is wanted. */
  feed(piece: Uint8Array): boolean {
    let at = 0
    while (at < piece.length && !this.ended && this.problem === null) {
      if (this.hasMoreExtents || this.current === null) at += this.takeBlock(piece.subarray(at))
      else if (this.content > 0) at += this.takeContent(piece.subarray(at))
      else {
        const skipped = Math.min(this.padding, piece.length - at)
        this.padding -= skipped
        at += skipped
        if (this.padding === 0) this.current = null
      }
    }
    return !this.ended && this.problem === null
  }

  finish(): void {
    if (this.problem === null && !this.ended && (this.content > 0 || this.blockBytes > 0)) {
      this.problem = 'the archive ends inside a file'
    }
  }

  private takeContent(piece: Uint8Array): number {
    const part = piece.subarray(0, Math.min(this.content, piece.length))
    if (this.current?.type !== 'other') this.current?.into.add(part)
    this.content -= part.length
    if (this.content === 0) this.endFile()
    return part.length
  }

  private takeBlock(piece: Uint8Array): number {
    const part = piece.subarray(0, Math.min(BLOCK - this.blockBytes, piece.length))
    this.block.set(part, this.blockBytes)
    this.blockBytes += part.length
    if (this.blockBytes < BLOCK) return part.length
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
    const header = readHeader(this.block)
    if (header === null) {
      this.problem = 'not a tar archive'
      return
    }
    const { type, holes } = header
    const isText = type === 'long-name' || type === 'pax'
    const told = isText ? undefined : this.pax.get('size')
    const size = told === undefined ? header.size : Number(told)
    if (!Number.isSafeInteger(size) || (isText && size > TEXT_MOST)) this.problem = 'not a tar archive'
    if (type === 'file' && this.files.length >= FILES_MOST) this.problem = 'the archive holds too many files'
    const path = this.pax.get('GNU.sparse.name') ?? this.pax.get('path') ?? this.longName ?? header.path
    this.current = { path, type, into: new FileGatherer(), size, holes }
    this.hasMoreExtents = holes?.more === true
    this.content = size
    this.padding = (BLOCK - (size % BLOCK)) % BLOCK
  }

  private addExtents(): void {
    const { extents, more } = readMoreExtents(this.block)
    this.hasMoreExtents = more
    const { current } = this
    if (current?.holes == null) return
    const holes = { ...current.holes, extents: [...current.holes.extents, ...extents] }
    this.current = { ...current, holes }
  }

  private endFile(): void {
    const { current } = this
    if (current === null) return
    const packed = current.into.finish(current.path)
    const { source } = packed
    if (current.type === 'long-name')
      this.longName = textOf(source.read(0, source.size)).replace(/\0.*$/s, '')
    else if (current.type === 'pax') this.pax = readPax(concatBytes([source.read(0, source.size)]))
    else {
      const whole = current.type === 'file' ? this.whole(source, current) : source
      if (whole === null) this.problem = `${current.path} has holes that cannot be read: pack it without -S`
      else if (current.type === 'file') this.files.push({ path: current.path, source: whole })
      this.longName = null
      this.pax = new Map()
    }
    if (this.padding === 0) this.current = null
  }

  /** With its holes; null when they make no sense. */
  private whole(packed: ByteSource, { holes }: Current): ByteSource | null {
    if (holes !== null) return spreadOut(packed, holes)
    const size = Number(this.pax.get('GNU.sparse.realsize') ?? this.pax.get('GNU.sparse.size') ?? Number.NaN)
    if (!Number.isSafeInteger(size)) return packed
    if (this.pax.get('GNU.sparse.major') === '1') return spreadByOwnMap(packed, size)
    const extents = pairs((this.pax.get(SPARSE_MAP) ?? '').split(','))
    return extents === null ? null : spreadOut(packed, { extents, size })
  }
}
