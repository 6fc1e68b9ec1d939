import type { Lang } from '../../base/lang.ts'

const BETWEEN = { en: [', ', ' and '], zh: ['、', ' 和 '] } as const

/** `a, b and c`, `a、b 和 c` */
export function listOf(items: readonly string[], lang: Lang = 'en'): string {
  const [comma, and] = BETWEEN[lang]
  return items.length < 2 ? items.join('') : `${items.slice(0, -1).join(comma)}${and}${items.at(-1)}`
}
