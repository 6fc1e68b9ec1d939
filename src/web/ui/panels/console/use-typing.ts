import { useCallback, useEffect, useRef } from 'react'

import { outOfReach } from './out-of-reach.ts'
import { setAnew } from './set-anew.ts'
import { useT } from '../../../i18n/use-t.ts'
import { playbackOf } from '../../../session/machines/modes.ts'
import { useApp, useSession } from '../../../session/session-context.tsx'
import type { SimMicros } from '../../../../model/position.ts'
import type { Answered } from '../use-lens-answer.ts'
import { consoleTexts } from './console-texts.ts'

/** So long a line may take at the director's pace: a put is there to be watched. What takes longer is waited for. */
const WATCHED: SimMicros = 300_000
/** On the director's pace, while a line is waited for: the calm goes by at 2×. */
const HURRY = 20

/**
 * Types at the terminal at the playhead, one thing after the other: each stands where the one before has left the playhead.
 * A run that stood goes on until the lines have ended, then it stands again; those that listen keep it going.
 */
export function useTyping(
  looked: Answered<{ readonly about: 'console' }> | string | null,
): (text: string) => void {
  const t = useT(consoleTexts)
  const session = useSession()
  const queue = useRef<Promise<unknown>>(Promise.resolve())
  /** The run that the last line made, when it was typed at a stand-still. */
  const stood = useRef<number | null>(null)

  useEffect(() => {
    const listening = session.modes.subscribe((now) => {
      // The reader's own pause ends ours.
      if (playbackOf(now) !== 'playing') stood.current = null
    })
    return () => listening.unsubscribe()
  }, [session])
  useEffect(() => {
    if (looked === null || typeof looked === 'string') return
    const isQuiet = looked.view.console.lines.every(({ does }) => does === 'ended' || does === 'reads')
    // What was seen of the run before knows nothing of the line.
    if (!isQuiet || stood.current === null || looked.epoch < stood.current) return
    stood.current = null
    session.pause()
  }, [looked, session])

  const waitsSince = oldestWait(looked)
  const isWaitedFor = useApp(
    ({ moment }) => waitsSince !== null && (moment?.pos.at ?? 0) - waitsSince >= WATCHED,
  )
  useEffect(() => {
    if (!isWaitedFor) return
    session.hurry(HURRY)
    return () => session.hurry(1)
  }, [isWaitedFor, session])

  return useCallback(
    (text: string) => {
      const verb = session.store.getState().view.drill?.covered === true ? outOfReach(text) : null
      if (verb !== null) return session.say('refusal', t('outOfReach', { verb }))
      const anew = setAnew(text, session.recording())
      if (anew !== null) {
        if (!anew.ok) return session.say('refusal', anew.error)
        const news = t('anew', { setting: text.replace(/^\s*set\s+/gm, '').trim() })
        return void session.startRun(anew.value).then(() => session.say('news', news))
      }
      const type = async (): Promise<void> => {
        const { stderr, exit } = await session.line(text, true, true)
        if (exit !== 0) return stderr === '' ? undefined : session.say('refusal', stderr)
        const { run } = session.store.getState()
        const plays = playbackOf(session.modes.getSnapshot()) === 'playing'
        if (plays && stood.current === null) return
        stood.current = run.epoch
        if (!plays) session.play()
      }
      queue.current = queue.current.then(type, type)
    },
    [session, t],
  )
}

/** Since when the oldest line waits that does; one that is a "wait" is not there to be watched from its start. */
function oldestWait(looked: Answered<{ readonly about: 'console' }> | string | null): SimMicros | null {
  if (looked === null || typeof looked === 'string') return null
  const line = looked.view.console.lines.find(({ does }) => does === 'waits')
  if (line?.startedAt == null) return null
  return line.text.trimStart().startsWith('wait ') ? line.startedAt.at - WATCHED : line.startedAt.at
}
