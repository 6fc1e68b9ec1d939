/**
 * Lets Node import TypeScript, which Node 20 cannot do on its own. The tools that need it, the test runners and the CLI of a checkout
 * use it: `node --import ./tools/load-typescript.mjs script.ts`.
 *
 * It only strips types. tsx also wraps functions to keep their names, which breaks those that tests send to a browser.
 */
import { transform, version } from 'esbuild'
import { createHash, randomUUID } from 'node:crypto'
import { existsSync, mkdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs'
import { register } from 'node:module'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { isMainThread } from 'node:worker_threads'

const CACHE_DIR = fileURLToPath(new URL('../node_modules/.cache/typescript', import.meta.url))

// Node imports this file again, on the thread that runs the hooks below.
if (isMainThread) register(import.meta.url)

/** @type {RegExp | undefined} */
let excluded

/** @type {import('node:module').InitializeHook<{ exclude: RegExp } | undefined>} */
export function initialize(options) {
  excluded = options?.exclude
}

/** @type {import('node:module').LoadHook} */
export async function load(url, context, next) {
  if (!url.endsWith('.ts') || excluded?.test(url) === true) return next(url, context)
  const source = readFileSync(new URL(url), 'utf8')
  const cached = join(CACHE_DIR, createHash('sha1').update(`${version} ${url} ${source}`).digest('hex'))
  const code = existsSync(cached) ? readFileSync(cached, 'utf8') : await stripTypes(source, url, cached)
  return { format: 'module', source: code, shortCircuit: true }
}

/** Returns a module's JavaScript, and saves it in the file `cached`. */
async function stripTypes(source, url, cached) {
  const { code } = await transform(source, {
    loader: 'ts',
    target: 'es2022',
    sourcefile: url,
    sourcemap: 'inline',
    sourcesContent: false,
  })
  // Another process may read the file at any moment, so it must appear whole.
  const partial = `${cached}.${randomUUID()}`
  mkdirSync(CACHE_DIR, { recursive: true })
  writeFileSync(partial, code)
  renameSync(partial, cached)
  return code
}
