/** What the list adds in a what-if: its question and answer, and how each row differs from the original. */
import type { ReactNode } from 'react'

import { formatCompletedUserAction } from '../../../i18n/captions.ts'
import { partsToPlainText } from '../../../i18n/text-part.ts'
import type { RunDifference } from '../../../model/activities/compare-runs.ts'
import type { ActivityRow } from '../../../model/activities/rows.ts'
import { formatUserError } from '../../../model/errors/user-error-text.ts'
import type { SkippedInput } from '../../../model/what-if.ts'
import { useNameShortener, useSession } from '../../session/session-context.tsx'
import { describeRow, type RowContext } from '../activities/row-text.ts'
import { explainMilestone } from '../captions/milestone-caption.ts'
import { toHeadline } from '../captions/split-caption.ts'
import controls from '../kit/controls.module.css'
import { useT } from '../kit/use-t.ts'
import type { ShownWhatIf } from './use-what-if.ts'
import { formatWhatIfTitle, formatWhatIfVerdict } from './what-if-text.ts'
import styles from './WhatIf.module.css'

export function WhatIfBanner({ whatIf }: { readonly whatIf: ShownWhatIf }) {
  const t = useT('whatIf')
  const session = useSession()
  const { report, validUntil, original } = whatIf
  return (
    <div className={styles.banner} role="status" aria-label={t('label')}>
      <b>{formatWhatIfTitle(whatIf, t.lang)}</b>{' '}
      {validUntil >= report.until && (
        <span data-harm={report.harm ?? undefined}>{formatWhatIfVerdict(whatIf, report, t.lang)} </span>
      )}
      <button type="button" className={controls.link} onClick={() => session.returnToRun(original)}>
        {t('back')}
      </button>
    </div>
  )
}

/** Says how a row differs from its counterpart in the original. */
export function DifferenceNote({
  difference: { was },
  isFirst,
  row,
  context,
}: {
  readonly difference: RunDifference
  readonly isFirst: boolean
  readonly row: ActivityRow
  readonly context: RowContext
}) {
  const t = useT('whatIf')
  const shorten = useNameShortener()
  return (
    <p className={styles.note}>
      {isFirst && <b>{t('firstDifference')} </b>}
      {was === null ? t('isNew') : t('was', { text: shorten(describeOriginal(was, row, context)) })}
    </p>
  )
}

/** Returns the words of the original's row that the changed one does not have. */
function describeOriginal(was: ActivityRow, row: ActivityRow | null, context: RowContext): string {
  // The displayed requests are those of the changed run.
  const { title, result } = describeRow(was, { ...context, world: { ...context.world, clients: [] } })
  if (row !== null && was.requests.length > 0) return result ?? ''
  const [first] = was.milestones
  const isFault = row !== null && was.series === undefined && first.summary?.kind === 'consequence'
  const words = isFault ? toHeadline(explainMilestone(first, context, context.lang) ?? title) : title
  return [partsToPlainText(words), ...(isFault || result === undefined ? [] : [result])].join(' · ')
}

/** A line for something that only the original has, and the time at which it belongs among the rows. */
export interface GoneLine {
  readonly at: number
  readonly node: ReactNode
}

/** Lists the skipped actions, and the activities that no longer happen, in the order of time. */
export function listGoneLines({ report, validUntil }: ShownWhatIf, context: RowContext): readonly GoneLine[] {
  const skipped = report.skipped.map((one, i) => ({
    at: one.pos.at,
    node: <SkippedLine key={`skipped ${i}`} skipped={one} />,
  }))
  const missing = report.differences.flatMap(({ row, was, beginsAt }, i) =>
    row === null && was !== null
      ? {
          at: beginsAt,
          node: <MissingLine key={`missing ${i}`} was={was} isFirst={i === 0} context={context} />,
        }
      : [],
  )
  return [...skipped, ...missing].filter(({ at }) => at < validUntil).sort((a, b) => a.at - b.at)
}

function SkippedLine({ skipped: { input, error } }: { readonly skipped: SkippedInput }) {
  const t = useT()
  const reason =
    error === null
      ? t('message' in input ? 'whatIf.singleMessage' : 'whatIf.noCounterpart')
      : t('shell.userError', { text: formatUserError(error), error })
  return (
    <li className={styles.gone}>
      <s>{partsToPlainText(formatCompletedUserAction(input, t.lang))}</s>
      <p className={styles.note}>{t('whatIf.skipped', { reason })}</p>
    </li>
  )
}

function MissingLine({
  was,
  isFirst,
  context,
}: {
  readonly was: ActivityRow
  readonly isFirst: boolean
  readonly context: RowContext
}) {
  const t = useT('whatIf')
  return (
    <li className={styles.gone}>
      <s>{describeOriginal(was, null, context)}</s>
      <p className={styles.note}>
        {isFirst && <b>{t('firstDifference')} </b>}
        {t('isMissing')}
      </p>
    </li>
  )
}
