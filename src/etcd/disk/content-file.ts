import { EMPTY_BYTES } from '../../base/bytes.ts'
import { DiskFile } from './disk-file.ts'

/**
 * The contents of a database file as of one commit. The bytes are generated lazily and deterministically, because the
 * file is written far more often than it is read.
 */
export interface LazyDbFileContent {
  bytes(): Uint8Array
  readonly length: number
  /** Bytes that the commit wrote: the new pages, followed by the meta page. */
  readonly bytesWritten: number
  /** Returns the file `before` with only the first `bytes` bytes of the commit's writes applied. */
  tornImage(before: Uint8Array, bytes: number): Uint8Array
}

/**
 * An immutable, copy-on-write database file that changes only by whole commits. A crash before the fsync leaves the
 * last durable version, possibly with some of the new pages written.
 */
export class CopyOnWriteDbFile {
  readonly content: LazyDbFileContent
  readonly durable: LazyDbFileContent | null

  constructor(content: LazyDbFileContent, durable: LazyDbFileContent | null) {
    this.content = content
    this.durable = durable
  }

  get length(): number {
    return this.content.length
  }

  get size(): number {
    return this.length
  }

  get durableLength(): number {
    return this.durable === null ? 0 : this.durable.length
  }

  /** Bytes of the last commit that are not yet fsynced. A torn write leaves a prefix of them. */
  get unsyncedBytes(): number {
    return this.durable === this.content ? 0 : this.content.bytesWritten
  }

  read(): Uint8Array {
    return this.content.bytes()
  }

  replacedBy(content: LazyDbFileContent): CopyOnWriteDbFile {
    return new CopyOnWriteDbFile(content, this.durable)
  }

  synced(): CopyOnWriteDbFile {
    return this.durable === this.content ? this : new CopyOnWriteDbFile(this.content, this.content)
  }

  afterCrash(surviving: number): CopyOnWriteDbFile | DiskFile {
    const { durable } = this
    if (durable === this.content) return this
    if (durable !== null && surviving === 0) return new CopyOnWriteDbFile(durable, durable)
    return diskFileFromBytes(this.content.tornImage(durable?.bytes() ?? EMPTY_BYTES, surviving))
  }

  /**
   * Flips a bit in the current content and, if it has that offset, in the durable content too, so a crash does not undo
   * the corruption.
   */
  withFlippedBit(offset: number, bit: number): CopyOnWriteDbFile {
    const { content, durable } = this
    const flipped = new FlippedContent(content, offset, bit)
    if (durable === content) return new CopyOnWriteDbFile(flipped, flipped)
    const isInDurable = durable !== null && offset < durable.length
    return new CopyOnWriteDbFile(flipped, isInDurable ? new FlippedContent(durable, offset, bit) : durable)
  }

  /** Converts to a plain byte file, which supports appends and truncation. */
  toDiskFile(): DiskFile {
    return diskFileFromBytes(this.content.bytes(), this.durable === this.content ? Infinity : 0)
  }
}

class FlippedContent implements LazyDbFileContent {
  private readonly content: LazyDbFileContent
  private readonly offset: number
  private readonly bit: number

  constructor(content: LazyDbFileContent, offset: number, bit: number) {
    this.content = content
    this.offset = offset
    this.bit = bit
  }

  get length(): number {
    return this.content.length
  }

  get bytesWritten(): number {
    return this.content.bytesWritten
  }

  bytes(): Uint8Array {
    const bytes = this.content.bytes().slice()
    bytes[this.offset] = (bytes[this.offset] ?? 0) ^ (1 << this.bit)
    return bytes
  }

  tornImage(before: Uint8Array, bytes: number): Uint8Array {
    return this.content.tornImage(before, bytes)
  }
}

function diskFileFromBytes(bytes: Uint8Array, durable = Infinity): DiskFile {
  return DiskFile.EMPTY.append(bytes).synced(Math.min(durable, bytes.length))
}
