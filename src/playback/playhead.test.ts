import { expect, test } from 'vitest'

import { logOf, milestoneAt } from '../../tests/support/milestones.ts'
import { atPhase, instantOf, phaseOf } from '../model/playhead-time.ts'
import { posAtEndOfInstant } from '../model/position.ts'
import { Playhead } from './playhead.ts'
import { FREE_PLAY_PACING } from './speed/pacing.ts'

const AT = 1_000_000

/** Returns a playhead at the start of a hold of two seconds. */
function playheadAtHold(): Playhead {
  const head = new Playhead()
  head.updatePacing(logOf([milestoneAt(AT, 'outage-ended')]), FREE_PLAY_PACING)
  head.jump(posAtEndOfInstant(AT))
  return head
}

test('the phase is the share of the hold that has been played, at any speed factor', () => {
  const head = playheadAtHold()
  head.setSpeedFactor(2)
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
