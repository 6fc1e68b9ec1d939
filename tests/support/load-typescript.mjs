import { transform } from 'esbuild'
import { readFile } from 'node:fs/promises'
import { register } from 'node:module'
import { isMainThread } from 'node:worker_threads'

/**
 * Lets Node import TypeScript directly, which Node 20 cannot do on its own (pass this file to `--import`). Vitest turns
 * every use of an imported name into a getter call, which makes the engine twice as slow, so `vitest.config.ts` leaves
 * the engine to Node.
 */
if (isMainThread) register(import.meta.url)

/** @type {import('node:module').LoadHook} */
export async function load(url, context, next) {
  // Playwright transforms its own tests, because it needs their source maps.
  if (!url.endsWith('.ts') || /\/e2e\/(smoke\/)?[^/]+$/.test(url)) return next(url, context)
  const { code } = await transform(await readFile(new URL(url), 'utf8'), {
    loader: 'ts',
    target: 'es2022',
    sourcefile: url,
    sourcemap: 'inline',
    sourcesContent: false,
  })
  return { format: 'module', source: code, shortCircuit: true }
}
