import { useEffect, useRef, useState } from 'react'

import { getOpenedMemberOfView } from '../../../../model/frames/storage.ts'
import { comparePos, type Pos } from '../../../../model/position.ts'
import { isStop } from '../../../../playback/milestone-timing.ts'
import { useSession } from '../../../../web/session/session-context.tsx'

/** Steps through a run one caption at a time, for a presentation remote. */
interface RunStepper {
  /** Plays to the next captioned event and pauses there. If called again before then, pauses at once. */
  readonly next: () => void
  readonly back: () => void
}

export function useRunStepper(): RunStepper {
  const session = useSession()
  const [isAdvancing, setAdvancing] = useState(false)
  /** Positions that the presenter advanced from, for going back. */
  const trail = useRef<readonly Pos[]>([])
  useEffect(() => {
    if (!isAdvancing) return
    const from = session.store.getState().moment?.pos ?? null
    const unsubscribe = session.store.subscribe(({ moment, run, view }) => {
      if (moment === null || from === null) return
      const nextEvent = run.activities.milestones.find(
        (one) => comparePos(one.event, from) > 0 && isStop(one, getOpenedMemberOfView(view.stage)),
      )?.event
      if (nextEvent === undefined || comparePos(nextEvent, moment.pos) > 0) return
      unsubscribe()
      session.pause()
      // Playback may already have passed the event.
      void session.seek({ at: nextEvent.at, seq: nextEvent.seq }).finally(() => setAdvancing(false))
    })
    return unsubscribe
  }, [isAdvancing, session])
  return {
    next: () => {
      const { moment } = session.store.getState()
      if (isAdvancing || moment === null) {
        setAdvancing(false)
        return session.pause()
      }
      trail.current = [...trail.current, moment.pos]
      setAdvancing(true)
      session.play()
    },
    back: () => {
      setAdvancing(false)
      session.pause()
      const { moment } = session.store.getState()
      if (moment === null) return
      const from = trail.current.findLast((pos) => comparePos(pos, moment.pos) < 0)
      trail.current = from === undefined ? [] : trail.current.slice(0, trail.current.indexOf(from))
      void (from === undefined ? session.step(-1, 'caption') : session.seek(from))
    },
  }
}
