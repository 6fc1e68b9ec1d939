import { Disk } from '../../../etcd/disk/disk.ts'
import { readPersistedRaftState } from '../../../etcd/server/start/recover.ts'
import { resolveServerConfig } from '../../../model/recording/server-settings.ts'
import type { SimClusterState } from '../cluster-state.ts'
import { listFilesUnder, clientDataDirs, writeDirFiles } from '../data-files.ts'
import type { SimMember } from '../member.ts'
import { armTornWrite } from '../torn-write.ts'
import {
  MAX_INJECTED_DELAY_MICROS,
  validateMemberExists,
  validateDuration,
  validateMemberDown,
  type SimInputHandlers,
} from './input-handler.ts'
import { DB_PATH } from '../../../etcd/server/storage/backend.ts'
import { isSnapFile } from '../../../etcd/server/storage/snap-dir.ts'
import { listWalSegments } from '../../../etcd/wal/segments.ts'

/** Handlers for inputs that inject disk faults. */
export const diskFaultHandlers = {
  /** Sets the member's fsync duration, starting with its next fsync. */
  'slow-disk': {
    validate(cluster, { member, micros }) {
      return validateMemberExists(cluster, member) ?? validateDuration(micros, MAX_INJECTED_DELAY_MICROS)
    },
    apply(cluster, input) {
      cluster.member(input.member).fsyncMicros = input.micros
    },
  },

  /** Cuts the power during the member's next write, so that only part of it reaches the disk. */
  'torn-write': {
    validate(cluster, { member }) {
      return (
        validateMemberExists(cluster, member) ??
        (cluster.member(member).status === 'down' ? { why: 'nothing-written', member } : null)
      )
    },
    apply(cluster, { member }) {
      armTornWrite(cluster, cluster.member(member))
    },
  },

  /** Makes fsync return without persisting anything, or restores normal behavior. */
  'fsync-lies': {
    validate(cluster, { member }) {
      return validateMemberExists(cluster, member)
    },
    apply(cluster, { member, lies }) {
      cluster.member(member).disk.ignoresFsync = lies
      cluster.member(member).diskTampered = true
    },
  },

  /** While enabled, no file can grow. Preallocated space can still be written. */
  'disk-full': {
    validate(cluster, { member }) {
      return validateMemberExists(cluster, member)
    },
    apply(cluster, { member, full }) {
      cluster.member(member).disk.full = full
    },
  },

  /** Changes the cluster's config and that of every process. A member's own flags still override it. */
  limit: {
    validate: (_, { setting, value }) => (value > 0 || setting === 'maxWals' ? null : { why: 'bad-limit' }),
    apply(cluster, { setting, value }) {
      cluster.config = { ...cluster.config, [setting]: value }
      for (const { server, flags } of cluster.members)
        server?.setLimits(resolveServerConfig(cluster.config, flags))
    },
  },

  /** Inverts one byte of a file. The corruption goes unnoticed until the file is read. */
  'flip-byte': {
    validate(cluster, { member, file, offset }) {
      const missing = validateMemberExists(cluster, member)
      if (missing !== null) return missing
      const { disk } = cluster.member(member)
      const path = resolveDiskFilePath(disk, file)
      if (path === null) return { why: 'no-file', member, file }
      const bytes = disk.fileLength(path)
      return offset < bytes ? null : { why: 'file-ends', file: path, bytes }
    },
    apply(cluster, { member, file, offset }) {
      const { disk } = cluster.member(member)
      const path = resolveDiskFilePath(disk, file)
      if (path !== null) for (let bit = 0; bit < 8; bit++) disk.flipBit(path, offset, bit)
      cluster.tampered = true
    },
  },

  /** Flips one random bit in a file. */
  'bit-rot': {
    validate(cluster, { member, file }) {
      const missing = validateMemberExists(cluster, member)
      if (missing !== null) return missing
      const { disk } = cluster.member(member)
      const path = resolveDiskFilePath(disk, file)
      return path === null || disk.fileLength(path) === 0 ? { why: 'no-file', member, file } : null
    },
    apply(cluster, { member, file }) {
      const { disk } = cluster.member(member)
      const path = resolveDiskFilePath(disk, file)
      if (path === null) return
      const rng = cluster.rngs.root.fork(`bit-rot/${cluster.steps}`)
      disk.flipBit(path, rng.below(disk.fileLength(path)), rng.below(8))
      cluster.tampered = true
    },
  },

  /** Deletes the data dir of a stopped member. */
  wipe: {
    validate(cluster, { member }) {
      return validateMemberExists(cluster, member) ?? validateMemberDown(cluster, member)
    },
    apply(cluster, { member: name }) {
      const member = cluster.member(name)
      member.disk = new Disk()
      member.diskState = readPersistedRaftState(member.disk)
      member.lastKvStore = null
      member.lastKnownCommit = 0
      member.diskTampered = true
    },
  },

  /** Saves a named copy of a member's data dir, like `cp -a`. Also works while the member is running. */
  'copy-dir': {
    validate(cluster, { member }) {
      return validateMemberExists(cluster, member)
    },
    apply(cluster, { member, as }) {
      const disk = cluster.member(member).disk.clone()
      for (const path of disk.paths()) disk.fsync(path)
      disk.fsyncDir()
      cluster.copies = new Map(cluster.copies).set(as, { member, disk })
    },
  },

  /** Replaces a stopped member's data dir with an earlier copy or with the output of `snapshot restore`. */
  'restore-dir': {
    validate(cluster, { member, copy }) {
      const missing = validateMemberExists(cluster, member) ?? validateMemberDown(cluster, member)
      if (missing !== null) return missing
      const kept = cluster.copies.get(copy)
      if (kept === undefined) return clientDataDirs(cluster).has(copy) ? null : { why: 'no-copy', copy }
      return kept.member === member ? null : { why: 'foreign-copy', copy, member: kept.member }
    },
    apply(cluster, { member: name, copy }) {
      const kept = cluster.copies.get(copy)
      const member = cluster.member(name)
      if (kept === undefined) return installClientDataDir(cluster, member, copy)
      member.disk = kept.disk.clone()
      member.diskState = readPersistedRaftState(member.disk)
      member.lastKvStore = null
      member.lastKnownCommit = 0
      member.diskTampered = true
    },
  },
} satisfies Partial<SimInputHandlers>

function installClientDataDir(cluster: SimClusterState, member: SimMember, dir: string): void {
  const client = clientDataDirs(cluster).get(dir)
  if (client === undefined) return
  const made = [...listFilesUnder(cluster, client, dir)].map(([path, bytes]) => ({ path, bytes }))
  member.disk = new Disk()
  writeDirFiles(cluster, client, member.dataDir, made)
}

/**
 * Resolves a fault's file argument to a path: `wal` and `snap` mean the newest such file, `db` the backend, and
 * anything else is a path. Returns null if it does not exist.
 */
function resolveDiskFilePath(disk: Disk, file: string): string | null {
  switch (file) {
    case 'wal':
      return listWalSegments(disk).at(-1)?.path ?? null
    case 'snap':
      return disk.paths().findLast(isSnapFile) ?? null
    case 'db':
      return disk.has(DB_PATH) ? DB_PATH : null
    default:
      return disk.has(file) ? file : null
  }
}
