import type { StillFrame } from '../../src/story/queries.ts'
import { buildStoryStillFrames } from '../../src/worker/story/stills.ts'
import { playBuiltInStory } from './play-story.ts'

const STILLS = new Map<string, readonly StillFrame[]>()

/** Returns the still frames of a built-in story, built once for all tests. They are the same in every language. */
export function getStoryStills(name: string): readonly StillFrame[] {
  const stills = STILLS.get(name) ?? buildStoryStillFrames(playBuiltInStory(name))
  STILLS.set(name, stills)
  return stills
}
