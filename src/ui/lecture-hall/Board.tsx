import { useMemo } from 'react'

import { useT } from '../../i18n/use-t.ts'
import { useSession, useStillWorld } from '../../session/session-context.tsx'
import { asks, type StoryState } from '../../session/machines/story-machine.ts'
import type { ShownBeside } from '../../story/shown.ts'
import { Subject } from '../lens/LateSubject.tsx'
import { sceneTexts } from '../stage/scene-words.ts'
import { SaidFigure } from '../story/Figure.tsx'
import styles from './Board.module.css'
import { HallLog } from './HallLog.tsx'

/** Beside the picture, where somebody writes: the logs, who is counted, and what clients have heard. */
export function Board({ now }: { readonly now: StoryState }) {
  return (
    <aside className={styles.board}>
      <HallLog />
      {!asks(now) && <SaidFigure context={now.context} />}
      <Requests />
    </aside>
  )
}

/** In its place where a story shows something else than logs. */
export function FigureBoard({ shown }: { readonly shown: ShownBeside }) {
  return (
    <aside className={styles.beside}>
      <div className={styles.figure}>
        <Subject shown={shown} />
      </div>
      {/* The other figures need the whole height, and show what a write has changed. */}
      {shown.what === 'members' && <Requests />}
    </aside>
  )
}

/** The last two that clients have sent. */
function Requests() {
  const t = useT()
  const session = useSession()
  const texts = useMemo(() => sceneTexts(t), [t])
  const requests = useStillWorld()?.clients.flatMap((client) => client.requests) ?? []
  const last = requests.toSorted((a, b) => a.request - b.request).slice(-2)
  if (last.length === 0) return null
  return (
    <dl className={styles.requests}>
      {last.map((request) => (
        <div key={request.request}>
          <dt>{texts.request(request)}</dt>
          <dd>{texts.state(request, session.playhead())}</dd>
        </div>
      ))}
    </dl>
  )
}
