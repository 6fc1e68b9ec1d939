import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { fileURLToPath } from 'node:url'

import { renderLinkPreviewImages } from '../release/preview-cards.mjs'
import { findBuiltFont, loadSite } from './prerendered-site.mjs'

/** Writes `dist/guide/`: the static pages and posters, rendered by running the simulator. */
const dist = fileURLToPath(new URL('../../dist', import.meta.url))
if (!existsSync(join(dist, 'index.html'))) throw new Error('dist/ holds no page yet: run vite build first')

const began = Date.now()
const font = findBuiltFont(dist)
const { renderAll, previewCards, noscriptLinks, options } = await loadSite(`../${font}`)
let files = 0
for (const { path, text } of renderAll()) {
  mkdirSync(dirname(join(dist, path)), { recursive: true })
  writeFileSync(join(dist, path), text)
  files++
}
if (options.site !== null) {
  const cards = previewCards.map((paths) => paths.map((path) => join(dist, path)))
  await renderLinkPreviewImages(cards, join(dist, font), options.palettes.light('bg0'))
}
const page = readFileSync(join(dist, 'index.html'), 'utf8')
if (!page.includes(noscriptLinks))
  writeFileSync(join(dist, 'index.html'), page.replace('</noscript>', `${noscriptLinks}</noscript>`))
console.log(
  `guide: ${files} files in ${((Date.now() - began) / 1000).toFixed(1)} s${options.site === null ? ', without previews: ETCDSCOPE_URL is not set' : ''}`,
)
