import { useEffect, useState } from 'react'

import type { Lang } from '../../../base/lang.ts'
import type { Guide } from '../../../story/guide/guide.ts'
import { storyRefToPageName, type StoryUrlRef } from '../../../story/story-ref.ts'
import type { GlossaryTermId } from '../../../story/guide/terms.ts'
import type { GlossaryEntry } from '../../../i18n/en/glossary.ts'
import { loadTranslations, loadLazyTexts, getLanguagePack } from '../../../i18n/translator.ts'

export interface Glossary {
  readonly lang: Lang
  readonly terms: Readonly<Record<GlossaryTermId, GlossaryEntry>>
}

export async function loadGlossary(lang: Lang): Promise<Glossary> {
  await Promise.all([loadLazyTexts(), loadTranslations(lang)])
  return { lang, terms: getLanguagePack(lang).glossary }
}

export async function loadGuide(lang: Lang): Promise<Guide> {
  return (await import('../../../story/guide/load-guide.ts')).loadGuide(lang)
}

/**
 * Hooks that load the glossary and the guide on first use. They return null until loaded and keep the previous language
 * during a switch. Pass a null `lang` to defer loading.
 */
export const useGlossary = createLoaderHook(loadGlossary)
export const useGuide = createLoaderHook(loadGuide)

function createLoaderHook<T>(load: (lang: Lang) => Promise<T>): (lang: Lang | null) => T | null {
  const loaded = new Map<Lang, T>()
  return function useLoaded(lang) {
    const [value, setValue] = useState<T | null>(() => (lang === null ? null : (loaded.get(lang) ?? null)))
    useEffect(() => {
      if (lang === null) return
      let isCurrent = true
      const onLoaded = (result: T): void => {
        loaded.set(lang, loaded.get(lang) ?? result)
        if (isCurrent) setValue(loaded.get(lang) ?? result)
      }
      // If loading fails, for example offline, keep the current language.
      void load(lang).then(onLoaded, () => undefined)
      return () => void (isCurrent = false)
    }, [lang])
    return value
  }
}

/** Returns the title of a built-in story, or an empty string until the guide has loaded. */
export function getStoryTitle(source: StoryUrlRef, guide: Guide | null): string {
  return guide?.cards.get(storyRefToPageName(source))?.title ?? ''
}
