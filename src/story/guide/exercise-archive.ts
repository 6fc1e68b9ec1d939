import { getOwn } from '../../base/get-own.ts'
import { DEFAULT_LANG, type Lang } from '../../base/lang.ts'
import { err, ok, type Result } from '../../base/result.ts'
import type { StoryUrlRef } from '../story-ref.ts'
import type { StoryMarkdownSource } from './guide.ts'

/** Loads the text of an exercise at `source.version`. The error is in English. Rejects if the chunk cannot be loaded. */
export async function loadArchivedExercise(
  source: StoryUrlRef,
  lang: Lang,
): Promise<Result<StoryMarkdownSource>> {
  const { ARCHIVED_EXERCISES } = await import('../../migrations/exercise-texts.ts')
  const { id, version = 1 } = source
  const texts = getOwn(ARCHIVED_EXERCISES, id)?.[version]
  const text = texts?.[lang] ?? texts?.[DEFAULT_LANG]
  return text === undefined
    ? err(`version ${version} of the exercise "${id.slice(0, 40)}" needs a newer release of etcdscope`)
    : ok({ source, text })
}
