import { affectsPicture } from '../../../../renderer/shared/effects.ts'
import type { Session } from '../../../session/session.ts'
import { frameIndexAt } from '../../../session/store/reducers.ts'
import { flightsNear, storageNear } from '../stage-moment.ts'
import { CLIP_MS, type PaintClip } from './messages.ts'

/** The number of past events in a clip. One write to nine members causes about 50. */
const PAST_EVENTS = 120

/** Cuts the next `CLIP_MS` of playback out of the session's run. Returns null before the run has loaded. */
export function buildPaintClip(session: Session, hasStorage = true): PaintClip | null {
  const { moment, run } = session.store.getState()
  if (moment === null) return null
  const clock = session.clock()
  const until = session.playheadIn(CLIP_MS) + 1
  const coming = run.frames.slice(
    frameIndexAt(run.frames, moment.pos) + 1,
    frameIndexAt(run.frames, { at: until, seq: Infinity }) + 1,
  )
  return {
    clock,
    frames: [moment, ...coming].map(({ pos, world, eventCount = 0 }) => ({ pos, world, eventCount })),
    events: [
      ...moment.events.filter(affectsPicture).slice(-PAST_EVENTS),
      ...coming.flatMap(({ events }) => events.filter(affectsPicture)),
    ],
    flights: flightsNear(session, clock, until),
    storage: hasStorage ? storageNear(session, clock, { at: until, seq: Infinity }) : [],
  }
}
