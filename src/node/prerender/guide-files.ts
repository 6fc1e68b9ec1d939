import { defined } from '../../base/assert.ts'
import type { Lang } from '../../base/lang.ts'
import { CARD, posterPath, wordsPath } from '../../embed/element/frame-address.ts'
import { openStory, playOutline } from '../../sim/story/play-story.ts'
import { posterScript } from '../../web/boot/story-poster.ts'
import { plain } from '../../web/i18n/part.ts'
import { proseParts } from '../../web/i18n/prose-parts.ts'
import type { Glossary } from '../../web/i18n/story-texts.ts'
import type { PageCard, Guide } from '../../model/story/guide.ts'
import { faultText, proseText, type Page } from '../../model/story/page.ts'
import type { PlayedStop, PlayedStory } from '../../model/story/story.ts'
import { posterOf, type Palettes } from '../../web/ui/embed-dialog/poster.ts'
import { shelfPage } from '../../web/ui/bug-catalog/shelf-page.ts'
import { SHELF_TEXTS } from '../../web/ui/bug-catalog/shelf-texts.ts'
import { stillsOf } from '../../worker/guide/stills.ts'
import type { Html } from './html.ts'
import { indexPage } from './index-page.ts'
import { fileOf } from './page-frame.ts'
import { posedStop } from './posed.ts'
import { fileName, isRead, storyPage, storyText } from './story-pages.ts'
import { posterScriptOf } from './story-poster.ts'
import { twoRunsPoster } from './two-runs-poster.ts'

/** A file of the site. */
export interface GuideFile {
  readonly path: string
  readonly text: string
}

export interface HowWritten {
  /** In every language that pages are wanted in. */
  readonly languages: readonly { readonly guide: Guide; readonly glossary: Glossary }[]
  readonly palettes: Palettes
  /** Address that the site will have, with a slash at its end; null while nobody knows it. */
  readonly site: string | null
}

/** Names of the stories that have a page to be read. */
export function pagedIn({ cards }: Guide): readonly string[] {
  return [...cards.keys()].filter(isRead)
}

/** Plays one story and writes its page and its pictures, in each language that has it. Throws when no seed tells it. */
export function filesOf(name: string, { languages, palettes, site }: HowWritten): readonly GuideFile[] {
  const id = fileName(name)
  return languages.flatMap(({ guide, glossary }) => {
    const { lang } = guide
    const card = guide.cards.get(name)
    if (card === undefined) return []
    const { page, story } = playedOf(card, lang)
    const textOf = (other: string): Html => {
      const chapter = defined(guide.cards.get(other), 'a lecture names our own stories')
      const played = playedOf(chapter, lang)
      return storyText(chapter, played.page, played.story)
    }
    const said = story.stops.map(({ say, facts }) => plain(proseParts(say, facts, lang)))
    const stills = stillsOf(story)
    const posters = stills.flatMap((still, place) =>
      ([null, 'all'] as const).map((signs) => {
        const stop = story.stops[place] as PlayedStop
        const posed = posedStop(stop, still, signs === 'all', glossary)
        const alone = { lang, palettes, ratio: 3 / 2, selected: null }
        return {
          path: posterPath(lang, id, place + 1, signs),
          text: twoRunsPoster(story, stop, posed, palettes) ?? posterOf(posed, alone).svg,
        }
      }),
    )
    return [
      { path: `guide/${lang}/${id}.html`, text: fileOf(storyPage(card, page, story, guide, textOf), site) },
      wordsFile(lang, id, said),
      ...stills.map((still, step) => ({
        path: posterScript(lang, id, step + 1),
        text: posterScriptOf(name, story, step, still),
      })),
      ...posters,
      ...cardFiles(name, story, guide, posters),
    ]
  })
}

function playedOf(
  { name, text }: PageCard,
  lang: Lang,
): { readonly page: Page; readonly story: PlayedStory } {
  const opened = openStory(text)
  if (!opened.ok) throw new Error(`guide/${lang}/${name}.md, ${faultText(opened.error)}`)
  const { page, outline } = opened.value
  const played = playOutline(page, outline, { seed: 1 })
  if (!played.ok) throw new Error(`guide/${lang}/${name}.md, ${faultText(played.error.fault)}`)
  return { page, story: played.value }
}

/** It tells `<etcd-scope>` what to say. */
function wordsFile(lang: Lang, id: string, words: readonly string[]): GuideFile {
  const text = `(self.etcdscopeSaid??={})[${JSON.stringify(`${lang}/${id}`)}]=${JSON.stringify(words)}\n`
  return { path: wordsPath(lang, id), text }
}

/** For `<etcd-scope bug="…">`: the first picture of both runs, and what the shelf says of the bug. None for another story. */
function cardFiles(
  name: string,
  { stops }: PlayedStory,
  guide: Guide,
  posters: readonly GuideFile[],
): readonly GuideFile[] {
  const { lang } = guide
  const row = shelfPage(guide).rows.find((one) => one.name === name)
  if (row === undefined) return []
  const path = posterPath(lang, name, stops.findIndex(({ beside }) => beside !== null) + 1)
  const { text } = defined(
    posters.find((one) => one.path === path),
    'the story of a bug has two runs',
  )
  const { title, sentence, releases, shelved } = row
  const words = [
    title,
    proseText(sentence),
    SHELF_TEXTS[lang][shelved.rest === undefined ? 'inReleases' : 'inReleasesOrPart']({ releases }),
    String(shelved.bug.issue),
  ]
  return [{ path: posterPath(lang, name, CARD), text }, wordsFile(lang, `${name}-${CARD}`, words)]
}

/** The lists of all pages. */
export function listFiles({ languages, site }: HowWritten): readonly GuideFile[] {
  const lists = languages.map(({ guide }) => ({
    path: `guide/${guide.lang}/index.html`,
    text: fileOf(indexPage(guide), site),
  }))
  if (site === null) return lists
  const pages = languages.flatMap(({ guide }) =>
    ['index', ...pagedIn(guide).map(fileName)].map((name) => `${guide.lang}/${name}`),
  )
  const urls = [site, ...pages.map((page) => `${site}guide/${page}.html`)].map(
    (url) => `<url><loc>${url}</loc></url>`,
  )
  const map = `<?xml version="1.0" encoding="UTF-8"?>\n<urlset xmlns="http://www.sitemaps.org/schemas/sitemap/0.9">\n${urls.join('\n')}\n</urlset>\n`
  return [...lists, { path: 'sitemap.xml', text: map }]
}
