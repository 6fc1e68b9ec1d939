import type { Lang } from '../../base/lang.ts'

const SEPARATORS = { en: [', ', ' and '], zh: ['、', ' 和 '] } as const

/** Joins items into a natural-language list: `a, b and c` or `a、b 和 c`. */
export function formatList(items: readonly string[], lang: Lang = 'en'): string {
  const [comma, and] = SEPARATORS[lang]
  return items.length < 2 ? items.join('') : `${items.slice(0, -1).join(comma)}${and}${items.at(-1)}`
}
