import { readSession } from '../cli/read-guide.ts'
import { defined } from '../../base/assert.ts'
import type { Lang } from '../../base/lang.ts'
import { storyPosterPath, captionsScriptPath } from '../../embed/element/frame-url.ts'
import { parseStory, playParsedStory } from '../../sim/story/play-story.ts'
import { posterScriptPath } from '../../web/boot/story-poster.ts'
import type { Glossary } from '../../web/i18n/story-texts.ts'
import { type GuidePageInfo, type Guide } from '../../model/story/guide.ts'
import { formatStoryError, type ParsedStoryPage } from '../../model/story/page.ts'
import { FAQ_PAGE, isArticle } from '../../model/story/source.ts'
import type { PlayedStory } from '../../model/story/story.ts'
import { serializePoster, type ThemePalettes } from '../../web/ui/poster/poster.ts'
import { buildStoryStillFrames } from '../../worker/guide/stills.ts'
import { formatPrebuiltStoryScript, prebuiltStoryPath } from '../../web/session/prebuilt-story.ts'
import { buildArticlePage } from './article-page.ts'
import { buildFaqPage } from './faq-page.ts'
import { buildGuideIndexPage } from './index-page.ts'
import { renderGuidePage } from './page-template.ts'
import { drawStepPoster } from '../../web/ui/poster/step-poster.ts'
import { staticStoryBaseName, hasStaticPage, buildStaticStoryPage } from './story-pages.ts'
import { buildLoadingPosterScript } from './story-poster.ts'

/** A generated static file, with its path relative to the site root. */
export interface PrerenderedFile {
  readonly path: string
  readonly text: string
}

export interface PrerenderOptions {
  /** The guide and glossary of each language to generate pages for. */
  readonly languages: readonly { readonly guide: Guide; readonly glossary: Glossary }[]
  readonly palettes: ThemePalettes
  /** Base URL at which the site will be deployed, with a trailing slash. Null if it is unknown. */
  readonly site: string | null
}

/** Returns the names of the stories that get a static page. */
export function listPrerenderedStories({ cards }: Guide): readonly string[] {
  return [...cards.keys()].filter(hasStaticPage)
}

/**
 * Plays one story and returns its static page, posters and scripts in every language that has it. Throws if the story
 * fails to parse or play. A file is rendered, and can throw, when its `text` is read.
 */
export function prerenderStoryFiles(
  name: string,
  { languages, palettes, site }: PrerenderOptions,
): readonly PrerenderedFile[] {
  const id = staticStoryBaseName(name)
  return languages.flatMap(({ guide }) => {
    const { lang } = guide
    const card = guide.cards.get(name)
    if (card === undefined) return []
    if (isArticle(name)) {
      const article = name === FAQ_PAGE ? buildFaqPage(card, guide) : buildArticlePage(card, lang)
      return [{ path: `guide/${lang}/${id}.html`, text: renderGuidePage(article, site) }]
    }
    const { page, story } = playGuideStory(card, lang)
    const stills = once(() => buildStoryStillFrames(story))
    const stillAt = (step: number) => defined(stills()[step], 'every step has a still frame')
    const posters = story.steps.map((step, i) =>
      once(() => serializePoster(drawStepPoster(story, step, stillAt(i)), palettes)),
    )
    const listTexts = (field: 'caption' | 'alt') => posters.map((poster) => poster()[field])
    return [
      lazyFile(`guide/${lang}/${id}.html`, () =>
        renderGuidePage(buildStaticStoryPage(card, page, story, guide, listTexts('alt')), site),
      ),
      lazyFile(
        captionsScriptPath(lang, id),
        () => captionsFile(lang, id, listTexts('caption'), listTexts('alt')).text,
      ),
      lazyFile(prebuiltStoryPath(lang, id), () => formatPrebuiltStoryScript(card.text, story)),
      ...story.steps.map((_, i) =>
        lazyFile(posterScriptPath(lang, id, i + 1), () =>
          buildLoadingPosterScript(name, story, i, stillAt(i)),
        ),
      ),
      ...posters.map((poster, i) => lazyFile(storyPosterPath(lang, id, i + 1), () => poster().svg)),
    ]
  })
}

/** Returns a file that is rendered when its text is first read. A server is asked for few of a story's files. */
function lazyFile(path: string, render: () => string): PrerenderedFile {
  const getText = once(render)
  return {
    path,
    get text() {
      return getText()
    },
  }
}

function once<T>(compute: () => T): () => T {
  let value: T | undefined
  return () => (value ??= compute())
}

function playGuideStory(
  { name, text }: GuidePageInfo,
  lang: Lang,
): { readonly page: ParsedStoryPage; readonly story: PlayedStory } {
  const opened = parseStory(text)
  if (!opened.ok) throw new Error(`guide/${lang}/${name}.md, ${formatStoryError(opened.error)}`)
  const { page, outline } = opened.value
  const played = playParsedStory(page, outline, { seed: 1, readSession })
  if (!played.ok) throw new Error(`guide/${lang}/${name}.md, ${formatStoryError(played.error.fault)}`)
  return { page, story: played.value }
}

/** Builds the script that supplies a story's captions and alt texts to `<etcd-scope>`. */
export function captionsFile(
  lang: Lang,
  id: string,
  captions: readonly string[],
  alts: readonly string[],
): PrerenderedFile {
  const text = `(self.etcdscopeCaptions??={})[${JSON.stringify(`${lang}/${id}`)}]=${JSON.stringify({ captions, alts })}\n`
  return { path: captionsScriptPath(lang, id), text }
}

/** Builds the guide's index page for each language, and `sitemap.xml` if the site URL is known. */
export function prerenderGuideIndexFiles({ languages, site }: PrerenderOptions): readonly PrerenderedFile[] {
  const lists = languages.map(({ guide }) => ({
    path: `guide/${guide.lang}/index.html`,
    text: renderGuidePage(buildGuideIndexPage(guide), site),
  }))
  if (site === null) return lists
  const pages = languages.flatMap(({ guide }) =>
    ['index', 'gallery', ...listPrerenderedStories(guide).map(staticStoryBaseName)].map(
      (name) => `${guide.lang}/${name}`,
    ),
  )
  const urls = [site, ...pages.map((page) => `${site}guide/${page}.html`)].map(
    (url) => `<url><loc>${url}</loc></url>`,
  )
  const map = `<?xml version="1.0" encoding="UTF-8"?>\n<urlset xmlns="http://www.sitemaps.org/schemas/sitemap/0.9">\n${urls.join('\n')}\n</urlset>\n`
  return [...lists, { path: 'sitemap.xml', text: map }]
}
