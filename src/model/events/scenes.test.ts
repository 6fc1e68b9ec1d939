import { expect, test } from 'vitest'

import { playBuiltInStory } from '../../../tests/support/play-story.ts'
import { readGuide } from '../../node/cli/read-guide.ts'
import { RecordingPlayer } from '../../sim/cluster/player.ts'
import type { TraceEvent, TraceEventData } from './trace.ts'
import { pageNameToStoryRef } from '../story/source.ts'
import { findDemoSceneForEvent } from './event-display.ts'

const sceneOf = (facts: TraceEventData) => {
  const event: TraceEvent = { id: 10, at: 5_000_000, seq: 1, cause: -1, ...facts }
  return findDemoSceneForEvent(event)
}

test('a fatal exit links to the stale-disk scene only if a stale disk caused it', () => {
  const ended = { kind: 'stopped', member: 'n2', why: 'fatal' } as const
  const old = sceneOf({ ...ended, text: 'panic: tocommit(9) is out of range [lastIndex(4)].' })
  expect(old).toBe('stale-data-dir')
  expect(sceneOf({ ...ended, text: 'discovery failed: walpb: crc mismatch' })).toBeNull()
})

test('every story linked from a why-card contains an event that links back to it', () => {
  const scenes = [...readGuide('en').cards.keys()].filter(
    (name) => ['scene', 'lesson'].includes(pageNameToStoryRef(name).kind) && !/^(bug|rule)/.test(name),
  )
  const shown = new Map<string, ReadonlySet<string>>(scenes.map((id) => [id, linkedScenes(id)] as const))
  const wanted = new Set([...shown.values()].flatMap((targets) => [...targets]))
  expect(wanted.size).toBeGreaterThan(15)
  expect([...wanted].filter((id) => shown.get(id)?.has(id) !== true)).toEqual([])
})

/** Returns the page names of the stories linked from the events of the given story. */
function linkedScenes(name: string): ReadonlySet<string> {
  const { runs, steps } = playBuiltInStory(name)
  const events = runs.flatMap(({ recording }, run) => {
    const last = steps.findLast((stop) => stop.run === run)
    if (last === undefined) return []
    const player = RecordingPlayer.start(recording)
    player.runTo(last.pos)
    return player.sim.trace.since(player.sim.trace.firstRetainedId)
  })
  return new Set(events.flatMap((event) => findDemoSceneForEvent(event) ?? []))
}
