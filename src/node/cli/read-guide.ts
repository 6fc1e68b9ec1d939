import { readdirSync, readFileSync } from 'node:fs'

import type { Lang } from '../../base/lang.ts'
import type { Guide } from '../../model/story/guide.ts'
import { buildGuide } from '../../model/story/build-guide.ts'

const GUIDE_CACHE = new Map<Lang, Guide>()

/** Reads the built-in stories of one language from `guide/`. The result is cached. */
export function readGuide(lang: Lang): Guide {
  const known = GUIDE_CACHE.get(lang)
  if (known !== undefined) return known
  const folder = new URL(`../../../guide/${lang}/`, import.meta.url)
  const files = readdirSync(folder).filter((file) => file.endsWith('.md'))
  const pages = files
    .sort()
    .map((file) => [file.slice(0, -3), readFileSync(new URL(file, folder), 'utf8')] as const)
  const guide = buildGuide(lang, new Map(pages))
  GUIDE_CACHE.set(lang, guide)
  return guide
}
