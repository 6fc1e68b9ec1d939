import { useMemo } from 'react'

import { useT } from '../../i18n/use-t.ts'
import { useSession, useStillWorld } from '../../session/session-context.tsx'
import type { StoryState } from '../../session/machines/story-machine.ts'
import type { ShownBeside } from '../../../model/story/shown.ts'
import { Subject } from '../panels/LateSubject.tsx'
import { sceneTexts } from '../stage/scene-words.ts'
import { SaidFigure } from '../story/Figure.tsx'
import { isCounted } from '../story/is-counted.ts'
import type { BoardPlan } from './board-of.ts'
import styles from './Board.module.css'
import { HallLog } from './HallLog.tsx'

/** In px on the wall: of a figure, of the table of logs without its members, and of a member's column among few and among many. */
const WIDTH = { figure: 568, table: 65, few: 134, many: 109 }

/** Beside the picture: the logs and who is counted, or the figure that the story shows; and what clients have heard. */
export function Board({
  now,
  plan,
  shown,
}: {
  readonly now: StoryState
  readonly plan: BoardPlan
  readonly shown: ShownBeside
}) {
  const members = useStillWorld()?.members.length ?? 0
  const logs = WIDTH.table + members * (members > 3 ? WIDTH.many : WIDTH.few)
  const width = Math.max(plan.has.includes('figure') ? WIDTH.figure : 0, plan.has.includes('log') ? logs : 0)
  return (
    <aside className={styles.board} style={{ width }}>
      {plan.shows === 'log' && <HallLog />}
      {plan.shows === 'log' && isCounted(now) && <SaidFigure context={now.context} />}
      {plan.shows === 'figure' && (
        <div className={styles.figure}>
          <Subject shown={shown} />
        </div>
      )}
      {/* The other figures need the whole height, and show what a write has changed. */}
      {(plan.shows !== 'figure' || shown.what === 'members') && <Requests />}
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
