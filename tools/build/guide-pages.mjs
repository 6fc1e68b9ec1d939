import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { register } from 'tsx/esm/api'

import { renderLinkPreviewImages } from '../release/preview-cards.mjs'

/**
 * Writes `dist/guide/`: a static page with images for each story, rendered by running the simulator. `ETCDSCOPE_URL` is
 * the site's public URL, which link previews and the sitemap need.
 */
register()
const root = fileURLToPath(new URL('../..', import.meta.url))
const { prerenderStoryFiles, prerenderGuideIndexFiles, listPrerenderedStories } =
  await import('../../src/node/prerender/guide-files.ts')
const { storyPosterPath } = await import('../../src/embed/element/frame-url.ts')
const { buildHexPalettes } = await import('../../src/node/prerender/palette.ts')
const { staticStoryBaseName } = await import('../../src/node/prerender/story-pages.ts')
const { readGuide } = await import('../../src/node/cli/read-guide.ts')
const { loadGlossary } = await import('../../src/web/i18n/story-texts.ts')
const { DEFAULT_LANG, LANGS, LANGUAGES } = await import('../../src/base/lang.ts')
const { getTranslator } = await import('../../src/web/i18n/translator.ts')

const dist = join(root, 'dist')
if (!existsSync(join(dist, 'index.html'))) throw new Error('dist/ holds no page yet: run vite build first')
const palettes = buildHexPalettes(readFileSync(join(root, 'src/web/app/tokens.css'), 'utf8'))
const site = process.env.ETCDSCOPE_URL?.replace(/\/*$/, '/') ?? null
const languages = await Promise.all(
  LANGS.map(async (lang) => ({ guide: readGuide(lang), glossary: await loadGlossary(lang) })),
)
const options = { languages, palettes, site }
const defaultGuide = readGuide(DEFAULT_LANG)

const began = Date.now()
let files = 0
const write = ({ path, text }) => {
  const file = join(dist, path)
  mkdirSync(dirname(file), { recursive: true })
  writeFileSync(file, text)
  files++
}
for (const name of new Set(languages.flatMap(({ guide }) => listPrerenderedStories(guide))))
  prerenderStoryFiles(name, options).forEach(write)
prerenderGuideIndexFiles(options).forEach(write)
const font = readdirSync(join(dist, 'assets')).find((name) => /^inter-latin.*woff2$/.test(name))
write({ path: 'guide/guide.css', text: styles() })
if (site !== null) {
  const cards = listPrerenderedStories(defaultGuide)
    .filter((name) => defaultGuide.cards.get(name)?.links === null)
    .map(staticStoryBaseName)
    .map((id) => [join(dist, storyPosterPath(DEFAULT_LANG, id, 1)), join(dist, `guide/cards/${id}.png`)])
  if (font === undefined) throw new Error('dist/assets has no Inter for the cards')
  await renderLinkPreviewImages(cards, join(dist, 'assets', font), palettes.light('bg0'))
}
addNoscriptLinks()
console.log(
  `guide: ${files} files in ${((Date.now() - began) / 1000).toFixed(1)} s${site === null ? ', without previews: ETCDSCOPE_URL is not set' : ''}`,
)

/** Returns the stylesheet of the static guide pages: the app's colors and font, followed by `guide.css`. */
function styles() {
  const tokens = ['bg0', 'bg1', 'l1', 'i1', 'i3']
  const colors = (theme) => tokens.map((token) => `--${token}:${palettes[theme](token)}`).join(';')
  return [
    `@font-face{font-family:'Inter V';src:url('../assets/${font}') format('woff2');font-weight:400 900;font-display:swap}`,
    `:root{color-scheme:light dark;${colors('light')}}`,
    `@media(prefers-color-scheme:dark){:root{${colors('dark')}}}`,
    readFileSync(join(root, 'src/node/prerender/guide.css'), 'utf8'),
  ].join('\n')
}

/** Adds guide links to the `<noscript>` section of `index.html`, for crawlers and users without JavaScript. */
function addNoscriptLinks() {
  const file = join(dist, 'index.html')
  const anchors = LANGS.map(
    (lang) =>
      `<a href="guide/${lang}/index.html" lang="${LANGUAGES[lang].tag}">${getTranslator(lang)('guidePages.noscriptLink')}</a>`,
  )
  const links = `<p>${anchors.join(' ')}</p>`
  const page = readFileSync(file, 'utf8')
  if (!page.includes(links)) writeFileSync(file, page.replace('</noscript>', `${links}</noscript>`))
}
