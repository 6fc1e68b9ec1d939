import { expect, test } from 'vitest'

import { createEmphasis } from '../../src/model/frames/emphasis.ts'
import type { EntryLookup } from '../../src/model/frames/world.ts'
import { findLitMarks, getLight } from '../../src/renderer/light.ts'
import { buildStillFrameDrawing } from '../../src/renderer/still-drawing.ts'
import { playStory } from '../../src/sim/story/play-story.ts'
import { buildStoryStillFrames } from '../../src/worker/story/stills.ts'
import { createHealthyTestWorld, drawTestStage } from '../support/worlds.ts'

const START = `set members=3; set preVote=false; set snapshotCount=5; campaign n1; wait until healthy
etcdctl put tea hot; etcdctl del tea; etcdctl put tea iced; wait 150ms`

/** Plays `lines` after `START`, and returns a function that lists the IDs of the lit marks at their end. */
function drawAfter(lines: string): (name: string) => readonly string[] {
  const script = `${START}\n${lines}`.replaceAll('; ', '\n')
  const story = playStory(`# Test\n\n\`\`\`lab\n${script}\n\`\`\`\n\nA caption.\n`, { seed: 1 })
  if (!story.ok) throw new Error(JSON.stringify(story.error))
  const still = buildStoryStillFrames(story.value)[0]!
  const emphasis = createEmphasis({ parts: story.value.steps[0]!.sideView.parts ?? [] })
  const marks = buildStillFrameDrawing(still, 'en', { size: { width: 1200, height: 800 }, emphasis })
  const entryAt: EntryLookup = (index) => still.entries.find((entry) => entry.index === index)
  return (name) => findLitMarks(getLight(name), marks, { ...still, entryAt }).map(({ id }) => id)
}

test('a role lights up exactly the members that have it, with their parts', () => {
  const lit = drawAfter('crash n2; wait 1ms')
  const members = (name: string) => [...new Set(lit(name).map((id) => id.split(':')[1]))]
  expect(['leader', 'follower', 'down', 'n3', 'candidate', 'n9'].map(members)).toEqual([
    ['n1'],
    ['n3'],
    ['n2'],
    ['n3'],
    [],
    [],
  ])
  expect(lit('leader')).toContain('member:n1:crown')
})

// Many lights go by the roles of marks, so this fails if a view omits one.
test.each([
  ['partition n1 n2 | n3; wait 1ms', 'partition timer log committed wal revision tea=iced'],
  ['wait until heartbeats go out; wait 2ms', 'heartbeat'],
  ['crash n1; wait until MsgVote is on its way; wait 2ms', 'candidate vote quorum'],
  ['show logs; etcdctl put tea cold; wait 1ms', 'client log committed quorum tea=hot'],
  ['show revisions n1 tea with db-rows', 'revision tombstone db index tea=hot'],
  ['show wal n1; crash n1; wait 1ms', 'wal segment snapshot db'],
  ['show inside n1', 'log wal segment db index tombstone'],
])('after "%s", there is something to light up for each of: %s', (lines, names) => {
  const lit = drawAfter(lines)
  expect(names.split(' ').filter((name) => lit(name).length === 0)).toEqual([])
})

test('a write lights up its own entries only', () => {
  const lit = drawAfter('show logs')
  expect(lit('tea=hot').filter((id) => /^entry:n\d:\d+$/.test(id))).toHaveLength(3)
  expect(lit('tea=ho')).toEqual([])
})

test('in a lesson, a committed entry lights up only where its member knows of the commit', () => {
  const healthy = createHealthyTestWorld(3)
  const members = healthy.members.map((one) => (one.name === 'n1' ? { ...one, commit: 18 } : one))
  const committed = { last: 19, runs: [{ index: 15, term: 3, leader: 'n2' }], lost: [] }
  const world = { ...healthy, members, cluster: { ...healthy.cluster, committed } }
  const { marks } = drawTestStage(world, { emphasis: createEmphasis({ arrangement: 'apart' }) })
  const lit = findLitMarks(getLight('committed'), marks, { world, flights: [], entryAt: () => undefined })
  expect(lit.map(({ id }) => id).filter((id) => id.endsWith(':19'))).toEqual(['entry:n2:19', 'entry:n3:19'])
})

test.each(['leeder', '', 'constructor', '=hot'])('"%s" is not the name of a light', (name) => {
  expect(() => getLight(name)).toThrow(`"${name}" names nothing to light up.`)
})
