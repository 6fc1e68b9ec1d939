import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { fileURLToPath } from 'node:url'

import { collectLicenses, LICENSES_PATH } from './licenses.ts'
import { loadSite } from './prerendered-site.mjs'

/** Writes the static pages, the stills, the prebuilt stories and the licenses into `dist`, after `vite build`. */
const dist = fileURLToPath(new URL('../../dist', import.meta.url))
if (!existsSync(join(dist, 'index.html'))) throw new Error('dist/ holds no page yet: run vite build first')

const began = Date.now()
const { paths, renderFile, noscriptLinks } = await loadSite(dist)
for (const path of paths) {
  mkdirSync(dirname(join(dist, path)), { recursive: true })
  writeFileSync(join(dist, path), renderFile(path) ?? '')
}
writeFileSync(join(dist, LICENSES_PATH), collectLicenses())
const page = readFileSync(join(dist, 'index.html'), 'utf8')
if (!page.includes(noscriptLinks))
  writeFileSync(join(dist, 'index.html'), page.replace('</noscript>', `${noscriptLinks}</noscript>`))
console.log(`prerendered ${paths.length} files in ${((Date.now() - began) / 1000).toFixed(1)} s`)
