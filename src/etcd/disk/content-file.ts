import { NO_BYTES } from '../../base/bytes.ts'
import { DiskFile } from './disk-file.ts'

/**
 * A database file as one commit left it: its bytes are made when somebody reads them, always the same ones, since it is written
 * far oftener than read.
 */
export interface FileContent {
  bytes(): Uint8Array
  readonly length: number
  /** Bytes that the commit wrote: new pages, then the one that names them. */
  readonly bytesWritten: number
  /** The file `before` once the first `bytes` of them were written. */
  torn(before: Uint8Array, bytes: number): Uint8Array
}

/**
 * A file that only commits write, as a database's is: new pages where no living tree is, then the page that names them. Never
 * changes. Until the fsync a crash leaves what was durable before, or some of those pages in it.
 */
export class ContentFile {
  constructor(
    readonly content: FileContent,
    private readonly durable: FileContent | null,
  ) {}

  get length(): number {
    return this.content.length
  }

  get size(): number {
    return this.length
  }

  get durableLength(): number {
    return this.durable === null ? 0 : this.durable.length
  }

  /** What a torn write leaves some of. */
  get unsyncedBytes(): number {
    return this.durable === this.content ? 0 : this.content.bytesWritten
  }

  read(): Uint8Array {
    return this.content.bytes()
  }

  replacedBy(content: FileContent): ContentFile {
    return new ContentFile(content, this.durable)
  }

  madeDurable(): ContentFile {
    return this.durable === this.content ? this : new ContentFile(this.content, this.content)
  }

  afterCrash(surviving: number): ContentFile | DiskFile {
    const { durable } = this
    if (durable === this.content) return this
    if (durable !== null && surviving === 0) return new ContentFile(durable, durable)
    return asBytes(this.content.torn(durable?.bytes() ?? NO_BYTES, surviving))
  }

  /** On the platter, too, where that has the place: a crash brings nothing back to life. */
  withFlippedBit(offset: number, bit: number): ContentFile {
    const { content, durable } = this
    const flipped = new FlippedContent(content, offset, bit)
    if (durable === content) return new ContentFile(flipped, flipped)
    const isThere = durable !== null && offset < durable.length
    return new ContentFile(flipped, isThere ? new FlippedContent(durable, offset, bit) : durable)
  }

  /** The same file as plain bytes, that can be written anywhere. */
  plain(): DiskFile {
    return asBytes(this.content.bytes(), this.durable === this.content ? Infinity : 0)
  }
}

class FlippedContent implements FileContent {
  constructor(
    private readonly content: FileContent,
    private readonly offset: number,
    private readonly bit: number,
  ) {}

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

  torn(before: Uint8Array, bytes: number): Uint8Array {
    return this.content.torn(before, bytes)
  }
}

function asBytes(bytes: Uint8Array, durable = Infinity): DiskFile {
  return DiskFile.EMPTY.append(bytes).madeDurable(Math.min(durable, bytes.length))
}
