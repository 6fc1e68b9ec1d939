import { defined } from '../src/base/assert.ts'
import { readGuide } from '../src/node/cli/our-pages.ts'
import { playStory, type HowPlayed } from '../src/sim/story/play-story.ts'
import { faultText } from '../src/model/story/page.ts'
import type { PlayedRun, PlayedStory } from '../src/model/story/story.ts'

const PLAYED = new Map<string, PlayedStory>()

/** One of our stories in English, played once for all tests that ask for it. */
export function ourStory(name: string, seed = 1): PlayedStory {
  const key = `${name} ${seed}`
  const story = PLAYED.get(key) ?? played(readGuide('en').cards.get(name)?.text ?? '', { seed })
  PLAYED.set(key, story)
  return story
}

/** The run in which it begins. */
export function firstRun(name: string, seed = 1): PlayedRun {
  const { runs, stops } = ourStory(name, seed)
  return defined(runs[stops[0]?.run ?? 0], 'a story has a run')
}

/** Throws where the story is broken. */
export function played(text: string, how: HowPlayed = { seed: 1 }): PlayedStory {
  const story = playStory(text, how)
  if (!story.ok) throw new Error(`${/^# .*/m.exec(text)?.[0] ?? 'no title'}, ${faultText(story.error)}`)
  return story.value
}
