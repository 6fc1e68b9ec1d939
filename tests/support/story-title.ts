import type { Lang } from '../../src/base/lang.ts'
import { readGuide } from '../../src/node/read-guide.ts'

/** Returns the title of a guide page, such as `lesson-votes`. Throws if there is no such page. */
export function storyTitle(name: string, lang: Lang = 'en'): string {
  const card = readGuide(lang).cards.get(name)
  if (card === undefined) throw new Error(`guide/${lang} has no page "${name}"`)
  return card.title
}
