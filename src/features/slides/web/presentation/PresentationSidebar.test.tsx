import { expect, test } from 'vitest'

import { readGuide } from '../../../../node/read-guide.ts'
import { getPlaylistLinks } from '../../../../story/guide/guide.ts'
import { playBuiltInStory } from '../../../../../tests/support/play-story.ts'
import { hasPresentationSidebar } from './PresentationSidebar.tsx'

const GUIDE = readGuide('en')
const LECTURE = getPlaylistLinks(GUIDE, 'raft-lecture')
  .map(({ name }) => name)
  .filter((name) => !/^layers /m.test(GUIDE.cards.get(name)!.text))

test.each(LECTURE)(
  'in presentation mode, the board of %s keeps its width across the steps of a run',
  (name) => {
    const story = playBuiltInStory(name)
    const byRun = new Map<number, boolean>()
    for (const step of story.steps.filter(({ beside }) => beside === null)) {
      const hasSidebar = hasPresentationSidebar(story, step)
      expect(hasSidebar).toBe(byRun.get(step.run) ?? hasSidebar)
      byRun.set(step.run, hasSidebar)
    }
  },
)
