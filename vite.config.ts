import react from '@vitejs/plugin-react'
import { createHash } from 'node:crypto'
import { basename, dirname, posix, relative } from 'node:path'
import { fileURLToPath } from 'node:url'
import { build, defineConfig, mergeConfig, type Plugin, type Rolldown, type UserConfig } from 'vite'

import { LANGS } from './src/base/lang.ts'
import { compressPlugin } from './tools/build/compress.ts'
import {
  APP_CONTROLS,
  controlsChunk,
  FIGURE_CONTROLS,
  deferredControlsPlugin,
} from './tools/build/deferred-controls.ts'
import { devSitePlugin } from './tools/build/dev-site.ts'
import { guideChunksPlugin } from './tools/build/guide-chunks.ts'
import { sourceExcerptsPlugin } from './tools/build/source-excerpts.ts'
import { bootScriptPlugin, elementScriptPlugin, frameCopyPlugin } from './tools/build/standalone-scripts.ts'

/** Everything that an entry needs at startup. The default splitting makes 60 chunks of it, which waste bytes on importing each other. */
const STARTUP_CHUNK: Rolldown.CodeSplittingGroup = { name: 'start', tags: ['$initial'] }

/** Two chunks per language, each with the texts of the core and of all features. See `src/i18n/README.md`. */
const LANGUAGE_CHUNKS = ['startup', 'lazy'].flatMap((chunk) =>
  LANGS.map((lang) => ({ name: `lang/${lang}-${chunk}`, test: new RegExp(`i18n.${lang}.${chunk}[.]ts$`) })),
)

/**
 * The lazy chunks of `embed.html`. Authors commit every file, so there are few: the controls, the close-ups and
 * the rest. A chunk also takes its modules' imports, unless an earlier one has them.
 */
const EMBED_CHUNKS: Rolldown.CodeSplittingGroup[] = [
  controlsChunk(FIGURE_CONTROLS),
  { name: 'inside', test: /(inside-view[.]ts|features.pictures[.]ts)$/ },
  { name: 'more' },
]

/** The worker has few chunks for the same reason. Both pages build the same files, so the site has them once. */
const WORKER_CHUNKS: Rolldown.CodeSplittingGroup[] = [
  // Safari runs a worker's entry again when a chunk imports it, so the entry must hold no shared code.
  { ...STARTUP_CHUNK, test: (id) => !id.endsWith('/main.ts') },
  { name: 'actions', test: /(planner|storage-steps)[.]ts$/ },
  { name: 'console', test: /(run-line|handle-panel-query)[.]ts$/ },
  { name: 'more', test: /(story-queries|divergence-query|parse-data-dirs)[.]ts$/ },
  // No figure sends the remaining queries, so `npm run embed` leaves this one out.
  { name: 'app-only', test: (id) => !id.endsWith('/main.ts') },
]

/** The modules that `embed.html` replaces, each with a lighter one in the same folder. */
const EMBED_REPLACEMENTS = new Map([
  ['load-guide.ts', 'no-guide.ts'],
  ['NewClusterDialog.tsx', 'no-dialog.ts'],
])

const ROOT = fileURLToPath(new URL('.', import.meta.url))

/** `vite build` writes the app, `index.html`, and then runs again in the mode `embed` for a figure's frame, `embed.html`. */
export default defineConfig(({ mode }) => mergeConfig(COMMON, mode === 'embed' ? EMBED : APP))

