import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { fileURLToPath } from 'node:url'

import { loadSite } from './prerendered-site.mjs'

/** Writes `dist/guide/`: the static pages and posters, rendered by running the simulator. */
const dist = fileURLToPath(new URL('../../dist', import.meta.url))
if (!existsSync(join(dist, 'index.html'))) throw new Error('dist/ holds no page yet: run vite build first')

const began = Date.now()
const { renderAll, noscriptLinks } = await loadSite(dist)
let files = 0
for (const { path, text } of renderAll()) {
  mkdirSync(dirname(join(dist, path)), { recursive: true })
  writeFileSync(join(dist, path), text)
  files++
}
const page = readFileSync(join(dist, 'index.html'), 'utf8')
if (!page.includes(noscriptLinks))
  writeFileSync(join(dist, 'index.html'), page.replace('</noscript>', `${noscriptLinks}</noscript>`))
console.log(`guide: ${files} files in ${((Date.now() - began) / 1000).toFixed(1)} s`)
