import { execFile } from 'node:child_process'
import { existsSync } from 'node:fs'
import { mkdir, mkdtemp, readdir, rename, rm, stat, utimes } from 'node:fs/promises'
import { dirname, join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { promisify } from 'node:util'

/** The site's folder in the npm package. */
const PACKAGE_SITE = 'static/etcdscope'
const VITE_CONFIG = 'vite.config.ts'
/** The folder for builds in a checkout. It is not `dist`, which another process may be serving. */
const CACHE = 'node_modules/.cache/etcdscope'
const SOURCE_FOLDERS = ['src', 'guide']
/** Matches the paths in those folders that are not part of the site. */
const NOT_IN_SITE = /\.test\.|README|(^|[/\\])(node|tests|e2e|bench)[/\\]/

/**
 * Returns the folder of the built site. In a checkout whose `dist` is missing or older than the sources, first builds
 * one in a child process. Rejects if that fails.
 */
export async function findSiteFolder(
  notify: (sentence: string) => void,
  signal: AbortSignal,
): Promise<string> {
  let root = dirname(fileURLToPath(import.meta.url))
  while (![PACKAGE_SITE, VITE_CONFIG].some((path) => existsSync(join(root, path)))) {
    if (dirname(root) === root) throw new Error('its files are missing')
    root = dirname(root)
  }
  if (!existsSync(join(root, VITE_CONFIG))) return join(root, PACKAGE_SITE)
  const startedAt = new Date()
  const changedAt = await findLatestChange(root)
  const cached = join(root, CACHE, 'site')
  for (const folder of [join(root, 'dist'), cached])
    if ((await modifiedAt(join(folder, 'index.html'))) >= changedAt) return folder

  notify('Building the page, which takes a few seconds.')
  await mkdir(dirname(cached), { recursive: true })
  const built = await mkdtemp(`${cached}-`)
  try {
    const args = ['node_modules/vite/bin/vite.js', 'build', '--logLevel', 'error', '--outDir', built]
    const env = { ...process.env, NODE_ENV: 'production' }
    await promisify(execFile)(process.execPath, args, { cwd: root, env, signal })
    // A file that changed during the build makes it stale.
    await utimes(join(built, 'index.html'), startedAt, startedAt)
    await rm(cached, { recursive: true, force: true })
    await rename(built, cached)
    return cached
  } finally {
    await rm(built, { recursive: true, force: true })
  }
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
