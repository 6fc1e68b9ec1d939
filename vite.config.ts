import react from '@vitejs/plugin-react'
import { defineConfig } from 'vite'

import { getBuildTarget } from './src/embed/browsers.ts'
import { PAGE_CHUNKS, WORKER_CHUNKS } from './tools/build/chunks.ts'
import { classicScriptsPlugin } from './tools/build/classic-scripts.ts'
import { devSitePlugin } from './tools/build/dev-site.ts'
import { guideChunksPlugin } from './tools/build/guide-chunks.ts'
import { sourceExcerptsPlugin } from './tools/build/source-excerpts.ts'

/**
 * Builds the app, `index.html`, and a figure's frame, `embed.html`, which share most of their code. `npm run build` then adds
 * the prerendered pages (`tools/build/finish-site.mjs`). See "One plain build" in `docs/decisions/page.md`.
 */
export default defineConfig({
  // Relative URLs let one build run under any path.
  base: './',
  plugins: [
    react(),
    guideChunksPlugin(),
    sourceExcerptsPlugin(),
    classicScriptsPlugin(),
    devSitePlugin('../src/web/ui/fonts/inter-latin-wght-normal.woff2'),
  ],
  build: {
    target: getBuildTarget(),
    // WebKit remembers a failed `modulepreload` across reloads, so `classicScriptsPlugin` writes `preload` links instead.
    modulePreload: false,
    // A strict Content Security Policy blocks fonts in `data:` URLs.
    assetsInlineLimit: 0,
    rolldownOptions: {
      // On a slow machine, this would print a warning that the user can do nothing about.
      checks: { bundlerTimings: false },
      input: { page: 'index.html', embed: 'embed.html' },
      output: { codeSplitting: { groups: PAGE_CHUNKS } },
    },
  },
  worker: {
    format: 'es',
    rolldownOptions: {
      output: {
        entryFileNames: 'assets/worker-[name]-[hash].js',
        chunkFileNames: 'assets/worker/[name]-[hash].js',
        codeSplitting: { groups: WORKER_CHUNKS },
      },
    },
  },
  server: { host: '127.0.0.1' },
  // Vite does not scan workers. It would find their packages late, and bundle all packages again while the page loads.
  optimizeDeps: { entries: ['*.html', 'src/worker/main.ts', 'src/web/ui/stage/painter/paint-worker.ts'] },
})
