import type { ByteSource } from '../../base/byte-source.ts'
import { ok, err, type Result } from '../../base/result.ts'
import {
  MAX_META_REGION_BYTES,
  readNewestBoltMeta,
  type ParsedBoltMeta,
  CORRUPT_TREE_MESSAGE,
  readBranchElement,
  CorruptTreeError,
  decodeBucketName,
  parseBucketRoot,
  readLeafRow,
  BoltPageReader,
  parseTreePage,
  type BoltRow,
  type BoltLeafRow,
  type BoltPage,
} from './bolt-page.ts'

/** Depth limit for traversal: more levels than any tree of 2^64 pages needs. */
const MAX_TREE_DEPTH = 64

/**
 * A bbolt file that is read page by page. Opening it walks the whole tree once, as bbolt does to find free
 * pages.
 */
export class StreamingBoltFile {
  readonly pageSize: number
  /** Transaction ID of the newest valid meta page. */
  readonly txid: number
  pages: { readonly highWater: number; readonly used: number; readonly free: number }
  /** Row count per bucket, in bucket name order. */
  readonly buckets = new Map<string, number>()
  /** Total bytes of the rows visited so far. Overlapping elements in a corrupt file push this past the file size. */
  private rowBytes = 0
  private readonly source: ByteSource
  private readonly meta: ParsedBoltMeta
  private readonly reader: BoltPageReader

  /**
   * Opens the file and calls `visit` for every row, bucket by bucket. Fails with bbolt's error if the file cannot be
   * opened or its tree is corrupt.
   */
  static open(
    source: ByteSource,
    visit: (bucket: string, row: BoltRow) => void = () => undefined,
  ): Result<StreamingBoltFile> {
    const meta = readNewestBoltMeta(source.read(0, Math.min(source.size, MAX_META_REGION_BYTES)))
    if (!meta.ok) return meta
    const file = new StreamingBoltFile(source, meta.value)
    try {
      file.walk(visit)
      return ok(file)
    } catch (error) {
      if (error instanceof CorruptTreeError) return err(`${CORRUPT_TREE_MESSAGE} (${error.message})`)
      throw error
    }
  }

  private constructor(source: ByteSource, meta: ParsedBoltMeta) {
    this.source = source
    this.meta = meta
    this.reader = new BoltPageReader(source, meta)
    this.pageSize = meta.pageSize
    this.txid = meta.txid
    this.pages = { highWater: meta.highWater, used: 0, free: 0 }
  }

  private walk(visit: (bucket: string, row: BoltRow) => void): void {
    this.visitSubtree(this.meta.root, 0, ({ key, value, isBucket }) => {
      if (!isBucket) return
      const { page, inline } = parseBucketRoot(value)
      const name = decodeBucketName(key)
      let count = 0
      const onRow = (row: BoltLeafRow): void => {
        count++
        visit(name, row)
      }
      if (page !== 0) this.visitSubtree(page, 0, onRow)
      else this.visitPage(parseTreePage(inline), 0, onRow)
      this.buckets.set(name, count)
    })
    this.reader.visitFreelist()
    const { highWater } = this.meta
    const used = this.reader.used.size
    this.pages = { highWater, used, free: highWater - used }
  }

  private visitSubtree(id: number, level: number, onRow: (row: BoltLeafRow) => void): void {
    this.visitPage(this.reader.readTreePage(id), level, onRow)
  }

  private visitPage(page: BoltPage, level: number, onRow: (row: BoltLeafRow) => void): void {
    if (page.isLeaf) {
      for (let element = 0; element < page.count; element++) {
        const row = readLeafRow(page, element)
        this.rowBytes += row.key.length + row.value.length
        if (this.rowBytes > 2 * this.source.size) throw new CorruptTreeError('elements lie on each other')
        onRow(row)
      }
      return
    }
    if (level >= MAX_TREE_DEPTH) throw new CorruptTreeError('the tree has too many levels')
    for (let i = 0; i < page.count; i++) {
      this.visitSubtree(readBranchElement(page, i).page, level + 1, onRow)
    }
  }
}
