/**
 * The list of UI languages. Each has a folder `src/i18n/<lang>/` and a folder `guide/<lang>/`. This file holds only
 * what is needed to choose a language before its folder has loaded.
 */
export const LANGS = ['en', 'zh'] as const

/** How each language is named and recognized. `LANGS` is not derived from it, so that `etcd-scope.js` can leave it out. */
export const LANGUAGES = {
  en: { tag: 'en', name: 'English', shortName: 'EN', switchLabel: 'Switch to English', script: null },
  zh: { tag: 'zh-CN', name: '中文', shortName: '中', switchLabel: '切换到中文', script: /\p{Script=Han}/u },
} as const satisfies Readonly<Record<Lang, LanguageEntry>>

interface LanguageEntry {
  /** Value of the HTML `lang` attribute. */
  readonly tag: string
  /** The language's own name. Like `shortName` and `switchLabel`, it is written in that language. */
  readonly name: string
  readonly shortName: string
  readonly switchLabel: string
  /** Matches a character that identifies a text as this language. Null for languages in Latin script. */
  readonly script: RegExp | null
}

/** Code of a UI language, as used in URLs and folder names. */
export type Lang = (typeof LANGS)[number]

/** The language that stands in for one that is unknown, untranslated or fails to load. */
export const DEFAULT_LANG: Lang = 'en'

export function isLang(value: unknown): value is Lang {
  return LANGS.includes(value as Lang)
}

/** Returns the language for a BCP 47 tag such as `zh-Hans`, or the default language if there is none. */
export function langFromTag(tag: string): Lang {
  const [primary] = tag.toLowerCase().split(/[-_]/)
  return isLang(primary) ? primary : DEFAULT_LANG
}

/** Guesses the language of a text from its script. */
export function detectLang(text: string): Lang {
  return LANGS.find((lang) => LANGUAGES[lang].script?.test(text) === true) ?? DEFAULT_LANG
}

/** Returns the other languages, starting with the one after `lang` in the list. */
export function otherLangs(lang: Lang): readonly Lang[] {
  const index = LANGS.indexOf(lang)
  return [...LANGS.slice(index + 1), ...LANGS.slice(0, index)]
}

/** Picks a language's entry from the result of an `import.meta.glob` over the language folders. */
export function pickByLang<T>(modules: Readonly<Record<string, T>>, lang: Lang): T {
  return Object.entries(modules).find(([path]) => path.includes(`/${lang}/`))?.[1] as T
}