const COMMON: UserConfig = {
  // Relative URLs let one build run under any path.
  base: './',
  plugins: [react(), guideChunksPlugin(), sourceExcerptsPlugin(), compressPlugin()],
  worker: {
    format: 'es',
    plugins: () => [hoistImportsPlugin(), compressPlugin()],
    rolldownOptions: {
      output: {
        entryFileNames: 'assets/worker-[name]-[hash].js',
        chunkFileNames: 'assets/worker/[name]-[hash].js',
        codeSplitting: { groups: WORKER_CHUNKS },
      },
    },
  },
  build: {
    target: 'es2022',
    modulePreload: false,
    // A strict Content Security Policy blocks fonts in `data:` URLs.
    assetsInlineLimit: 0,
    chunkSizeWarningLimit: 1200,
    // One build runs inside a plugin of the other, which is not a slow plugin.
    rolldownOptions: { checks: { bundlerTimings: false } },
  },
  css: { modules: { generateScopedName: scopedName } },
  server: { host: '127.0.0.1' },
  // Vite does not scan workers. It would find their packages late, and bundle all packages again while the page loads.
  optimizeDeps: { entries: ['*.html', 'src/worker/main.ts', 'src/web/ui/stage/painter/paint-worker.ts'] },
}

const APP: UserConfig = {
  plugins: [
    bootScriptPlugin('index.html', 'web/boot/main.ts'),
    deferredControlsPlugin(APP_CONTROLS),
    embedBuildPlugin(),
    devSitePlugin('../src/web/ui/fonts/inter-latin-wght-normal.woff2'),
  ],
  build: {
    rolldownOptions: {
      output: {
        entryFileNames: 'assets/page-[hash].js',
        codeSplitting: { groups: [STARTUP_CHUNK, ...LANGUAGE_CHUNKS, controlsChunk(APP_CONTROLS)] },
      },
    },
  },
}

const EMBED: UserConfig = {
  plugins: [
    bootScriptPlugin('embed.html', 'web/boot/embed-main.ts'),
    elementScriptPlugin(),
    replacementsPlugin(),
    frameCopyPlugin(),
    deferredControlsPlugin(FIGURE_CONTROLS),
  ],
  publicDir: false,
  build: {
    cssCodeSplit: false,
    emptyOutDir: false,
    reportCompressedSize: false,
    rolldownOptions: {
      input: 'embed.html',
      // Its chunks are grouped on purpose.
      checks: { ineffectiveDynamicImport: false },
      output: {
        entryFileNames: 'assets/embed/embed-[hash].js',
        chunkFileNames: 'assets/embed/[name]-[hash].js',
        codeSplitting: { groups: [STARTUP_CHUNK, ...LANGUAGE_CHUNKS, ...EMBED_CHUNKS] },
      },
    },
  },
}

/** Adds the build in the mode `embed` to the app's output folder. */
function embedBuildPlugin(): Plugin {
  return {
    name: 'embed-build',
    apply: 'build',
    async writeBundle({ dir }) {
      await build({ root: ROOT, mode: 'embed', logLevel: 'warn', build: { outDir: dir ?? 'dist' } })
    },
  }
}

/** Has an entry import its chunks' imports too, so that the browser requests them all at once. A worker has no preload links. */
function hoistImportsPlugin(): Plugin {
  return {
    name: 'hoist-imports',
    renderChunk(code, { isEntry, fileName, imports }, _options, { chunks }) {
      if (!isEntry) return null
      const paths = imports.flatMap((name) => chunks[name]?.imports ?? [])
      return paths.map((path) => `import './${posix.relative(dirname(fileName), path)}'\n`).join('') + code
    },
  }
}

/** Applies `EMBED_REPLACEMENTS`. */
function replacementsPlugin(): Plugin {
  return {
    name: 'embed-replacements',
    enforce: 'pre',
    resolveId(source, importer) {
      const replacement = EMBED_REPLACEMENTS.get(basename(source))
      if (replacement === undefined) return null
      return this.resolve(`${dirname(source)}/${replacement}`, importer)
    },
  }
}

/**
 * Returns a CSS module class name such as `row_3f9a`: the class plus a four-character hash of its file. It is shorter
 * than the default and compresses better.
 */
function scopedName(name: string, file: string): string {
  const path = relative(ROOT, file)
  return `${name}_${createHash('sha256').update(path.replaceAll('\\', '/')).digest('hex').slice(0, 4)}`
}
