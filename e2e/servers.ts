import { mkdtemp, rm, symlink, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'

import { serveStaticFiles, type StaticFileOptions } from '../src/node/static-files.ts'

export const DIST_DIR = fileURLToPath(new URL('../dist/', import.meta.url))

/** A Content Security Policy that allows only the site's own files. */
export const STRICT_CSP =
  "default-src 'none'; script-src 'self'; worker-src 'self'; style-src 'self'; img-src 'self' data:; font-src 'self'; connect-src 'self'"

/** Serves the built site, including the prerendered files. */
export function serveSite(options: Partial<StaticFileOptions> = {}) {
  return serveStaticFiles({ root: DIST_DIR, render: fetchGuideFile, ...options })
}

/**
 * Serves `html` as a third-party host page on its own origin, with the built site under `etcdscope/`. If `html` is a
 * function, it receives that origin.
 */
export async function serveEmbedHostPage(
  html: string | ((origin: string) => string),
  headers: Readonly<Record<string, string>> = {},
) {
  const folder = await mkdtemp(join(tmpdir(), 'etcdscope-docs-'))
  await symlink(DIST_DIR, join(folder, 'etcdscope'), 'junction')
  const { url, close } = await serveSite({ root: folder, headers })
  const text = typeof html === 'string' ? html : html(new URL(url).origin)
  await writeFile(join(folder, 'index.html'), text)
  return { url, folder, close: () => Promise.all([close(), rm(folder, { recursive: true })]) }
}

/** Gets a file of any `guide/`, `stills/` or `stories/` folder from the server in `guide-server.ts`. Returns null if the site lacks it. */
async function fetchGuideFile(path: string): Promise<Uint8Array | null> {
  const [file] = /\b(?:guide|stills|stories)\/.*/.exec(path) ?? []
  if (file === undefined) return null
  // The server blocks while it renders, so it could close an idle connection just as it is reused.
  const response = await fetch(new URL(file, process.env.GUIDE_SERVER_URL), {
    headers: { connection: 'close' },
  })
  return response.ok ? new Uint8Array(await response.arrayBuffer()) : null
}
