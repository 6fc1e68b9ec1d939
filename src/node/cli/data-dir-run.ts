import { closeSync } from 'node:fs'

import { ok, err, type Result } from '../../base/result.ts'
import type { DataDirFile } from '../../etcd/datadir/data-file.ts'
import { type ParsedMemberDir, findMemberName } from '../../etcd/datadir/parsed-member.ts'
import { openDataDirs } from '../../etcd/datadir/open-data-dirs.ts'
import { configFromDataDirs } from '../../etcd/datadir/import-cluster.ts'
import type { ClusterConfig } from '../../model/recording/config.ts'
import { texts } from '../../i18n/en/open-files.ts'
import { readDataFiles } from './data-files.ts'

/**
 * Builds a cluster config from the data dirs, archives or snapshot at `paths`. If `alone` names a member, only that one starts,
 * with `--force-new-cluster`.
 */
export function loadConfigFromDataDirs(
  paths: readonly string[],
  alone: string | null,
): Result<ClusterConfig> {
  const open: number[] = []
  try {
    const files: DataDirFile[] = []
    for (const path of paths) {
      const read = readDataFiles(path, open)
      if (!read.ok) return err(`${path}: ${read.error}`)
      for (const file of read.value) files.push(file)
    }
    const opened = openDataDirs(files)
    if (!opened.ok) return err(texts[opened.error])
    const { members } = opened.value
    const lone = alone === null ? ok(null) : findMemberIndex(members, alone)
    if (!lone.ok) return lone
    const config = configFromDataDirs(members, lone.value)
    return config.ok ? config : err(texts[config.error])
  } finally {
    for (const file of open) closeSync(file)
  }
}

/** Returns the index of the member with this name or directory name. */
function findMemberIndex(members: readonly ParsedMemberDir[], name: string): Result<number> {
  const index = members.findIndex((member) => findMemberName(member) === name || member.dir.name === name)
  if (index >= 0) return ok(index)
  const names = members.map((member) => findMemberName(member) ?? member.dir.name)
  return err(`there is no data dir of "${name}": the members are ${names.join(', ')}`)
}
