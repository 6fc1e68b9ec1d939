import { Disk } from '../../../etcd/disk/disk.ts'
import { readKept } from '../../../etcd/server/start/recover.ts'
import type { Cluster } from '../cluster.ts'
import { filesBelow, madeDirs, writeFiles } from '../data-files.ts'
import { diskFile } from '../disk-file-of.ts'
import type { SimMember } from '../member.ts'
import { tearNextWrite } from '../torn-write.ts'
import { LONGEST_MICROS, noMember, noSpan, notDown, type Faults } from './fault.ts'

/** What happens to disks. */
export const diskFaults = {
  /** From its next fsync on, each takes that long. */
  'slow-disk': {
    refuses(cluster, { member, micros }) {
      return noMember(cluster, member) ?? noSpan(micros, LONGEST_MICROS)
    },
    apply(cluster, input) {
      cluster.member(input.member).fsyncMicros = input.micros
    },
  },

  /** The power goes while this member writes: part of what is being written reaches the disk. */
  'torn-write': {
    refuses(cluster, { member }) {
      return (
        noMember(cluster, member) ??
        (cluster.member(member).status === 'down' ? { why: 'nothing-written', member } : null)
      )
    },
    apply(cluster, { member }) {
      tearNextWrite(cluster, cluster.member(member))
    },
  },

  /** From now on an fsync ends without having written anything, or does its work again. */
  'fsync-lies': {
    refuses(cluster, { member }) {
      return noMember(cluster, member)
    },
    apply(cluster, { member, lies }) {
      cluster.member(member).disk.lies = lies
      cluster.member(member).untrue = true
    },
  },

  /** No file can grow any more; what was set aside can still be written. Ends when it is switched off. */
  'disk-full': {
    refuses(cluster, { member }) {
      return noMember(cluster, member)
    },
    apply(cluster, { member, full }) {
      cluster.member(member).disk.full = full
    },
  },

  /** One byte of a file is no longer what was written. Nobody notices before it is read. */
  'flip-byte': {
    refuses(cluster, { member, file, offset }) {
      const missing = noMember(cluster, member)
      if (missing !== null) return missing
      const { disk } = cluster.member(member)
      const path = diskFile(disk, file)
      if (path === null) return { why: 'no-file', member, file }
      const bytes = disk.bytesOf(path)
      return offset < bytes ? null : { why: 'file-ends', file: path, bytes }
    },
    apply(cluster, { member, file, offset }) {
      const { disk } = cluster.member(member)
      const path = diskFile(disk, file)
      if (path !== null) for (let bit = 0; bit < 8; bit++) disk.flipBit(path, offset, bit)
      cluster.tampered = true
    },
  },

  /** One bit somewhere in a file turns over. */
  'bit-rot': {
    refuses(cluster, { member, file }) {
      const missing = noMember(cluster, member)
      if (missing !== null) return missing
      const { disk } = cluster.member(member)
      const path = diskFile(disk, file)
      return path === null || disk.bytesOf(path) === 0 ? { why: 'no-file', member, file } : null
    },
    apply(cluster, { member, file }) {
      const { disk } = cluster.member(member)
      const path = diskFile(disk, file)
      if (path === null) return
      const rng = cluster.chances.root.fork(`bit-rot/${cluster.steps}`)
      disk.flipBit(path, rng.below(disk.bytesOf(path)), rng.below(8))
      cluster.tampered = true
    },
  },

  /** The data dir of a member that is down is gone. */
  wipe: {
    refuses(cluster, { member }) {
      return noMember(cluster, member) ?? notDown(cluster, member)
    },
    apply(cluster, { member: name }) {
      const member = cluster.member(name)
      member.disk = new Disk()
      member.kept = readKept(member.disk)
      member.had = null
      member.untrue = true
    },
  },

  /** Keeps a copy of a member's data dir under a name, as `cp -a` makes it, of a running process too. */
  'copy-dir': {
    refuses(cluster, { member }) {
      return noMember(cluster, member)
    },
    apply(cluster, { member, as }) {
      const disk = cluster.member(member).disk.clone()
      for (const path of disk.paths()) disk.fsync(path)
      disk.fsyncDir()
      cluster.copies = new Map(cluster.copies).set(as, { member, disk })
    },
  },

  /** The data dir of a member that is down is replaced by an older copy of it, or by one that `snapshot restore` made. */
  'put-back': {
    refuses(cluster, { member, copy }) {
      const missing = noMember(cluster, member) ?? notDown(cluster, member)
      if (missing !== null) return missing
      const kept = cluster.copies.get(copy)
      if (kept === undefined) return madeDirs(cluster).has(copy) ? null : { why: 'no-copy', copy }
      return kept.member === member ? null : { why: 'foreign-copy', copy, member: kept.member }
    },
    apply(cluster, { member: name, copy }) {
      const kept = cluster.copies.get(copy)
      const member = cluster.member(name)
      if (kept === undefined) return putMadeDir(cluster, member, copy)
      member.disk = kept.disk.clone()
      member.kept = readKept(member.disk)
      member.had = null
      member.untrue = true
    },
  },
} satisfies Partial<Faults>

function putMadeDir(cluster: Cluster, member: SimMember, dir: string): void {
  const client = madeDirs(cluster).get(dir)
  if (client === undefined) return
  const made = [...filesBelow(cluster, client, dir)].map(([path, bytes]) => ({ path, bytes }))
  member.disk = new Disk()
  writeFiles(cluster, client, member.dataDir, made)
}
