import { useEffect, useState } from 'react'

import type { Lang } from '../../../base/lang.ts'
import type { Guide } from '../../../story/guide/guide.ts'
import { loadGuide } from '../../../story/guide/load-guide.ts'
import { storyRefToPageName, type StoryUrlRef } from '../../../story/story-ref.ts'
import { loadTranslations } from '../../../i18n/translator.ts'

/**
 * Loads the guide on first use. Returns null until it has loaded, and keeps the previous language during a switch. Pass
 * a null `lang` to defer loading.
 */
export const useGuide = createLoaderHook(loadGuide)

/** Loads the texts of a language other than the page's. Returns the language that has loaded, as `useGuide` does its guide. */
export const useLoadedLang = createLoaderHook((lang) => loadTranslations(lang).then(() => lang))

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
