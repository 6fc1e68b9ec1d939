/** Writes into a folder of someone else's site. A manifest lists the files that are ours, and no other is ever touched. */
import {
  existsSync,
  lstatSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  rmdirSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs'
import { dirname, join } from 'node:path'

import { checkOutputFile, checkOutputFolders } from '../cli/destinations.ts'
import { UsageError } from './usage-error.ts'

export const MANIFEST_PATH = 'etcdscope-files.json'

/** File contents by path. A path is relative to the folder, and has forward slashes. */
export type Files = ReadonlyMap<string, string | Uint8Array>

/** The paths that a manifest may list. Even in an edited manifest, they cannot leave the folder. */
const OWN_PATH =
  /^((embed|workers)\.html?|etcd-scope\.(js|css)|licences\.txt|(assets|stills|stories)(\/[\w-]+)*\/[\w-]+(\.[\w-]+)+)$/

/**
 * Replaces the files of an earlier run with `files`, and removes the rest of them. An unchanged file is
 * not written, because a site's live reload may watch it. Throws `UsageError`, before it changes anything, if another file
 * or a symbolic link is in the way, a file cannot be written, or it is one of `inputs`.
 */
export function replaceOwnFiles(folder: string, files: Files, inputs: readonly string[] = []): void {
  const owned = readManifest(folder)
  for (const path of files.keys()) {
    const obstacle = findObstacle(folder, path, owned.includes(path))
    if (obstacle !== null) throw refusal(join(folder, obstacle))
  }
  const stale = owned.filter((path) => !files.has(path) && findObstacle(folder, path, true) === null)
  const changed = [...files].filter(([path, content]) => !hasContent(join(folder, path), content))
  const written = changed.map(([path]) => join(folder, path))
  const [problem] = [
    ...[...written, ...stale.map((path) => join(folder, path))].map((file) =>
      checkOutputFolders([dirname(file)]),
    ),
    ...written.filter((file) => existsSync(file)).map((file) => checkOutputFile(file, inputs)),
  ].filter((one) => one !== null)
  if (problem !== undefined) throw new UsageError(problem)

  // If this run is interrupted, the next one must know the files of both.
  writeManifest(folder, [...stale, ...files.keys()])
  for (const [path, content] of changed) writeIfChanged(join(folder, path), content)
  for (const path of stale) removeFile(folder, path)
  writeManifest(folder, [...files.keys()])
}

/** Returns the paths that an earlier run wrote. Throws `UsageError` if the folder is a file, or the manifest is not ours. */
export function readManifest(folder: string): readonly string[] {
  let nearest = folder
  while (!existsSync(nearest)) nearest = dirname(nearest)
  if (!statSync(nearest).isDirectory()) throw new UsageError(`${nearest} is not a folder.`)
  const file = join(folder, MANIFEST_PATH)
  const stats = lstatSync(file, { throwIfNoEntry: false })
  if (stats === undefined) return []
  const paths = stats.isFile() ? parseManifest(readFileSync(file, 'utf8')) : null
  if (paths === null) throw refusal(file)
  return paths.filter((path): path is string => typeof path === 'string' && OWN_PATH.test(path))
}

/** Returns the content of a file that an earlier run wrote, or null if there is none. */
export function readOwnFile(folder: string, path: string): Buffer | null {
  const isOwn = readManifest(folder).includes(path) && findObstacle(folder, path, true) === null
  return isOwn && existsSync(join(folder, path)) ? readFileSync(join(folder, path)) : null
}

function parseManifest(text: string): readonly unknown[] | null {
  try {
    const { files } = JSON.parse(text) as { files?: unknown }
    return Array.isArray(files) ? files : null
  } catch {
    return null
  }
}

function writeManifest(folder: string, paths: readonly string[]): void {
  const manifest = {
    about: 'The files that etcdscope embed wrote, and will replace.',
    files: paths.toSorted(),
  }
  writeIfChanged(join(folder, MANIFEST_PATH), `${JSON.stringify(manifest, null, 2)}\n`)
}

function hasContent(file: string, content: string | Uint8Array): boolean {
  return existsSync(file) && readFileSync(file).equals(Buffer.from(content))
}

function writeIfChanged(file: string, content: string | Uint8Array): void {
  if (hasContent(file, content)) return
  mkdirSync(dirname(file), { recursive: true })
  writeFileSync(file, content)
}

/** Returns the part of `path` that is in the way: a parent that is not a real folder, or a file that is not ours. */
function findObstacle(folder: string, path: string, isOwned: boolean): string | null {
  const parts = path.split('/')
  for (const i of parts.keys()) {
    const part = parts.slice(0, i + 1).join('/')
    const stats = lstatSync(join(folder, part), { throwIfNoEntry: false })
    if (stats === undefined) return null
    if (!(part === path ? isOwned && stats.isFile() : stats.isDirectory())) return part
  }
  return null
}

/** Removes a file, and the folders that this leaves empty. */
function removeFile(folder: string, path: string): void {
  if (!existsSync(join(folder, path))) return
  rmSync(join(folder, path))
  for (let parent = dirname(path); parent !== '.'; parent = dirname(parent)) {
    if (readdirSync(join(folder, parent)).length > 0) return
    rmdirSync(join(folder, parent))
  }
}

function refusal(path: string): UsageError {
  return new UsageError(
    `Nothing was written, because ${path} already exists and this command did not create it.`,
  )
}
