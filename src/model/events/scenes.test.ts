import { expect, test } from 'vitest'

import { ourStory } from '../../../tests/played.ts'
import { readGuide } from '../../node/cli/our-pages.ts'
import { Player } from '../../sim/cluster/player.ts'
import type { TraceEvent, TraceFacts } from './trace.ts'
import { sourceOf } from '../story/source.ts'
import { seeItHappen } from './telling.ts'

const sceneOf = (facts: TraceFacts) => {
  const event: TraceEvent = { id: 10, at: 5_000_000, seq: 1, cause: -1, ...facts }
  return seeItHappen(event)
}

test('a process that ended leads to the old disk only if that ended it', () => {
  const ended = { kind: 'stopped', member: 'n2', why: 'fatal' } as const
  const old = sceneOf({ ...ended, text: 'panic: tocommit(9) is out of range [lastIndex(4)].' })
  expect(old).toBe('yesterdays-disk')
  expect(sceneOf({ ...ended, text: 'discovery failed: walpb: crc mismatch' })).toBeNull()
})

test('a scene that a why-card leads to shows the same thing happen', () => {
  const scenes = [...readGuide('en').cards.keys()].filter(
    (name) => sourceOf(name).kind === 'scene' && !/^(bug|rule)/.test(name),
  )
  const shown = new Map<string, ReadonlySet<string>>(scenes.map((id) => [id, leadsTo(id)] as const))
  const wanted = new Set([...shown.values()].flatMap((targets) => [...targets]))
  expect(wanted.size).toBeGreaterThan(15)
  expect([...wanted].filter((id) => shown.get(id)?.has(id) !== true)).toEqual([])
})

/** The scenes to which the events of this one lead. */
function leadsTo(name: string): ReadonlySet<string> {
  const { runs, stops } = ourStory(name)
  const events = runs.flatMap(({ recording }, run) => {
    const last = stops.findLast((stop) => stop.run === run)
    if (last === undefined) return []
    const player = Player.start(recording)
    player.runTo(last.pos)
    return player.sim.trace.since(player.sim.trace.firstHeld)
  })
  return new Set(events.flatMap((event) => seeItHappen(event) ?? []))
}
