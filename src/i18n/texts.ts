import { DEFAULT_LANG, type Lang } from '../base/lang.ts'

/** Returns a module's texts in a language, or in English while that translation is not loaded. */
export type Texts<T> = (lang: Lang) => T

const loaders: ((lang: Lang) => Promise<void>)[] = []
const loadedLangs = new Set<Lang>([DEFAULT_LANG])

/**
 * Declares a translated module. English is bundled with the caller, and `loadTranslations` fetches the other languages.
 * @param importTranslation Imports a module that exports `texts`. The bundlers expand a template such as
 *   `./${lang}/help.ts` into one chunk per language.
 */
export function defineTexts<T>(english: T, importTranslation: (lang: Lang) => Promise<unknown>): Texts<T> {
  const byLang = new Map([[DEFAULT_LANG, english]])
  loaders.push(async (lang) => {
    if (!byLang.has(lang)) byLang.set(lang, ((await importTranslation(lang)) as { texts: T }).texts)
  })
  return (lang) => byLang.get(lang) ?? english
}

/** Loads a language for every module declared so far. Rejects if a chunk fails to load, and can then be retried. */
export async function loadTranslations(lang: Lang): Promise<void> {
  // A lazy chunk may declare more modules in the meantime.
  for (let done = 0; done < loaders.length;) {
    const batch = loaders.slice(done)
    await Promise.all(batch.map((load) => load(lang)))
    done += batch.length
  }
  loadedLangs.add(lang)
}

/** Like `loadTranslations`, for callers that can continue in English if loading fails. */
export function tryLoadTranslations(lang: Lang): Promise<void> {
  return loadTranslations(lang).catch(() => undefined)
}

/**
 * Waits for an `import()`, and then for the texts that it declares, in every language that is already loaded. Texts that fail
 * to load stay in English, and the next call tries them again.
 */
export async function withTranslations<T>(importing: Promise<T>): Promise<T> {
  const imported = await importing
  await Promise.all([...loadedLangs].map(tryLoadTranslations))
  return imported
}

/** Returns `lang` if it has been loaded, or else the default language. */
export function loadedLangOrDefault(lang: Lang): Lang {
  return loadedLangs.has(lang) ? lang : DEFAULT_LANG
}
