import { expect, test } from 'vitest'

import { readGuide } from '../../../../node/read-guide.ts'
import { getPlaylistLinks } from '../../../../story/guide/guide.ts'
import { replacesCluster } from '../../../../story/page/side-view.ts'
import { playBuiltInStory } from '../../../../../tests/support/play-story.ts'
import { hasPresentationSidebar } from './PresentationSidebar.tsx'

const GUIDE = readGuide('en')
const LECTURE = getPlaylistLinks(GUIDE, 'raft-lecture').map(({ name }) => name)

test.each(LECTURE)(
  'in presentation mode, the cluster view of %s keeps its width across the steps of a run',
  (name) => {
    const story = playBuiltInStory(name)
    const byRun = new Map<number, boolean>()
    for (const step of story.steps.filter(
      ({ beside, sideView }) => beside === null && !replacesCluster(sideView),
    )) {
      const hasSidebar = hasPresentationSidebar(story, step)
      expect(hasSidebar).toBe(byRun.get(step.run) ?? hasSidebar)
      byRun.set(step.run, hasSidebar)
    }
  },
)
