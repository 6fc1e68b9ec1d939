import type { ActivityRow } from '../../../model/activities/rows.ts'
import { useNameShortener } from '../../session/session-context.tsx'
import { RichText } from '../shared/RichText.tsx'
import styles from './ActivityList.module.css'
import type { RowText } from './row-text.ts'

/** The words of a row or of one of its lines: the title, the result at the right, and the reason below. With a request's `row`, `drawn()` lists them. */
export function RowSummary({
  text,
  row,
}: {
  readonly text: RowText
  readonly row?: ActivityRow | undefined
}) {
  const shorten = useNameShortener()
  const { title, result, reason, isAlert } = text
  return (
    <span
      className={styles.summary}
      data-alert={isAlert === true || undefined}
      data-to={row?.requests.at(-1)?.sent.event.to}
      data-request-row={row?.milestones[0].event.kind === 'client-sent' ? row.id : undefined}
    >
      <span className={styles.title}>
        <RichText parts={title} />
      </span>{' '}
      {result !== undefined && <span className={styles.result}>{shorten(result)}</span>}{' '}
      {reason !== undefined && <span className={styles.reason}>{shorten(reason)}</span>}
    </span>
  )
}
