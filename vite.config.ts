import react from '@vitejs/plugin-react'
import { createHash } from 'node:crypto'
import { relative } from 'node:path'
import { fileURLToPath } from 'node:url'
import type { Plugin, Rolldown } from 'vite'
import { defineConfig } from 'vitest/config'

import { bundleScript } from './tools/build/bundle-script.ts'
import { classicParts } from './tools/build/classic-chunks.ts'
import { docsRun } from './tools/build/code-blocks.ts'
import { firstScript } from './tools/build/boot-script.ts'

/** What a script cannot start without is one part. Split by who else needs it, it was sixty, which spent their bytes on naming each other. */
const AT_THE_START: Rolldown.CodeSplittingOptions = { groups: [{ name: 'start', tags: ['$initial'] }] }

/** What needs nothing of Vite's, and imports nothing that does. In tests Node runs it as it is, which is faster. */
const LEFT_TO_NODE =
  /\/(?!.*(\.test\.ts|bundled\/|load-guide|story-texts))(tests\/support|src\/(base|model|etcd|sim|worker|node\/cli|web\/(i18n|scene)))\/.*\.ts$/

/**
 * One build for every place: classic scripts and a classic worker load under a sub-path, a strict CSP, an opaque
 * origin and `file://`, where module scripts do not. Only the worker's file name contains `worker`.
 */
export default defineConfig({
  base: './',
  plugins: [react(), classicParts(), workerFallback(), element(), docsRun(), firstScript()],
  worker: {
    format: 'es',
    plugins: () => [classicParts()],
    rolldownOptions: {
      output: {
        entryFileNames: ({ name }) => `assets/${name === 'main' ? 'worker' : name}-[hash].js`,
        chunkFileNames: 'assets/part-engine-[name]-[hash].js',
        codeSplitting: AT_THE_START,
      },
    },
  },
  build: {
    target: 'es2022',
    modulePreload: false,
    cssCodeSplit: false,
    assetsInlineLimit: 0,
    chunkSizeWarningLimit: 900,
    rolldownOptions: {
      output: {
        format: 'es',
        entryFileNames: 'assets/page-[hash].js',
        chunkFileNames: ({ facadeModuleId }) =>
          `assets/${facadeModuleId?.endsWith('&alone') === true ? 'story' : 'part'}-[name]-[hash].js`,
        codeSplitting: AT_THE_START,
      },
    },
  },
  css: { modules: { generateScopedName: scopedName } },
  server: { host: '127.0.0.1' },
  test: {
    include: ['src/**/*.test.{ts,tsx}', 'tests/**/*.test.ts'],
    exclude: ['tests/conformance/**'],
    setupFiles: ['tests/runner/setup.ts'],
    environment: 'node',
    testTimeout: 120_000,
    hookTimeout: 120_000,
    maxWorkers: 2,
    // Test files share the modules that they import: loading them anew for each costs as much as the tests.
    isolate: false,
    // A simulation makes much that dies young: with more room for it the tests take a tenth less.
    execArgv: [
      '--max-semi-space-size=64',
      '--import',
      new URL('tests/runner/load-typescript.mjs', import.meta.url).href,
    ],
    server: { deps: { external: [LEFT_TO_NODE] } },
  },
})

/** `row_k3f`: the class, and its file in three characters. Shorter than the usual names, and it packs better. */
function scopedName(name: string, file: string): string {
  const path = relative(fileURLToPath(new URL('.', import.meta.url)), file)
  return `${name}_${createHash('sha256').update(path.replaceAll('\\', '/')).digest('hex').slice(0, 4)}`
}

/**
 * Where no worker loads by URL, `start-worker.ts` injects `engine-<hash>.js`, which registers the same worker's
 * source text, and starts a blob of it. The copy is a file of its own, so it costs nobody else a byte.
 */
function workerFallback(): Plugin {
  return {
    name: 'worker-fallback',
    apply: 'build',
    enforce: 'post',
    generateBundle(_options, bundle) {
      for (const [fileName, output] of Object.entries(bundle)) {
        const match = /^assets\/worker-(.+)\.js$/.exec(fileName)
        if (match === null) continue
        const source = [output, ...partsOf(bundle)].map(codeOf).join('')
        this.emitFile({
          type: 'asset',
          fileName: `assets/engine-${match[1]}.js`,
          source: `self.__etcdscopeEngine=${JSON.stringify(source)}\n`,
        })
      }
    },
  }
}

/** `<etcd-scope>` for other people's pages: one small script with a name that stays. */
function element(): Plugin {
  return {
    name: 'element',
    apply: 'build',
    async generateBundle() {
      const source = await bundleScript('embed/element/etcd-scope.ts')
      this.emitFile({ type: 'asset', fileName: 'etcd-scope.js', source })
    },
  }
}

/** What the worker loads late; a blob has no address to load it from, so it gets everything. */
function partsOf(bundle: Rolldown.OutputBundle): readonly (Rolldown.OutputAsset | Rolldown.OutputChunk)[] {
  return Object.values(bundle).filter(({ fileName }) => fileName.startsWith('assets/part-engine-'))
}

function codeOf(output: Rolldown.OutputAsset | Rolldown.OutputChunk): string {
  return output.type === 'chunk' ? output.code : text(output.source)
}

function text(source: string | Uint8Array): string {
  return typeof source === 'string' ? source : new TextDecoder().decode(source)
}
