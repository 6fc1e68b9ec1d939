import react from '@vitejs/plugin-react'
import { createHash } from 'node:crypto'
import { relative } from 'node:path'
import { fileURLToPath } from 'node:url'
import { defineConfig, type Rolldown } from 'vite'

import { DEFAULT_LANG, otherLangs } from './src/base/lang.ts'
import { devSitePlugin } from './tools/build/dev-site.ts'
import { guideChunksPlugin } from './tools/build/guide-chunks.ts'
import { bootScriptPlugin, elementScriptPlugin } from './tools/build/standalone-scripts.ts'

/** Everything that an entry needs at startup. The default splitting makes 60 chunks of it, which waste bytes on importing each other. */
const STARTUP_CHUNK: Rolldown.CodeSplittingGroup = { name: 'start', tags: ['$initial'] }

/** One chunk per translation for the texts that every visit needs: the language pack and the features' labels. */
const LANGUAGE_CHUNKS = otherLangs(DEFAULT_LANG).map((lang) => ({
  name: `lang/${lang}`,
  test: new RegExp(`i18n.${lang}.(language|labels)[.]ts$`),
}))

export default defineConfig({
  // Relative URLs let one build run under any path.
  base: './',
  plugins: [
    react(),
    guideChunksPlugin(),
    bootScriptPlugin(),
    elementScriptPlugin(),
    devSitePlugin('../src/web/ui/fonts/inter-latin-opsz-normal.woff2'),
  ],
  worker: {
    format: 'es',
    rolldownOptions: {
      output: {
        entryFileNames: 'assets/worker-[name]-[hash].js',
        chunkFileNames: 'assets/worker/[name]-[hash].js',
        // Safari runs a worker's entry again when a chunk imports it, so the entry must hold no shared code.
        codeSplitting: { groups: [{ ...STARTUP_CHUNK, test: (id) => !id.endsWith('/main.ts') }] },
      },
    },
  },
  build: {
    target: 'es2022',
    modulePreload: false,
    // A strict Content Security Policy blocks fonts in `data:` URLs.
    assetsInlineLimit: 0,
    chunkSizeWarningLimit: 1200,
    rolldownOptions: {
      onLog(level, log, report) {
        // English is bundled with the code that uses it, although the pattern that loads a language matches it too.
        const isEnglish = log.code === 'INEFFECTIVE_DYNAMIC_IMPORT' && log.message.includes('i18n/en/')
        if (!isEnglish) report(level, log)
      },
      output: {
        entryFileNames: 'assets/page-[hash].js',
        chunkFileNames: ({ facadeModuleId }) => `assets/${guideFolder(facadeModuleId)}[name]-[hash].js`,
        codeSplitting: { groups: [STARTUP_CHUNK, ...LANGUAGE_CHUNKS] },
      },
    },
  },
  css: { modules: { generateScopedName: scopedName } },
  server: { host: '127.0.0.1' },
})

/** Returns a folder for the chunk of a story or a recording, because a story's translations and recording share its name. */
function guideFolder(moduleId: string | null): string {
  return /\/(?:guide|features\/[^/]+)\/(\w+\/)[^/]+\.(md|json)\b/.exec(moduleId ?? '')?.[1] ?? ''
}

/**
 * Returns a CSS module class name such as `row_3f9a`: the class plus a four-character hash of its file. It is shorter
 * than the default and compresses better.
 */
function scopedName(name: string, file: string): string {
  const path = relative(fileURLToPath(new URL('.', import.meta.url)), file)
  return `${name}_${createHash('sha256').update(path.replaceAll('\\', '/')).digest('hex').slice(0, 4)}`
}
