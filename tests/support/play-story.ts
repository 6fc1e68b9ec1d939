import { defined } from '../../src/base/assert.ts'
import type { Lang } from '../../src/base/lang.ts'
import { readGuide, readSession } from '../../src/node/read-guide.ts'
import { playStory, type PlayStoryOptions } from '../../src/sim/story/play-story.ts'
import { formatStoryError } from '../../src/story/page/page.ts'
import type { PlayedStoryRun, PlayedStory } from '../../src/story/story.ts'

const STORY_CACHE = new Map<string, PlayedStory>()

/** Plays a built-in story, caching the result across tests. */
export function playBuiltInStory(
  name: string,
  { lang = 'en', seed = 1 }: { readonly lang?: Lang; readonly seed?: number } = {},
): PlayedStory {
  const key = `${name} ${lang} ${seed}`
  const story =
    STORY_CACHE.get(key) ?? playStoryOrThrow(readGuide(lang).cards.get(name)?.text ?? '', { seed })
  STORY_CACHE.set(key, story)
  return story
}

/** Returns the run in which a built-in story starts. */
export function firstStoryRun(name: string, seed = 1): PlayedStoryRun {
  const { runs, steps } = playBuiltInStory(name, { seed })
  return defined(runs[steps[0]?.run ?? 0], 'a story has a run')
}

/** Plays a story from its source text. Throws if the story is invalid. */
export function playStoryOrThrow(text: string, options: PlayStoryOptions = { seed: 1 }): PlayedStory {
  const story = playStory(text, { readSession, ...options })
  if (!story.ok)
    throw new Error(`${/^# .*/m.exec(text)?.[0] ?? 'no title'}, ${formatStoryError(story.error)}`)
  return story.value
}
