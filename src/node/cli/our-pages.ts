import { readdirSync, readFileSync } from 'node:fs'

import type { Lang } from '../../base/lang.ts'
import type { Guide } from '../../model/story/guide.ts'
import { guideOf } from '../../model/story/read-guide.ts'

const READ = new Map<Lang, Guide>()

/** Our own stories, from the files of `guide/`. */
export function readGuide(lang: Lang): Guide {
  const known = READ.get(lang)
  if (known !== undefined) return known
  const folder = new URL(`../../../guide/${lang}/`, import.meta.url)
  const files = readdirSync(folder).filter((file) => file.endsWith('.md'))
  const pages = files
    .sort()
    .map((file) => [file.slice(0, -3), readFileSync(new URL(file, folder), 'utf8')] as const)
  const guide = guideOf(lang, new Map(pages))
  READ.set(lang, guide)
  return guide
}
