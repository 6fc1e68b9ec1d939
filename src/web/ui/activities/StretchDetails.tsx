import { useState } from 'react'

import {
  type ActivityRow,
  getLastTally,
  listStretchRequests,
  type StretchOfRow,
} from '../../../model/activities/rows.ts'
import { useApp, useSession } from '../../session/session-context.tsx'
import { useT } from '../kit/use-t.ts'
import styles from './ActivityList.module.css'
import { playRemoteRequest } from './row-actions.ts'
import { describeRemoteRequest, type RowContext } from './row-text.ts'
import { RowSummary } from './RowSummary.tsx'
import { RowTools, type RowToolsProps } from './RowTools.tsx'

/** An open stretch has its latest requests, and shows more on request. */
const LINES = 8

/** The open row of a stretch of remote requests. A click on one plays it, and *Replay* and *Why?* are then about that one. */
export function StretchDetails({
  row,
  stretch,
  context,
  onGo,
  onReplay,
}: Pick<RowToolsProps, 'onGo' | 'onReplay'> & {
  readonly row: ActivityRow
  readonly stretch: StretchOfRow
  readonly context: RowContext
}) {
  const t = useT('activities')
  const session = useSession()
  const [limit, setLimit] = useState(LINES)
  const picked = useApp(({ moment }) => moment?.world.cluster.picked?.request)
  // A picked request may play past what had been played, which must not move the lines.
  const [newest, setNewest] = useState(Infinity)
  const listed = listStretchRequests(stretch)
  const all = listed.filter(({ view }) => picked === undefined || view.request <= newest)
  const { sent, clients } = getLastTally(stretch)
  const part = stretch.parts.find(({ requests }) => requests[0]?.sent.event.request === picked)
  return (
    <>
      <p className={styles.hint}>
        {t('pickHint')} {listed.length < sent && t('sampled', { n: all.length })}
      </p>
      {all.length > limit && (
        <button type="button" className={styles.more} onClick={() => setLimit(5 * limit)}>
          {t('earlier')}
        </button>
      )}
      <div className={styles.lines} role="group" aria-label={t('requestsLabel')}>
        {all.slice(-limit).map((one) => (
          <button
            key={one.view.request}
            type="button"
            className={styles.line}
            aria-current={one.view.request === picked ? 'step' : undefined}
            onClick={() => {
              setNewest(all.at(-1)?.view.request ?? Infinity)
              void playRemoteRequest(session, one.view, row.id)
            }}
          >
            <RowSummary text={describeRemoteRequest(one, context, clients.length > 1)} />
          </button>
        ))}
      </div>
      {part !== undefined && (
        <RowTools row={{ ...part, id: row.id }} view={context.stage} onGo={onGo} onReplay={onReplay} />
      )}
    </>
  )
}
