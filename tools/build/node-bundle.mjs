/** Bundles a checkout's command line and its prerenderer. Node loads a few chunks several times faster than its thousand modules. */
import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath, pathToFileURL } from 'node:url'

import {
  createWritableFolder,
  getCacheFolder,
  hash,
  hashFiles,
  listFiles,
  replaceSiblings,
  writeWholeFile,
} from '../../src/node/checkout-cache.mjs'

/** The esbuild options that the checkout's command line shares with the release's. */
export const CLI_BUILD_OPTIONS = /** @type {const} */ ({
  bundle: true,
  platform: 'node',
  format: 'esm',
  target: 'node26',
  charset: 'utf8',
  write: false,
  // CommonJS packages, such as Commander, require Node's modules.
  banner: {
    js: "#!/usr/bin/env node\nimport { createRequire as createBundleRequire } from 'node:module';\nconst require = createBundleRequire(import.meta.url);",
  },
})

/**
 * Returns the URL of a module's bundle. Builds it first if a source has changed.
 * @param {string} source The module's path in the checkout.
 * @param {string} root The checkout's absolute path.
 */
export async function findBundle(source, root = fileURLToPath(new URL('../..', import.meta.url))) {
  const cached = join(getCacheFolder(root, source), 'bundle', hashFiles(root, listCodeFiles(root)))
  const folder = existsSync(join(cached, 'main.mjs')) ? cached : createWritableFolder(root, cached)
  const entry = join(folder, 'main.mjs')
  if (!existsSync(entry)) {
    const chunks = await buildChunks(source, root, folder)
    replaceSiblings(folder)
    // Another process may load the bundle at any moment, so each file must appear whole, and the entry point last.
    chunks.sort((a, b) => Number(a.path === entry) - Number(b.path === entry))
    for (const { path, contents } of chunks) writeWholeFile(path, contents)
  }
  return pathToFileURL(entry).href
}

/**
 * Returns a folder in which a bundle may cache its results. It is a new one whenever the bundled code has changed, and
 * stays the same after an edit of any other source.
 * @param {string} bundle A result of `findBundle`.
 */
export function findOutputFolder(bundle) {
  // The entry point imports the other chunks by names that contain a hash of their code.
  const folder = fileURLToPath(new URL(`../../output/${hash(readFileSync(new URL(bundle)))}`, bundle))
  replaceSiblings(folder)
  return folder
}

function listCodeFiles(root) {
  return listFiles(root, ['src', 'tools']).filter((path) => /\.(tsx?|m?js|json)$/.test(path))
}

async function buildChunks(source, root, outdir) {
  // Loading esbuild would slow down every start.
  const { build } = await import('esbuild')
  const { outputFiles } = await build({
    ...CLI_BUILD_OPTIONS,
    absWorkingDir: root,
    entryPoints: { main: source },
    // A command loads only its own chunks.
    splitting: true,
    outdir,
    outExtension: { '.js': '.mjs' },
    // It finds its own files and its native code by path.
    external: ['vite'],
    plugins: [
      {
        // Modules find the checkout's files relative to their own source.
        name: 'source-urls',
        setup: (bundler) =>
          bundler.onLoad({ filter: /\.ts$/ }, ({ path }) => ({
            loader: 'ts',
            contents: readFileSync(path, 'utf8').replaceAll('import.meta.url', () =>
              JSON.stringify(pathToFileURL(path)),
            ),
          })),
      },
    ],
  })
  return outputFiles
}
