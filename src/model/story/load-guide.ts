import type { Lang } from '../../base/lang.ts'
import { ok, type Result } from '../../base/result.ts'
import { findPage, isPlayed, linkedText, sourceIn, type FoundPage, type Guide } from './guide.ts'
import { pageName, type StorySource } from './source.ts'

const LOADED = new Map<Lang, Guide>()

/** Our pages, for the page in a browser; Node reads the files (`cli/our-pages.ts`). Rejects where they cannot be loaded. */
export async function loadGuide(lang: Lang): Promise<Guide> {
  const known = LOADED.get(lang)
  if (known !== undefined) return known
  // It brings the reader of Markdown, which one story does not need here: the worker reads that.
  const [pages, { guideOf }] = await Promise.all([pagesOf(lang), import('./read-guide.ts')])
  let guide = guideOf(lang, pages)
  // A story in one language alone is shown in that one.
  if (guide.groups.some(({ links }) => links.some(({ name }) => !pages.has(name))))
    guide = guideOf(lang, new Map([...(await pagesOf(otherThan(lang))), ...pages]))
  LOADED.set(lang, guide)
  return guide
}

/** The text of what an address names. */
export async function loadPage(source: StorySource, lang: Lang): Promise<Result<FoundPage>> {
  if (source.kind === 'story') return linkedText(source)
  const alone = LOADED.has(lang) ? null : await loadAlone(source, lang)
  if (alone !== null) return ok(alone)
  const found = findPage(await loadGuide(lang), source)
  return found.ok ? found : findPage(await loadGuide(otherThan(lang)), source)
}

/** A story needs no other page. A lecture does, and so does the refusal of a name; without a network there is only the whole guide. */
async function loadAlone(source: StorySource, lang: Lang): Promise<FoundPage | null> {
  const name = pageName(source)
  try {
    const { EACH_PAGE } = await (lang === 'zh'
      ? import('./bundled/zh-one.ts')
      : import('./bundled/en-one.ts'))
    const text = await EACH_PAGE[`../../../../guide/${lang}/${name}.md`]?.()
    return text !== undefined && isPlayed(text) ? { source: sourceIn(name, source), text } : null
  } catch {
    return null
  }
}

async function pagesOf(lang: Lang): Promise<ReadonlyMap<string, string>> {
  const { PAGES } = await (lang === 'zh' ? import('./bundled/zh.ts') : import('./bundled/en.ts'))
  return new Map(Object.entries(PAGES).map(([path, text]) => [path.replaceAll(/^.*\/|\.md$/g, ''), text]))
}

function otherThan(lang: Lang): Lang {
  return lang === 'en' ? 'zh' : 'en'
}
