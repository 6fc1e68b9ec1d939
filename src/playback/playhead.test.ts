import { expect, test } from 'vitest'

import type { PacingSegment } from '../model/frames/episode.ts'
import { atPhase, instantOf, phaseOf } from '../model/playhead-time.ts'
import { posAtEndOfInstant, START_POS } from '../model/position.ts'
import { Playhead } from './playhead.ts'

const AT = 1_000_000

/** Returns a playhead at the start of a hold of two seconds. */
function playheadAtHold(): Playhead {
  const keyEvents = [{ event: { kind: 'truncated', at: AT }, holdMs: 2000, readMs: 0 }]
  const segment = { from: START_POS, to: null, episodes: [], leaderIntervals: [], keyEvents }
  const head = new Playhead()
  head.updatePacing([segment as unknown as PacingSegment], 'all')
  head.jump(posAtEndOfInstant(AT))
  return head
}

test('the phase is the share of the hold that has been played, at any tempo', () => {
  const head = playheadAtHold()
  head.setTempo(2)
  head.advance(250, 'auto', Infinity)
  expect(instantOf(head.exact())).toBe(AT)
  expect(phaseOf(head.exact())).toBeCloseTo(0.25)
})

test('resuming skips a hold from its start, but not from within it', () => {
  const [atStart, within] = [playheadAtHold(), playheadAtHold()]
  within.seekPhase(atPhase(AT, 0.5))
  for (const head of [atStart, within]) {
    head.rest()
    head.advance(100, 'auto', Infinity)
  }
  expect(atStart.micros()).toBeGreaterThan(AT)
  expect(within.exact()).toBeCloseTo(atPhase(AT, 0.55))
  expect([atStart.restedAt, within.restedAt]).toEqual([AT, null])
})
