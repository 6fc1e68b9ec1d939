/**
 * Lets Node import TypeScript, which Node 20 cannot do on its own. Every tool, the test runners and the CLI of a checkout
 * use it: `node --import ./tools/load-typescript.mjs script.ts`.
 *
 * It only strips types. tsx also wraps functions to keep their names, which breaks those that tests send to a browser.
 */
import { transform } from 'esbuild'
import { readFile } from 'node:fs/promises'
import { register } from 'node:module'
import { isMainThread } from 'node:worker_threads'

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
  const { code } = await transform(await readFile(new URL(url), 'utf8'), {
    loader: 'ts',
    target: 'es2022',
    sourcefile: url,
    sourcemap: 'inline',
    sourcesContent: false,
  })
  return { format: 'module', source: code, shortCircuit: true }
}
