import type { Lang } from '../../base/lang.ts'
import { ok, type Result } from '../../base/result.ts'
import {
  findPage,
  isStoryPage,
  decodeLinkedStory,
  canonicalSource,
  type FoundPage,
  type Guide,
} from './guide.ts'
import { sourceToPageName, type StorySource } from './source.ts'

const LOADED = new Map<Lang, Guide>()

/** Loads the built-in guide in the browser; Node reads the files directly. Rejects if the chunks cannot be loaded. */
export async function loadGuide(lang: Lang): Promise<Guide> {
  const cached = LOADED.get(lang)
  if (cached !== undefined) return cached
  // Import lazily, because this pulls in the Markdown parser. Playing a single story does not need it here, since the
  // worker parses that.
  const [pages, { buildGuide }] = await Promise.all([pagesOf(lang), import('./build-guide.ts')])
  let guide = buildGuide(lang, pages)
  // Fall back to the other language for stories that are not translated.
  if (guide.groups.some(({ links }) => links.some(({ name }) => !pages.has(name))))
    guide = buildGuide(lang, new Map([...(await pagesOf(otherLang(lang))), ...pages]))
  LOADED.set(lang, guide)
  return guide
}

/** Loads the source of the story that a URL names. */
export async function loadPage(source: StorySource, lang: Lang): Promise<Result<FoundPage>> {
  if (source.kind === 'story') return decodeLinkedStory(source)
  const single = LOADED.has(lang) ? null : await loadSinglePage(source, lang)
  if (single !== null) return ok(single)
  const found = findPage(await loadGuide(lang), source)
  return found.ok ? found : findPage(await loadGuide(otherLang(lang)), source)
}

/**
 * Loads one story without the rest of the guide. Returns null if the whole guide is needed: for a playlist, for an
 * unknown name, or offline.
 */
async function loadSinglePage(source: StorySource, lang: Lang): Promise<FoundPage | null> {
  const name = sourceToPageName(source)
  try {
    const { PAGE_LOADERS } = await (lang === 'zh'
      ? import('./bundled/zh-one.ts')
      : import('./bundled/en-one.ts'))
    const text = await PAGE_LOADERS[`../../../../guide/${lang}/${name}.md`]?.()
    return text !== undefined && isStoryPage(text) ? { source: canonicalSource(name, source), text } : null
  } catch {
    return null
  }
}

async function pagesOf(lang: Lang): Promise<ReadonlyMap<string, string>> {
  const { PAGE_SOURCES } = await (lang === 'zh' ? import('./bundled/zh.ts') : import('./bundled/en.ts'))
  return new Map(
    Object.entries(PAGE_SOURCES).map(([path, text]) => [path.replaceAll(/^.*\/|\.md$/g, ''), text]),
  )
}

function otherLang(lang: Lang): Lang {
  return lang === 'en' ? 'zh' : 'en'
}
