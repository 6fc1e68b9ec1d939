import type { Lang } from '../../base/lang.ts'

export const LANGS: readonly Lang[] = ['en', 'zh']

/** Texts of one area: plain, or a function of named parameters. */
export type Area = Readonly<Record<string, string | ((p: never) => string)>>

/** The same area in another language: the same keys, the same parameters. */
export type Catalogue<A extends Area> = {
  readonly [K in keyof A]: A[K] extends (p: infer P) => string ? (p: P) => string : string
}

/** Stands where a Chinese text should, and nobody has written it yet: the page says it in English until somebody does. */
export function inEnglish<T>(text: T): T {
  return text
}

/**
 * Texts of a part of the page that is loaded late, such as a lens: both languages come with it, and the first script
 * holds neither.
 */
export interface AreaTexts<A extends Area> {
  readonly en: A
  readonly zh: Catalogue<A>
}

/** `t('size')`, `t('segments', { n: 2 })`: reads one area. */
export interface AreaT<A extends Area> {
  <K extends keyof A & string>(
    key: K,
    ...params: A[K] extends (p: infer P) => string ? [params: P] : []
  ): string
  readonly lang: Lang
}
