import { fromBinaryString } from '../../base/bytes.ts'
import { decodeRevisionBytes } from '../../etcd/backend/key-rows.ts'
import type { Disk } from '../../etcd/disk/disk.ts'
import { BackendImage } from '../../etcd/server/storage/backend-image.ts'
import { DB_PATH, SNAP_DIR } from '../../etcd/server/storage/backend.ts'
import { WAL_DIR } from '../../etcd/wal/segments.ts'
import { MAX_LISTED_FILES, type DataFilesView } from '../../model/frames/data-files.ts'
import type { DiskView } from '../../model/frames/world.ts'

/** Lists a disk's `wal/` and `snap/`. Like an export, it leaves out the empty preallocated segment. */
export function buildDataFilesView(disk: Disk): DataFilesView {
  const paths = disk.paths().filter((path) => path !== DB_PATH && !path.endsWith('.tmp'))
  const list = (dir: string): readonly [readonly string[], number] => {
    const own = paths.filter((path) => path.startsWith(dir))
    const names = own.slice(-MAX_LISTED_FILES).map((path) => path.slice(dir.length + 1))
    return [names, own.length - names.length]
  }
  const [[wal, olderWal], [snap, olderSnap]] = [list(WAL_DIR), list(SNAP_DIR)]
  return { wal, olderWal, snap, olderSnap }
}

const REVISIONS = new WeakMap<BackendImage, number>()

/** Describes a disk's db file as of its last finished commit, without parsing any bytes. */
export function describeDbFile(disk: Disk): DiskView['db'] {
  if (!disk.has(DB_PATH)) return null
  const image = disk.syncedContentOf(DB_PATH)
  if (!(image instanceof BackendImage)) return { revision: null }
  const { db } = image
  const revision =
    REVISIONS.get(image) ??
    Math.max(
      1,
      decodeRevisionBytes(fromBinaryString(db.lastKey('key') ?? ''))?.main ?? 0,
      // A compaction may have deleted the newest row.
      decodeRevisionBytes(db.lookup('meta', 'finishedCompactRev') ?? new Uint8Array(0))?.main ?? 0,
    )
  REVISIONS.set(image, revision)
  return { revision }
}
