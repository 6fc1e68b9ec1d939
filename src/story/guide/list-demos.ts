import { parseFrontMatter } from '../page/parse-page.ts'
import { isDemo, pageNameToStoryRef } from '../story-ref.ts'
import { type GuidePageInfo, findTitle } from './guide.ts'

/** An entry of the playground's *Show me* list. */
export interface DemoListing {
  /** The ID is public: `#demo=<id>` plays `demo-<id>.md`. */
  readonly id: string
  readonly title: string
  /** The name of its pictogram. Demos without one are folded away below the others. */
  readonly icon: string | null
}

/** Lists the demos among pages, by their `order` and then by name. Throws `StoryError` for invalid front matter. */
export function listDemos(pages: Iterable<Pick<GuidePageInfo, 'name' | 'text'>>): readonly DemoListing[] {
  return [...pages]
    .filter(({ name }) => isDemo(name))
    .map(({ name, text }) => ({ name, text, ...parseFrontMatter(text).head }))
    .sort(
      (a, b) =>
        Number(a.order?.[0] ?? Infinity) - Number(b.order?.[0] ?? Infinity) || (a.name < b.name ? -1 : 1),
    )
    .map(({ name, text, icon }) => ({
      id: pageNameToStoryRef(name).id,
      title: findTitle(text) ?? name,
      icon: icon?.[0] ?? null,
    }))
}
