/** Folders for what is built from a checkout. Each is named by a hash of its sources, so none is ever stale. */
import { createHash } from 'node:crypto'
import {
  accessSync,
  constants,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  renameSync,
  rmSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs'
import { tmpdir } from 'node:os'
import { basename, dirname, join } from 'node:path'

import { listFilesRecursively } from './list-files.mjs'

const MAX_AGE_MS = 60 * 60 * 1000

/** Returns the folder for one kind of result. Several checkouts may share one `node_modules`. */
export function getCacheFolder(root, name) {
  return join(root, 'node_modules/.cache/etcdscope', hash(join(root, name)))
}

/**
 * Returns the paths of the files in these folders, relative to `root`.
 * @param {string} root
 * @param {string[]} folders
 */
export function listFiles(root, folders) {
  return folders.flatMap((folder) =>
    listFilesRecursively(join(root, folder)).map((path) => `${folder}/${path}`),
  )
}

/** Returns a hash that changes when one of these files is added, removed or written, or a package is updated. */
export function hashFiles(root, files) {
  const paths = [...files, 'package-lock.json', 'node_modules/.package-lock.json']
  const stamp = (path) => `${path} ${statSync(`${root}/${path}`, { throwIfNoEntry: false })?.ctimeMs}`
  return hash(paths.map(stamp).join('\n'))
}

/**
 * Creates a folder of the cache, and returns it. In a read-only checkout, returns a private folder instead, which lasts
 * until this process exits. Code in either can import the checkout's packages.
 * @param {string} root
 * @param {string} folder
 */
export function createWritableFolder(root, folder) {
  try {
    mkdirSync(folder, { recursive: true })
    accessSync(folder, constants.W_OK)
    return folder
  } catch {
    const temporary = mkdtempSync(join(tmpdir(), 'etcdscope-'))
    process.once('exit', () => rmSync(temporary, { recursive: true, force: true }))
    symlinkSync(join(root, 'node_modules'), join(temporary, 'node_modules'), 'junction')
    mkdirSync(join(temporary, 'cache/build'), { recursive: true })
    return join(temporary, 'cache/build')
  }
}

/** Creates a folder if it is missing, and deletes the others in its parent that no running command is likely to need. */
export function replaceSiblings(folder) {
  mkdirSync(folder, { recursive: true })
  for (const name of readdirSync(dirname(folder))) {
    const other = join(dirname(folder), name)
    const age = Date.now() - (statSync(other, { throwIfNoEntry: false })?.mtimeMs ?? 0)
    if (name !== basename(folder) && age > MAX_AGE_MS) rmSync(other, { recursive: true, force: true })
  }
}

/** Writes a file that another thread or process may read at any moment. */
export function writeWholeFile(path, contents) {
  const partial = `${path}.${crypto.randomUUID()}`
  writeFileSync(partial, contents)
  renameSync(partial, path)
}

export function hash(text) {
  return createHash('sha256').update(text).digest('hex').slice(0, 16)
}
