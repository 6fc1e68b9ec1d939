import { useEffect, useState } from 'react'

import type { Lang } from '../../base/lang.ts'
import type { Guide } from '../../model/story/guide.ts'
import { pageName, type StorySource } from '../../model/story/source.ts'
import type { TermId } from '../../model/story/terms.ts'
import type { TermTexts } from './en/terms.ts'

/** The words that the page explains, in one language. */
export interface Glossary {
  readonly lang: Lang
  readonly terms: Readonly<Record<TermId, TermTexts>>
}

export async function loadGlossary(lang: Lang): Promise<Glossary> {
  const { terms } = await (lang === 'zh' ? import('./zh/terms.ts') : import('./en/terms.ts'))
  return { lang, terms }
}

/** Both come when they are first needed: null until then, and those of the language before stay meanwhile. `lang` is null while nobody needs them. */
export const useGlossary = hookOf(loadGlossary)
export const useGuide = hookOf(async (lang) =>
  (await import('../../model/story/load-guide.ts')).loadGuide(lang),
)

function hookOf<T>(load: (lang: Lang) => Promise<T>): (lang: Lang | null) => T | null {
  const loaded = new Map<Lang, T>()
  return function useLoaded(lang) {
    const [value, setValue] = useState<T | null>(() => (lang === null ? null : (loaded.get(lang) ?? null)))
    useEffect(() => {
      if (lang === null) return
      let wanted = true
      const take = (come: T): void => {
        loaded.set(lang, loaded.get(lang) ?? come)
        if (wanted) setValue(loaded.get(lang) ?? come)
      }
      // Who is offline keeps the language that he has.
      void load(lang).then(take, () => undefined)
      return () => void (wanted = false)
    }, [lang])
    return value
  }
}

/** Of one of our pages; empty while the guide has not come. */
export function titleOf(source: StorySource, guide: Guide | null): string {
  return guide?.cards.get(pageName(source))?.title ?? ''
}
