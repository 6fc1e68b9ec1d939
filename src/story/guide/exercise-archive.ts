import { getOwn } from '../../base/get-own.ts'
import { DEFAULT_LANG, type Lang } from '../../base/lang.ts'
import { err, ok, type Result } from '../../base/result.ts'
import type { ARCHIVED_EXERCISES } from '../../migrations/exercise-texts.ts'
import type { StoryUrlRef } from '../story-ref.ts'
import type { StoryMarkdownSource } from './guide.ts'

/** Loads the text of an exercise at `source.version`. The error is in English. Rejects if the chunk cannot be loaded. */
export async function loadArchivedExercise(
  source: StoryUrlRef,
  lang: Lang,
): Promise<Result<StoryMarkdownSource>> {
  const archive = await import('../../migrations/exercise-texts.ts')
  return findArchivedExercise(archive.ARCHIVED_EXERCISES, source, lang)
}

/** Finds the text of an exercise at `source.version` in the archive, which a page loads only when it needs it. */
export function findArchivedExercise(
  archive: typeof ARCHIVED_EXERCISES,
  source: StoryUrlRef,
  lang: Lang,
): Result<StoryMarkdownSource> {
  const { id, version = 1 } = source
  const texts = getOwn(archive, id)?.[version]
  const text = texts?.[lang] ?? texts?.[DEFAULT_LANG]
  return text === undefined
    ? err(`version ${version} of the exercise "${id.slice(0, 40)}" needs a newer release of etcdscope`)
    : ok({ source, text })
}
