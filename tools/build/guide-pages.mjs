import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { register } from 'tsx/esm/api'

import { drawCards } from '../release/preview-cards.mjs'

/**
 * Writes `dist/guide/`: a plain page and pictures for each story, played by the engine. `ETCDSCOPE_URL` is the
 * address that the site will have; previews in chats and the site map need it.
 */
register()
const root = fileURLToPath(new URL('../..', import.meta.url))
const { filesOf, listFiles, pagedIn } = await import('../../src/node/prerender/guide-files.ts')
const { posterPath } = await import('../../src/embed/element/frame-address.ts')
const { palettesOf } = await import('../../src/node/prerender/palette.ts')
const { fileName } = await import('../../src/node/prerender/story-pages.ts')
const { readGuide } = await import('../../src/node/cli/our-pages.ts')
const { loadGlossary } = await import('../../src/web/i18n/story-texts.ts')
const { loadTexts } = await import('../../src/web/i18n/texts.ts')

const dist = join(root, 'dist')
if (!existsSync(join(dist, 'index.html'))) throw new Error('dist/ holds no page yet: run vite build first')
await loadTexts('zh')
const palettes = palettesOf(readFileSync(join(root, 'src/web/app/tokens.css'), 'utf8'))
const site = process.env.ETCDSCOPE_URL?.replace(/\/*$/, '/') ?? null
const english = { guide: readGuide('en'), glossary: await loadGlossary('en') }
const chinese = { guide: readGuide('zh'), glossary: await loadGlossary('zh') }
const how = { languages: [english, chinese], palettes, site }
const paged = pagedIn(english.guide)

const began = Date.now()
let files = 0
const write = ({ path, text }) => {
  const file = join(dist, path)
  mkdirSync(dirname(file), { recursive: true })
  writeFileSync(file, text)
  files++
}
for (const name of new Set([...paged, ...pagedIn(chinese.guide)])) filesOf(name, how).forEach(write)
listFiles(how).forEach(write)
const font = readdirSync(join(dist, 'assets')).find((name) => /^inter-latin.*woff2$/.test(name))
write({ path: 'guide/guide.css', text: styles() })
if (site !== null) {
  const cards = paged
    .filter((name) => english.guide.cards.get(name)?.links === null)
    .map(fileName)
    .map((id) => [join(dist, posterPath('en', id, 1)), join(dist, `guide/cards/${id}.png`)])
  if (font === undefined) throw new Error('dist/assets has no Inter for the cards')
  await drawCards(cards, join(dist, 'assets', font), palettes.paper('bg0'))
}
linkFromPage()
console.log(
  `guide: ${files} files in ${((Date.now() - began) / 1000).toFixed(1)} s${site === null ? ', without previews: ETCDSCOPE_URL is not set' : ''}`,
)

/** The page's colours and its font, and the rules of these pages. */
function styles() {
  const tokens = ['bg0', 'bg1', 'l1', 'i1', 'i3']
  const colours = (theme) => tokens.map((token) => `--${token}:${palettes[theme](token)}`).join(';')
  return [
    `@font-face{font-family:'Inter V';src:url('../assets/${font}') format('woff2');font-weight:400 900;font-display:swap}`,
    `:root{color-scheme:light dark;${colours('paper')}}`,
    `@media(prefers-color-scheme:dark){:root{${colours('night')}}}`,
    readFileSync(join(root, 'src/node/prerender/guide.css'), 'utf8'),
  ].join('\n')
}

/** Whoever runs no scripts, people or searches, finds the pages from the first one. */
function linkFromPage() {
  const file = join(dist, 'index.html')
  const links =
    '<p><a href="guide/en/index.html">Questions and answers</a> <a href="guide/zh/index.html" lang="zh-CN">问答</a></p>'
  const page = readFileSync(file, 'utf8')
  if (!page.includes(links)) writeFileSync(file, page.replace('</noscript>', `${links}</noscript>`))
}
