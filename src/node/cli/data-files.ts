import { readdirSync, statSync } from 'node:fs'
import { basename, dirname, join, resolve } from 'node:path'

import { ok, err, type Result } from '../../base/result.ts'
import type { DataDirFile } from '../../etcd/datadir/data-file.ts'
import { extractIfArchive } from '../../etcd/datadir/archive.ts'
import { texts } from '../../i18n/en/open-files.ts'
import { openFileByteSource } from './file-source.ts'

const MAX_DEPTH = 6

/**
 * Lists the files of a directory, archive or single file, adding the opened descriptors to `open`. Fails if the
 * path or the archive cannot be read.
 */
export function readDataFiles(path: string, open: number[]): Result<readonly DataDirFile[]> {
  try {
    if (statSync(path).isDirectory()) return ok(readTree(path, toAbsolutePosixPath(path), 0, open))
    const source = openFileByteSource(path, open)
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

function readTree(dir: string, under: string, depth: number, open: number[]): DataDirFile[] {
  if (depth > MAX_DEPTH) return []
  return readdirSync(dir, { withFileTypes: true }).flatMap((entry) => {
    const path = `${under}/${entry.name}`
    if (entry.isDirectory()) return readTree(join(dir, entry.name), path, depth + 1, open)
    return entry.isFile() ? [{ path, source: openFileByteSource(join(dir, entry.name), open) }] : []
  })
}
