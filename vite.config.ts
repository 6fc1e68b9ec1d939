import react from '@vitejs/plugin-react'
import { createHash } from 'node:crypto'
import { relative } from 'node:path'
import { fileURLToPath } from 'node:url'
import { defineConfig, type Plugin, type Rolldown } from 'vite'

import { bundleScript } from './tools/build/bundle-script.ts'
import { classicChunksPlugin } from './tools/build/classic-chunks.ts'
import { bootScriptPlugin } from './tools/build/boot-script.ts'
import { devSitePlugin } from './tools/build/dev-site.ts'
import { guideChunksPlugin } from './tools/build/guide-chunks.ts'
import { otherLangs, DEFAULT_LANG } from './src/base/lang.ts'
import { compressTextForUrl } from './src/model/recording/text-link.ts'
import { paintWorkerPlugin, RENDERER_CHUNK } from './tools/build/paint-worker.ts'

/**
 * Keeps everything that an entry needs at startup in one chunk. The default splitting produced 60 chunks, which wasted
 * bytes on importing each other.
 */
const STARTUP_CHUNK: Rolldown.CodeSplittingGroup = {
  name: 'start',
  tags: ['$initial'],
  test: (id) => !id.endsWith('painter.ts'),
}

/** One chunk per translation for the texts that every visit needs: the language pack and the features' labels. */
const LANGUAGE_CHUNKS = otherLangs(DEFAULT_LANG).map((lang) => ({
  name: `lang-${lang}`,
  test: new RegExp(`i18n.${lang}.(language|labels)[.]ts$`),
}))

/**
 * One build works everywhere: classic scripts and a classic worker load under a sub-path, a strict CSP, an opaque
 * origin and `file://`, where module scripts do not. Only the worker's file name contains `worker`.
 */
export default defineConfig({
  base: './',
  plugins: [
    react(),
    guideChunksPlugin(),
    paintWorkerPlugin(),
    classicChunksPlugin(['renderer']),
    workerFallbackPlugin(),
    customElementPlugin(),
    bootScriptPlugin(),
    devSitePlugin('../src/web/ui/fonts/inter-latin-opsz-normal.woff2'),
  ],
  worker: {
    format: 'es',
    plugins: () => [classicChunksPlugin()],
    rolldownOptions: {
      output: {
        entryFileNames: 'assets/worker-[hash].js',
        chunkFileNames: 'assets/part-engine-[name]-[hash].js',
        codeSplitting: { groups: [STARTUP_CHUNK] },
      },
    },
  },
  build: {
    target: 'es2022',
    modulePreload: false,
    assetsInlineLimit: 0,
    chunkSizeWarningLimit: 900,
    rolldownOptions: {
      onLog(level, log, report) {
        // English is bundled with the code that uses it, although the pattern that loads a language matches it too.
        const isEnglish = log.code === 'INEFFECTIVE_DYNAMIC_IMPORT' && log.message.includes('i18n/en/')
        if (!isEnglish) report(level, log)
      },
      output: {
        format: 'es',
        entryFileNames: 'assets/page-[hash].js',
        chunkFileNames: ({ facadeModuleId }) => `assets/${chunkName(facadeModuleId ?? '')}-[hash].js`,
        codeSplitting: { groups: [RENDERER_CHUNK, STARTUP_CHUNK, ...LANGUAGE_CHUNKS] },
      },
    },
  },
  css: { modules: { generateScopedName: scopedName } },
  server: { host: '127.0.0.1' },
})

/** Names a lazy chunk after its entry module, or the guide's chunk after its folder. */
function chunkName(moduleId: string): string {
  if (moduleId.endsWith('painter.ts')) return 'painter'
  const [, guideLang, kind] = /\/guide\/([^/]+)\/index\.md\?(pages|loaders)$/.exec(moduleId) ?? []
  if (guideLang !== undefined) return `part-${kind}-${guideLang}`
  return moduleId.endsWith('&alone') ? 'story-[name]' : 'part-[name]'
}

/**
 * Returns a CSS module class name such as `row_3f9a`: the class plus a four-character hash of its file. It is shorter
 * than the default and compresses better.
 */
function scopedName(name: string, file: string): string {
  const path = relative(fileURLToPath(new URL('.', import.meta.url)), file)
  return `${name}_${createHash('sha256').update(path.replaceAll('\\', '/')).digest('hex').slice(0, 4)}`
}

/**
 * Emits `engine-<hash>.js`, which registers the worker's source text. Where a worker cannot load by URL,
 * `start-worker.ts` injects it and starts the worker from a blob. As a separate file, it costs other users nothing.
 * It is compressed, because it repeats a megabyte that the package already has.
 */
function workerFallbackPlugin(): Plugin {
  return {
    name: 'worker-fallback',
    apply: 'build',
    enforce: 'post',
    generateBundle(_options, bundle) {
      for (const [fileName, output] of Object.entries(bundle)) {
        const match = /^assets\/worker-(.+)\.js$/.exec(fileName)
        if (match === null) continue
        const source = [output, ...workerChunks(bundle)].map(codeOf).join('')
        this.emitFile({
          type: 'asset',
          fileName: `assets/engine-${match[1]}.js`,
          source: `self.__etcdscopeEngine="${compressTextForUrl(source)}"\n`,
        })
      }
    },
  }
}

/** Builds `etcd-scope.js`, the small script with a stable name that defines `<etcd-scope>` for other sites. */
function customElementPlugin(): Plugin {
  return {
    name: 'element',
    apply: 'build',
    async generateBundle() {
      const source = await bundleScript('embed/etcd-scope.ts')
      this.emitFile({ type: 'asset', fileName: 'etcd-scope.js', source })
    },
  }
}

/** Returns the worker's lazy chunks. A blob worker has no URL to load them from, so it gets all of them up front. */
function workerChunks(
  bundle: Rolldown.OutputBundle,
): readonly (Rolldown.OutputAsset | Rolldown.OutputChunk)[] {
  return Object.values(bundle).filter(({ fileName }) => fileName.startsWith('assets/part-engine-'))
}

function codeOf(output: Rolldown.OutputAsset | Rolldown.OutputChunk): string {
  return output.type === 'chunk' ? output.code : text(output.source)
}

function text(source: string | Uint8Array): string {
  return typeof source === 'string' ? source : new TextDecoder().decode(source)
}
