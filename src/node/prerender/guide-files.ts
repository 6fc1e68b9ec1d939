import { readSession } from '../read-guide.ts'
import { defined } from '../../base/assert.ts'
import type { Lang } from '../../base/lang.ts'
import { storyPosterPath, captionsScriptPath } from '../../embed/frame-url.ts'
import { parseStory, playParsedStory } from '../../sim/story/play-story.ts'
import { loadingPosterPath } from '../../web/boot/story-poster.ts'
import { type GuidePageInfo, type Guide } from '../../story/guide/guide.ts'
import { formatStoryError } from '../../story/page/page.ts'
import { FAQ_PAGE, isArticle, isFaqEntry, pageNameToStoryRef } from '../../story/story-ref.ts'
import type { PlayedStory } from '../../story/story.ts'
import { serializePoster, type ThemePalettes } from '../../renderer/poster/poster.ts'
import { buildStoryStillFrames } from '../../worker/story/stills.ts'
import { encodePrebuiltStory, prebuiltStoryPath } from '../../web/session/story/prebuilt-story.ts'
import { buildArticlePage, buildFaqPage } from './article-page.ts'
import { renderGuidePage } from './page-template.ts'
import { drawStepPoster } from '../../renderer/poster/step-poster.ts'
import { buildLoadingPoster } from './story-poster.ts'

/** A generated static file, with its path relative to the site root. */
export interface PrerenderedFile {
  readonly path: string
  readonly text: string
}

export interface PrerenderOptions {
  /** The guide of each language to generate files for. */
  readonly guides: readonly Guide[]
  readonly palettes: ThemePalettes
}

/**
 * Returns the names of the stories that get posters: the scenes and lessons. The entries of the FAQ have none, because
 * they would add 5 MB to the package.
 */
export function listPrerenderedStories({ cards }: Guide): readonly string[] {
  return [...cards.values()]
    .filter(({ name, links }) => links === null && !isArticle(name) && !isFaqEntry(name))
    .map(({ name }) => name)
    .filter((name) => ['scene', 'lesson'].includes(pageNameToStoryRef(name).kind))
}

/** Returns the static page of every article in a guide. */
export function prerenderArticleFiles(guide: Guide): readonly PrerenderedFile[] {
  return [...guide.cards.values()]
    .filter(({ name }) => isArticle(name))
    .map((card) =>
      lazyFile(`guide/${guide.lang}/${card.name}.html`, () =>
        renderGuidePage(
          card.name === FAQ_PAGE ? buildFaqPage(card, guide) : buildArticlePage(card, guide.lang),
        ),
      ),
    )
}

/**
 * Plays one story and returns its posters and scripts in every language that has it. Throws if the story fails to parse
 * or play. A file is rendered, and can throw, when its `text` is read.
 */
export function prerenderStoryFiles(
  name: string,
  { guides, palettes }: PrerenderOptions,
): readonly PrerenderedFile[] {
  const { id } = pageNameToStoryRef(name)
  return guides.flatMap((guide) => {
    const { lang } = guide
    const card = guide.cards.get(name)
    if (card === undefined) return []
    const story = playGuideStory(card, lang)
    const stills = once(() => buildStoryStillFrames(story))
    const stillAt = (step: number) => defined(stills()[step], 'every step has a still frame')
    const posters = story.steps.map((step, i) =>
      once(() => serializePoster(drawStepPoster(story, step, stillAt(i)), palettes)),
    )
    const listTexts = (field: 'caption' | 'alt') => posters.map((poster) => poster()[field])
    return [
      lazyFile(
        captionsScriptPath(lang, id),
        () => captionsFile(lang, id, listTexts('caption'), listTexts('alt')).text,
      ),
      lazyFile(prebuiltStoryPath(lang, id), () => encodePrebuiltStory(card.text, story)),
      ...story.steps.map((_, i) =>
        lazyFile(loadingPosterPath(lang, id, i + 1), () => buildLoadingPoster(name, story, i, stillAt(i))),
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

function playGuideStory({ name, text }: GuidePageInfo, lang: Lang): PlayedStory {
  const opened = parseStory(text)
  if (!opened.ok) throw new Error(`guide/${lang}/${name}.md, ${formatStoryError(opened.error)}`)
  const { page, outline } = opened.value
  const played = playParsedStory(page, outline, { seed: 1, readSession })
  if (!played.ok) throw new Error(`guide/${lang}/${name}.md, ${formatStoryError(played.error.fault)}`)
  return played.value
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
