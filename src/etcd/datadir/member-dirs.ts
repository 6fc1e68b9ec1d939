import { defined } from '../../base/assert.ts'
import { EMPTY_BYTES, isAllZeros } from '../../base/bytes.ts'
import type { FileSet, ByteSource } from '../../base/byte-source.ts'
import { hasBoltMagic, type DataDirFile } from './data-file.ts'
import { decodeWalFrameSize, isWalFrameTooLarge, WAL_LENGTH_FIELD_BYTES } from '../wal/frame.ts'

/** One member's files, by file name within its `wal/` and `snap/` directories. */
export interface MemberDir {
  /** The directory's name, prefixed with as much of its path as is needed to make it unique. */
  readonly name: string
  /** True if the files come from a data directory, even an incomplete one; false for standalone files. */
  readonly isDataDir: boolean
  readonly wal: ReadonlyMap<string, DataDirFile>
  readonly snap: ReadonlyMap<string, DataDirFile>
}

/** Exposes a member's files under the paths etcd expects, `member/wal/…` and `member/snap/…`. */
export function toFileSet({ wal, snap }: MemberDir): FileSet {
  const files = new Map(
    [...wal].map(([name, file]): readonly [string, DataDirFile] => [`member/wal/${name}`, file]),
  )
  for (const [name, file] of snap) files.set(`member/snap/${name}`, file)
  const paths = [...files.keys()].sort()
  return {
    paths: () => paths,
    source: (path) => defined(files.get(path), 'a file of this name is there').source,
  }
}

/**
 * Groups files by member. Accepts `<any>/<name>/member/{wal,snap}/<file>`, the same without `member` or without
 * `<name>`, or a standalone `.wal`, `.snap` or `db`. A backup may have any name, and counts as a member of that name.
 */
export function groupFilesByMember(files: readonly DataDirFile[]): MemberDir[] {
  const found = new Map<
    string,
    { isDataDir: boolean; wal: Map<string, DataDirFile>; snap: Map<string, DataDirFile> }
  >()
  for (const file of files) {
    const location = locateFile(file)
    if (location === null) continue
    const owner = location.owner.length === 0 ? 'member' : location.owner.join('/')
    const member = found.get(owner) ?? { isDataDir: false, wal: new Map(), snap: new Map() }
    found.set(owner, member)
    member.isDataDir ||= location.isDataDir
    member[location.folder].set(location.name, file)
  }
  const owners = [...found.keys()]
  return [...found]
    .map(([owner, parts]) => ({ name: shortestUniqueSuffix(owner, owners), ...parts }))
    .sort((a, b) => (a.name < b.name ? -1 : 1))
}

/** Returns the shortest suffix of a path that no other path ends with. */
function shortestUniqueSuffix(path: string, all: readonly string[]): string {
  const parts = path.split('/')
  for (let from = parts.length - 1; from > 0; from--) {
    const name = parts.slice(from).join('/')
    if (!all.some((other) => other !== path && `/${other}`.endsWith(`/${name}`))) return name
  }
  return path
}

interface FileLocation {
  readonly owner: readonly string[]
  readonly isDataDir: boolean
  readonly folder: 'wal' | 'snap'
  readonly name: string
}

/** Files that a desktop adds, with names like etcd's: macOS's `._NAME`, with the attributes of NAME, and Windows' thumbnails. */
const SYSTEM_FILE = /^\._|^thumbs\.db$/i

function locateFile({ path, source }: DataDirFile): FileLocation | null {
  const parts = path.split('/').filter((part) => part !== '' && part !== '.')
  const name = parts.pop()
  if (name === undefined || SYSTEM_FILE.test(name)) return null
  const folder = parts.pop()
  if (folder === 'wal' || folder === 'snap') {
    if (parts.at(-1) === 'member') parts.pop()
    return { owner: parts, isDataDir: true, folder, name }
  }
  const owner = folder === 'member' || folder === undefined ? parts : [...parts, folder]
  const isDataDir = false
  if (name.endsWith('.wal')) return { owner, isDataDir, folder: 'wal', name }
  if (name.endsWith('.snap')) return { owner, isDataDir, folder: 'snap', name }
  if (name === 'db') return { owner, isDataDir, folder: 'snap', name }
  const isBackup = name.endsWith('.db') || hasBoltMagic(source.read(0, Math.min(source.size, 20)))
  return isBackup ? { owner: [...owner, name], isDataDir, folder: 'snap', name: 'db' } : null
}

export interface FileToCopy {
  readonly path: string
  readonly size: number
  readonly read: () => Uint8Array
}

/**
 * Yields the files to copy to a simulated disk, without a WAL segment's padding. Skips files that etcd ignores, such as
 * `.broken` copies and temporary files.
 */
export function* listFilesToCopy({ wal, snap }: MemberDir): Iterable<FileToCopy> {
  for (const [name, { source }] of wal) {
    if (!FILE_NAME.test(name) || !name.endsWith('.wal')) continue
    const size = walSegmentUsedBytes(source)
    yield { path: `member/wal/${name}`, size, read: () => source.read(0, size) }
  }
  for (const [name, { source }] of snap) {
    if (!FILE_NAME.test(name) || !/^db$|\.snap(\.db)?$/.test(name)) continue
    const { size } = source
    yield { path: `member/snap/${name}`, size, read: () => (size === 0 ? EMPTY_BYTES : source.read(0, size)) }
  }
}

const FILE_NAME = /^[\w.-]{1,100}$/

const CHUNK_BYTES = 1024 * 1024

/**
 * Returns how many bytes of a WAL segment to keep so that reading it gives the same result: up to the last nonzero
 * byte, or the end of the frame that contains it. The rest is preallocated space.
 */
export function walSegmentUsedBytes(segment: ByteSource): number {
  return Math.max(endOfFrames(segment), endOfData(segment))
}

/** Returns the offset where the chain of frame length fields ends, without validating the frames' contents. */
function endOfFrames(segment: ByteSource): number {
  let at = 0
  for (;;) {
    const head = segment.read(at, at + WAL_LENGTH_FIELD_BYTES)
    if (head.length < WAL_LENGTH_FIELD_BYTES) return at
    const frame = decodeWalFrameSize(new DataView(head.buffer, head.byteOffset, WAL_LENGTH_FIELD_BYTES), 0)
    if (frame === null || isWalFrameTooLarge(frame)) return at
    const next = at + WAL_LENGTH_FIELD_BYTES + frame.recordBytes + frame.padBytes
    if (next > segment.size) return at
    at = next
  }
}

function endOfData(segment: ByteSource): number {
  for (let to = segment.zerosFrom ?? segment.size; to > 0; to -= CHUNK_BYTES) {
    const bytes = segment.read(Math.max(0, to - CHUNK_BYTES), to)
    if (isAllZeros(bytes)) continue
    return to - bytes.length + bytes.findLastIndex((byte) => byte !== 0) + 1
  }
  return 0
}
