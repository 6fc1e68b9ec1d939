import { readdirSync } from 'node:fs'
import { join, relative, sep } from 'node:path'

/**
 * Returns the paths of all files below a folder, relative to it and with forward slashes.
 * @param {string} folder
 */
export function listFilesRecursively(folder) {
  return readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map((entry) => relative(folder, join(entry.parentPath, entry.name)).split(sep).join('/'))
}
