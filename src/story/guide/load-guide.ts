import { defined } from '../../base/assert.ts'
import { fromBase64url } from '../../base/bytes.ts'
import { type Lang, LANGS, pickByLang, DEFAULT_LANG } from '../../base/lang.ts'
import type { Result } from '../../base/result.ts'
import { inflateTrustedText } from '../../model/recording/text-link.ts'
import { loadArchivedExercise } from './exercise-archive.ts'
import { findStoryMarkdown, decodeStoryFromUrl, type StoryMarkdownSource, type Guide } from './guide.ts'
import { findRecordingName, type RecordedSession } from '../recorded-session.ts'
import { isFaqEntry, type StoryUrlRef } from '../story-ref.ts'
import type { DemoListing } from './list-demos.ts'

// `tools/build/guide-chunks.ts` generates these modules. They have a language's compressed pages, the names of its stories,
// and the list of its demos.
const WHOLE_GUIDES = import.meta.glob<string>('../../../guide/*/index.md', {
  query: '?pages',
  import: 'default',
})
const STORY_NAMES = import.meta.glob<readonly string[]>('../../../guide/*/index.md', {
  query: '?stories',
  import: 'default',
  eager: true,
})

const DEMO_LISTS = import.meta.glob<readonly DemoListing[]>('../../../guide/*/index.md', {
  query: '?demos',
  import: 'default',
  eager: true,
})
/** The loaders of the features' recorded sessions, by name. */
const SESSIONS = new Map(
  Object.entries(
    import.meta.glob<RecordedSession>('../../features/*/recordings/*.json', { import: 'default' }),
  ).map(([path, load]) => [path.replace(/^.*\/|\.json$/g, ''), load]),
)

const LOADED = new Map<Lang, Guide>()

/** Loads the built-in guide in the browser; Node reads the files directly. Rejects if the chunks cannot be loaded. */
export async function loadGuide(lang: Lang): Promise<Guide> {
  const cached = LOADED.get(lang)
  if (cached !== undefined) return cached
  // Import lazily, because this pulls in the Markdown parser. Playing a single story does not need it here, since the
  // worker parses that.
  const [own, { buildGuide }] = await Promise.all([pagesOf(lang), import('./build-guide.ts')])
  let pages = own
  let guide = buildGuide(lang, pages, [...SESSIONS.keys()])
  // Fall back to the other languages for stories that are not translated.
  for (const other of fallbackLangs(lang)) {
    if (guide.groups.every(({ links }) => links.every(({ name }) => pages.has(name)))) break
    pages = new Map([...(await pagesOf(other)), ...pages])
    guide = buildGuide(lang, pages, [...SESSIONS.keys()])
  }
  LOADED.set(lang, guide)
  return guide
}

/** Returns whether a page is a story with a prebuilt file. A playlist and an unknown name need the whole guide. */
export function isPrebuilt(name: string, lang: Lang): boolean {
  return isFaqEntry(name) || [lang, DEFAULT_LANG].some((one) => pickByLang(STORY_NAMES, one).includes(name))
}

/** Returns the *Show me* list. A demo that is not translated has its title in the default language. */
export function getDemoList(lang: Lang): readonly DemoListing[] {
  const own = pickByLang(DEMO_LISTS, lang)
  return pickByLang(DEMO_LISTS, DEFAULT_LANG).map((demo) => own.find(({ id }) => id === demo.id) ?? demo)
}

/** Loads the source of the story that a URL names. */
export async function loadStoryMarkdown(
  source: StoryUrlRef,
  lang: Lang,
): Promise<Result<StoryMarkdownSource>> {
  if (source.kind === 'story') return decodeStoryFromUrl(source)
  if (source.version !== undefined) return loadArchivedExercise(source, lang)
  let found = findStoryMarkdown(await loadGuide(lang), source)
  for (const other of fallbackLangs(lang))
    if (!found.ok) found = findStoryMarkdown(await loadGuide(other), source)
  return found
}

/** Loads the session that a page replays. Resolves to undefined if it names none, or an unknown one. */
export async function loadRecordedSession(page: string): Promise<RecordedSession | undefined> {
  return SESSIONS.get(findRecordingName(page) ?? '')?.()
}

async function pagesOf(lang: Lang): Promise<ReadonlyMap<string, string>> {
  const deflated = defined(
    fromBase64url(await pickByLang(WHOLE_GUIDES, lang)()),
    'the build has encoded the guide',
  )
  return new Map(JSON.parse(inflateTrustedText(deflated)) as readonly (readonly [string, string])[])
}

/** Returns the other languages in list order, so that the default language comes first. */
function fallbackLangs(lang: Lang): readonly Lang[] {
  return LANGS.filter((other) => other !== lang)
}
