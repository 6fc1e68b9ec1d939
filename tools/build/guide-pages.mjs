import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { fileURLToPath } from 'node:url'

import { loadSite } from './prerendered-site.mjs'

/** Writes the static pages, the stills and the prebuilt stories into `dist`, rendered by running the simulator. */
const dist = fileURLToPath(new URL('../../dist', import.meta.url))
if (!existsSync(join(dist, 'index.html'))) throw new Error('dist/ holds no page yet: run vite build first')

const began = Date.now()
const { paths, renderFile, noscriptLinks } = await loadSite(dist)
for (const path of paths) {
  mkdirSync(dirname(join(dist, path)), { recursive: true })
  writeFileSync(join(dist, path), renderFile(path) ?? '')
}
const page = readFileSync(join(dist, 'index.html'), 'utf8')
if (!page.includes(noscriptLinks))
  writeFileSync(join(dist, 'index.html'), page.replace('</noscript>', `${noscriptLinks}</noscript>`))
console.log(`guide: ${paths.length} files in ${((Date.now() - began) / 1000).toFixed(1)} s`)
