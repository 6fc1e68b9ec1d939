import { execFile } from 'node:child_process'
import { existsSync } from 'node:fs'
import { mkdir, mkdtemp, readdir, rename, rm, stat } from 'node:fs/promises'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { promisify } from 'node:util'

import { createWritableFolder } from '../../../../node/checkout-cache.mjs'

const VITE_CONFIG = 'vite.config.ts'
/** The folder for builds. It is not `dist`, which another process may be serving. */
const CACHE = 'node_modules/.cache/etcdscope/site'
/** A build of older sources is kept this long, because another session may still be serving it. */
const MAX_BUILD_AGE_MS = 7 * 24 * 60 * 60 * 1000
const SOURCE_FOLDERS = ['src', 'guide']
/** Matches the paths in those folders that are not part of the site. */
const NOT_IN_SITE = /\.test\.|README|(^|[/\\])(node|tests|e2e|bench)[/\\]/

/**
 * Returns the folder of the built site. If `dist` is missing or older than the sources, first builds
 * one in a child process. Rejects if that fails.
 */
export async function findSiteFolder(
  notify: (sentence: string) => void,
  signal: AbortSignal,
): Promise<string> {
  const root = fileURLToPath(new URL('../../../../..', import.meta.url))
  const changedAt = await findLatestChange(root)
  if ((await modifiedAt(join(root, 'dist/index.html'))) >= changedAt) return join(root, 'dist')
  const cache = join(root, CACHE)
  if (existsSync(join(cache, String(changedAt)))) return join(cache, String(changedAt))
  return buildCached(createWritableFolder(root, cache), changedAt, (outDir) => {
    notify('Building the page, which takes a few seconds.')
    // The default loader of the configuration writes a temporary file into the checkout, which may be read-only.
    const flags = ['--configLoader', 'native', '--logLevel', 'error', '--outDir', outDir]
    const args = ['node_modules/vite/bin/vite.js', 'build', ...flags]
    const env = { ...process.env, NODE_ENV: 'production' }
    return promisify(execFile)(process.execPath, args, { cwd: root, env, signal })
  })
}

/**
 * Returns the folder in `cache` for the sources that last changed at `changedAt`. If it is missing, builds it and deletes
 * expired ones. Of two concurrent builds the first is kept, because its process is already serving it.
 */
export async function buildCached(
  cache: string,
  changedAt: number,
  build: (outDir: string) => Promise<unknown>,
): Promise<string> {
  const folder = join(cache, String(changedAt))
  if (existsSync(folder)) return folder
  await mkdir(cache, { recursive: true })
  for (const name of await readdir(cache))
    if (Date.now() - (await modifiedAt(join(cache, name))) > MAX_BUILD_AGE_MS)
      await rm(join(cache, name), { recursive: true, force: true })
  const outDir = await mkdtemp(join(cache, 'building-'))
  try {
    await build(outDir)
    await rename(outDir, folder)
  } catch (error) {
    if (!existsSync(folder)) throw error
  } finally {
    await rm(outDir, { recursive: true, force: true })
  }
  return folder
}

async function findLatestChange(root: string): Promise<number> {
  const paths = [VITE_CONFIG, 'index.html']
  for (const folder of SOURCE_FOLDERS)
    for (const path of await readdir(join(root, folder), { recursive: true }))
      if (/\.\w+$/.test(path) && !NOT_IN_SITE.test(path)) paths.push(join(folder, path))
  return Math.max(...(await Promise.all(paths.map((path) => modifiedAt(join(root, path))))))
}

/** Returns a file's modification time in milliseconds, or 0 if it does not exist. */
async function modifiedAt(path: string): Promise<number> {
  return (await stat(path).catch(() => null))?.mtimeMs ?? 0
}
