import type { PlayedStory } from '../../model/story/story.ts'
import { tryLoadTranslations } from '../i18n/translator.ts'

/**
 * Resolves to a guide response once the language of its story, if it has one, is loaded. A story's captions and goals
 * are formatted in its own language, which may differ from the page's.
 */
export async function loadStoryLanguage<R extends object>(response: R): Promise<R> {
  const { story } = response as { readonly story?: PlayedStory }
  if (story !== undefined) await tryLoadTranslations(story.lang)
  return response
}
