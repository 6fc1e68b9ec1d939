import { type Lang, LANGS, pickByLang } from '../../base/lang.ts'
import { ok, type Result } from '../../base/result.ts'
import {
  findStoryMarkdown,
  decodeStoryFromUrl,
  canonicalStoryRef,
  type StoryMarkdownSource,
  type Guide,
} from './guide.ts'
import { findRecordingName, type RecordedSession } from '../recorded-session.ts'
import { storyRefToPageName, type StoryUrlRef } from '../story-ref.ts'

type Pages<T> = Readonly<Record<string, T>>

// `tools/build/guide-chunks.ts` generates these modules. Each maps the names of a language's pages to their sources.
const WHOLE_GUIDES = import.meta.glob<Pages<string>>('../../../guide/*/index.md', {
  query: '?pages',
  import: 'default',
})
const PAGE_LOADERS = import.meta.glob<Pages<() => Promise<{ readonly default: string }>>>(
  '../../../guide/*/index.md',
  { query: '?loaders', import: 'default' },
)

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

/** Loads the source of the story that a URL names. */
export async function loadStoryMarkdown(
  source: StoryUrlRef,
  lang: Lang,
): Promise<Result<StoryMarkdownSource>> {
  if (source.kind === 'story') return decodeStoryFromUrl(source)
  const single = LOADED.has(lang) ? null : await loadSinglePage(source, lang)
  if (single !== null) return ok(single)
  let found = findStoryMarkdown(await loadGuide(lang), source)
  for (const other of fallbackLangs(lang))
    if (!found.ok) found = findStoryMarkdown(await loadGuide(other), source)
  return found
}

/** Loads the session that a page replays. Resolves to undefined if it names none, or an unknown one. */
export async function loadRecordedSession(page: string): Promise<RecordedSession | undefined> {
  return SESSIONS.get(findRecordingName(page) ?? '')?.()
}

/**
 * Loads one story without the rest of the guide. Returns null if the whole guide is needed: for a playlist, the FAQ,
 * an unknown name, or offline.
 */
async function loadSinglePage(source: StoryUrlRef, lang: Lang): Promise<StoryMarkdownSource | null> {
  const name = storyRefToPageName(source)
  try {
    const loaders = await pickByLang(PAGE_LOADERS, lang)()
    const text = Object.hasOwn(loaders, name) ? (await loaders[name]?.())?.default : undefined
    return text === undefined ? null : { source: canonicalStoryRef(name, source), text }
  } catch {
    return null
  }
}

async function pagesOf(lang: Lang): Promise<ReadonlyMap<string, string>> {
  return new Map(Object.entries(await pickByLang(WHOLE_GUIDES, lang)()))
}

/** Returns the other languages in list order, so that the default language comes first. */
function fallbackLangs(lang: Lang): readonly Lang[] {
  return LANGS.filter((other) => other !== lang)
}
