/** Checks where a command will write, before it writes anything. Each check returns the problem as a sentence, or null. */
import { accessSync, constants, existsSync, lstatSync, realpathSync, statSync } from 'node:fs'
import { basename, dirname, join } from 'node:path'

/**
 * Checks that a file can be written or replaced, and is none of `inputs`. Files are compared by identity, so a link or
 * another spelling of an input's path is refused too.
 */
export function checkOutputFile(path: string, inputs: readonly string[]): string | null {
  try {
    const stats = statSync(path, { bigint: true, throwIfNoEntry: false })
    if (stats?.isDirectory() === true) return `${path} is a folder: name a file`
    const isSame = (input: string): boolean => {
      const other = existsSync(input) ? statSync(input, { bigint: true }) : null
      return stats?.isFile() === true && other?.dev === stats.dev && other.ino === stats.ino
    }
    const input = inputs.find(isSame)
    if (input !== undefined)
      return `nothing was written, because ${path} would replace the input ${input}: name another file`
    accessSync(stats === undefined ? dirname(path) : path, constants.W_OK)
    return null
  } catch (error) {
    return describeWriteError(path, error)
  }
}

/** Checks that files can be created in each of these folders, which may not exist yet, and that no two are the same one. */
export function checkOutputFolders(folders: readonly string[]): string | null {
  const byRealPath = new Map<string, string>()
  for (const folder of folders)
    try {
      const realPath = resolveWritableFolder(folder)
      const twin = byRealPath.get(realPath)
      if (twin !== undefined) return `nothing was written, because ${twin} and ${folder} are the same folder`
      byRealPath.set(realPath, folder)
    } catch (error) {
      return describeWriteError(folder, error)
    }
  return null
}

/** Returns whether anything has this path, even a broken symbolic link. Throws if a parent is not a readable folder. */
export function isPathTaken(path: string): boolean {
  return lstatSync(path, { throwIfNoEntry: false }) !== undefined
}

export function describeWriteError(path: string, error: unknown): string {
  const code = error instanceof Error && 'code' in error ? String(error.code) : 'it failed'
  return `${path} cannot be written (${code})`
}

/** Returns the real path that a folder has or will have. Throws unless its nearest existing part is a writable folder. */
function resolveWritableFolder(folder: string): string {
  if (!isPathTaken(folder) && dirname(folder) !== folder)
    return join(resolveWritableFolder(dirname(folder)), basename(folder))
  // With the dot, this fails for a file.
  accessSync(`${folder}/.`, constants.W_OK)
  return realpathSync(folder)
}
