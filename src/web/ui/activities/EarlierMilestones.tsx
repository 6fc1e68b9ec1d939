import type { TraceEvent } from '../../../model/events/trace.ts'
import { useApp, useCapabilities, useSession } from '../../session/session-context.tsx'
import { useT } from '../kit/use-t.ts'
import { RichText } from '../shared/RichText.tsx'
import styles from './ActivityList.module.css'
import { selectPlayedRows } from './played-rows.ts'
import { listRowLines } from './row-text.ts'

/** In a caption on a page without the column: up to `count` milestones of the activity before the stage at `event`. */
export function EarlierMilestones({ event, count }: { readonly event: TraceEvent; readonly count: number }) {
  const { lang } = useT()
  const { moment } = useSession().store.getState()
  const stage = useApp(({ view }) => view.stage)
  const { hidesHints } = useCapabilities()
  const row = useApp((state) =>
    selectPlayedRows(state).findLast(({ milestones }) => milestones.some((one) => one.event.id === event.id)),
  )
  if (row === undefined || moment === null) return null
  return listRowLines(row, { lang, stage, hidesHints, world: moment.world, at: event.at }, Infinity)
    // The caption's headline says that the request was sent.
    .filter(({ milestone }) => milestone.event.id < event.id && milestone.status === undefined)
    .slice(-count)
    .map(({ milestone, title }) => (
      <span key={milestone.event.id} className={styles.earlier}>
        <RichText parts={title} />
      </span>
    ))
}
