import { expect, test } from 'vitest'

import { readGuide } from '../../../../node/cli/read-guide.ts'
import { getPlaylistLinks } from '../../../../model/story/guide.ts'
import { playBuiltInStory } from '../../../../../tests/play-story.ts'
import { planPresentationSidebar } from './sidebar-plan.ts'

const GUIDE = readGuide('en')
const LECTURE = getPlaylistLinks(GUIDE, 'raft-lecture')
  .map(({ name }) => name)
  .filter((name) => !/^layers /m.test(GUIDE.cards.get(name)!.text))

test.each(LECTURE)(
  'in presentation mode, the board of %s keeps its width across the steps of a run',
  (name) => {
    const story = playBuiltInStory(name)
    const kinds = new Map<number, string>()
    for (const storyStep of story.steps.filter(({ beside }) => beside === null)) {
      const has = [...new Set(planPresentationSidebar(story, storyStep)?.all)].sort().join()
      expect(has).toBe(kinds.get(storyStep.run) ?? has)
      kinds.set(storyStep.run, has)
    }
  },
)
