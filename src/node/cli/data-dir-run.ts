import {
  closeSync,
  readdirSync,
  statSync,
  fstatSync,
  openSync,
  readSync,
  realpathSync,
  existsSync,
} from 'node:fs'
import { basename, dirname, join, resolve } from 'node:path'

import { ok, err, type Result } from '../../base/result.ts'
import { isMemberFolder, MAX_OPENED_FILES, type DataDirFile } from '../../etcd/datadir/data-file.ts'
import { type ParsedMemberDir, findMemberName } from '../../etcd/datadir/parsed-member.ts'
import { openDataDirs } from '../../etcd/datadir/open-data-dirs.ts'
import { configFromDataDirs } from '../../etcd/datadir/import-cluster.ts'
import type { ClusterConfig } from '../../model/recording/config.ts'
import { openFiles as texts } from '../../i18n/en/dialogs.ts'
import { extractIfArchive } from '../../etcd/datadir/archive.ts'
import type { ByteSource } from '../../base/byte-source.ts'
import { humanBytes } from '../../base/text.ts'
import type { CommandIo } from './args.ts'

/**
 * Builds a cluster config from the data dirs, archives or snapshot at `paths`. If `alone` names a member, only that one starts,
 * with `--force-new-cluster`.
 */
export function loadConfigFromDataDirs(
  paths: readonly string[],
  alone: string | null,
  progress?: CommandIo['progress'],
): Result<ClusterConfig> {
  const open: number[] = []
  try {
    const files: DataDirFile[] = []
    for (const path of paths) {
      const read = readDataFiles(path, open, progress)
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

/** Returns the paths of the files that `readDataFiles` has read. */
export function listDataFiles(path: string): readonly string[] {
  const found = listTree(path)
  return found.ok ? found.value : []
}

const MAX_DEPTH = 6

/**
 * Lists the files of a directory, archive or single file, adding the opened descriptors to `open`. Fails if the
 * path or the archive cannot be read.
 */
export function readDataFiles(
  path: string,
  open: number[],
  progress?: CommandIo['progress'],
): Result<readonly DataDirFile[]> {
  try {
    if (statSync(path).isDirectory()) {
      const found = listTree(path)
      if (!found.ok) return found
      return ok(
        found.value.map((file) => ({
          path: toAbsolutePosixPath(file),
          source: openFileByteSource(file, open, progress),
        })),
      )
    }
    const source = openFileByteSource(path, open, progress)
    const files = extractIfArchive(`${standaloneDir(path)}/${basename(path)}`, source)
    if (!files.ok) return err(texts[files.error])
    // Prefix the files of an archive with the archive's name.
    return files.value.length === 1 && files.value[0]?.source === source
      ? files
      : ok(files.value.map((file) => ({ ...file, path: `${dataDirName(path)}/${file.path}` })))
  } catch (error) {
    const code = error instanceof Error && 'code' in error ? String(error.code) : 'it failed'
    return err(`it cannot be read (${code})`)
  }
}

/** Returns the absolute path with forward slashes, so that two data dirs with the same name stay distinct. */
function toAbsolutePosixPath(path: string): string {
  return resolve(path).split(/[\\/]/).join('/')
}

/**
 * Returns the parent directory of a file without any `member/snap` or `member/wal` suffix, so that the file is
 * opened on its own even inside a data dir.
 */
function standaloneDir(path: string): string {
  return toAbsolutePosixPath(dirname(path)).replace(/(\/member)?\/(snap|wal)$/, '')
}

/** Returns the base name of a directory or archive, without the archive extension. */
function dataDirName(path: string): string {
  return basename(resolve(path)).replace(/\.(tar\.gz|tgz|tar|zip)$/, '')
}

/** Lists the files under a directory, and follows symbolic links as etcd does. A file with several paths is listed once. */
function listTree(root: string): Result<readonly string[]> {
  const byRealPath = new Map<string, string>()
  const pending = [{ path: root, ancestors: [] as readonly string[] }]
  // The iterator also visits the entries that are added on the way.
  for (const { path, ancestors } of pending) {
    if (pending.length > MAX_OPENED_FILES) return err(texts['too-many-files'])
    const isInMemberFolder = isMemberFolder(toAbsolutePosixPath(dirname(path)))
    if (!existsSync(path)) {
      if (isInMemberFolder || isMemberFolder(toAbsolutePosixPath(path)))
        return err(`${path} is a link to something that is missing or cannot be read`)
      continue
    }
    const [real, stats] = [realpathSync(path), statSync(path)]
    if (stats.isFile() && (isInMemberFolder || !byRealPath.has(real))) byRealPath.set(real, path)
    if (!stats.isDirectory() || ancestors.includes(real) || ancestors.length > MAX_DEPTH) continue
    for (const name of readdirSync(path))
      pending.push({ path: join(path, name), ancestors: [...ancestors, real] })
  }
  return ok([...byRealPath.values()])
}

/** Opens a file for reading in slices. Adds its descriptor to `open`, and the caller must close it. */
function openFileByteSource(path: string, open: number[], progress: CommandIo['progress']): ByteSource {
  const file = openSync(path, 'r')
  open.push(file)
  const { size } = fstatSync(file)
  const read = (from: number, to: number): Uint8Array => {
    progress?.(`Reading ${basename(path)}: ${humanBytes(from)} of ${humanBytes(size)}`)
    const bytes = new Uint8Array(Math.max(0, Math.min(to, size) - from))
    let done = 0
    while (done < bytes.length) {
      const got = readSync(file, bytes, done, bytes.length - done, from + done)
      if (got === 0) break
      done += got
    }
    return bytes
  }
  return { size, read }
}
