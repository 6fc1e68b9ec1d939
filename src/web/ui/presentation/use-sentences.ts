import type { Lang } from '../../../base/lang.ts'
import { useEffect, useRef, useState } from 'react'

import { useSession } from '../../session/session-context.tsx'
import { comparePos, type Pos } from '../../../model/position.ts'
import { isSaid } from '../../../model/events/telling.ts'
import { useSentence, type Narrated } from '../captions/use-sentence.ts'

/** A run, sentence by sentence: each stays until the speaker goes on. */
export interface Sentences {
  readonly told: Narrated
  /** Lets time go on to what is worth the next sentence, and holds it there; once more: right here. */
  readonly next: () => void
  readonly back: () => void
}

export function useSentences(lang: Lang): Sentences {
  const session = useSession()
  const told = useSentence(lang, false)
  /** What is said until the next sentence has come; undefined while time stands, or plays by itself. */
  const [stands, setStands] = useState<Narrated | undefined>(undefined)
  /** Where the speaker went on from. */
  const trail = useRef<readonly Pos[]>([])
  const goes = stands !== undefined
  useEffect(() => {
    if (!goes) return
    const from = session.store.getState().moment?.pos ?? null
    return session.store.subscribe(({ moment }) => {
      const come = moment?.events.find(
        (event) => isSaid(event) && from !== null && comparePos(event, from) > 0,
      )
      if (come === undefined) return
      setStands(undefined)
      session.pause()
      // The picture is that of the sentence, whatever happened since.
      void session.seek({ at: come.at, seq: come.seq })
    })
  }, [goes, session])
  return {
    told: stands ?? told,
    next: () => {
      const { moment } = session.store.getState()
      if (goes || moment === null) {
        setStands(undefined)
        return session.pause()
      }
      trail.current = [...trail.current, moment.pos]
      setStands(told)
      session.play()
    },
    back: () => {
      setStands(undefined)
      session.pause()
      const { moment } = session.store.getState()
      if (moment === null) return
      const from = trail.current.findLast((pos) => comparePos(pos, moment.pos) < 0)
      trail.current = from === undefined ? [] : trail.current.slice(0, trail.current.indexOf(from))
      void (from === undefined ? session.step(-1, 'sentence') : session.seek(from))
    },
  }
}
