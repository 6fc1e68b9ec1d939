import type { DataDirFileBytes, ImportedDataDirs } from '../../model/recording/data-dirs.ts'
import type { Name } from '../../model/name.ts'
import { Disk } from '../../etcd/disk/disk.ts'

/** Returns a disk on which the given files are already durable. Simulations of the same recording share its blocks. */
export function diskFromFiles(files: readonly DataDirFileBytes[]): Disk {
  let disk = DISKS.get(files)
  if (disk === undefined) {
    disk = new Disk()
    for (const { path, bytes } of files) {
      disk.create(path)
      disk.append(path, bytes)
      disk.fsync(path)
    }
    DISKS.set(files, disk)
  }
  return disk.clone()
}

const DISKS = new WeakMap<readonly DataDirFileBytes[], Disk>()

/**
 * Returns true if a member starts when the run begins. With imported data dirs, only members that have one start, or
 * only the `alone` member.
 */
export function shouldAutoStartMember(dirs: ImportedDataDirs | null, name: Name): boolean {
  if (dirs === null) return true
  const files = dirs.members.find((member) => member.name === name)?.files ?? []
  return files.length > 0 && (dirs.forceNewClusterMember === '' || dirs.forceNewClusterMember === name)
}
