import { memo } from 'react'

import { useT } from '../../../i18n/use-t.ts'
import { termAtIndex } from '../../../../model/explain/term-at-index.ts'
import { clusterVoterSets } from '../../../../model/protocol/view/voter-sets.ts'
import type { MemberView, World } from '../../../../model/protocol/view/world.ts'
import styles from './LogPanel.module.css'
import { commitLinePath, rowToLogIndex, logIndexToRow, type LogTableLayout } from './log-layout.ts'
import { LOG_ROW_HEIGHT } from './use-log-scroll.ts'

interface Rows {
  readonly layout: LogTableLayout
  readonly visible: { readonly from: number; readonly to: number }
}

/** The index column of the log table, with the button that expands or collapses the first entries. */
export function LogIndexColumn({
  layout,
  visible,
  opened,
  onFold,
}: Rows & {
  readonly opened: boolean
  readonly onFold: () => void
}) {
  const t = useT()
  const rows = Array.from({ length: Math.max(0, visible.to - visible.from) }, (_, i) => visible.from + i)
  return (
    <div className={styles.ruler}>
      {rows.map((row) => {
        const index = rowToLogIndex(layout, row)
        const style = { top: row * LOG_ROW_HEIGHT }
        if (index === 0) {
          return (
            <button
              key="fold"
              type="button"
              className={styles.foldIndex}
              style={style}
              aria-expanded={false}
              aria-label={t('panel.bootOpen', { n: layout.collapsed })}
              onClick={onFold}
            >
              ≤{layout.collapsed}
            </button>
          )
        }
        return opened && index === 1 ? (
          <button
            key={index}
            type="button"
            className={styles.foldIndex}
            style={style}
            aria-expanded
            aria-label={t('panel.bootClose')}
            onClick={onFold}
          >
            − 1
          </button>
        ) : (
          <span key={index} className={styles.index} style={style}>
            {index}
          </span>
        )
      })}
    </div>
  )
}

/**
 * Shows how many voters have durably stored the highest-term entry at each index: one pip per voter, with a notch at
 * the quorum.
 */
export function ReplicaCountColumn({ world, layout, visible }: Rows & { readonly world: World }) {
  const t = useT()
  const voterSets = clusterVoterSets(world).map(({ names, quorum }) => ({
    quorum,
    voters: world.members.filter(({ name }) => names.includes(name)),
  }))
  const all = [...new Set(voterSets.flatMap(({ voters }) => voters))]
  const rows = Array.from({ length: Math.max(0, visible.to - visible.from) }, (_, i) => visible.from + i)
  return (
    <div className={styles.held}>
      {rows.flatMap((row) => {
        const index = rowToLogIndex(layout, row)
        if (index === 0) return []
        const term = Math.max(...all.map((member) => termAtIndex(member, index)))
        return voterSets.map(({ voters, quorum }, i) => {
          const held = voters.filter(
            (member) => termAtIndex(member, index) === term && member.durable >= index,
          ).length
          return (
            <ReplicationPips
              key={`${index} ${i}`}
              top={row * LOG_ROW_HEIGHT + (voterSets.length === 1 ? 0 : i === 0 ? -5.5 : 5.5)}
              small={voterSets.length > 1}
              held={held}
              voters={voters.length}
              quorum={quorum}
              label={t('panel.heldOf', { held, voters: voters.length, quorum })}
            />
          )
        })
      })}
    </div>
  )
}

const ReplicationPips = memo(function ReplicationPips({
  top,
  small,
  held,
  voters,
  quorum,
  label,
}: {
  readonly top: number
  /** Whether this is one of two bars in the row, as in a joint configuration. */
  readonly small: boolean
  readonly held: number
  readonly voters: number
  readonly quorum: number
  readonly label: string
}) {
  const pitch = voters > 5 ? 6 : 8
  const [tall, notch] = small ? [5, 10] : [7, 16]
  const wide = pitch - 2.5
  const pips = (from: number, to: number): string =>
    Array.from(
      { length: to - from },
      (_, i) => `M${(from + i) * pitch + 0.5} ${(LOG_ROW_HEIGHT - tall) / 2}h${wide}v${tall}h${-wide}Z`,
    ).join('')
  return (
    <svg
      className={styles.pips}
      style={{ top }}
      width={voters * pitch}
      height={LOG_ROW_HEIGHT}
      role="img"
      aria-label={label}
      data-quorum={held >= quorum || undefined}
    >
      <path d={pips(0, held)} fill="currentColor" stroke="currentColor" />
      <path d={pips(held, voters)} fill="none" stroke="currentColor" />
      <path
        d={`M${quorum * pitch - 0.75} ${LOG_ROW_HEIGHT / 2 - notch / 2}v${notch}`}
        stroke="var(--i1)"
        strokeWidth="1.5"
      />
    </svg>
  )
})

/** Draws each member's commit index as a line across the columns, with a flag in the gutter at the highest one. */
export function CommitIndexLine({
  members,
  layout,
}: {
  readonly members: readonly MemberView[]
  readonly layout: LogTableLayout
}) {
  const t = useT()
  const commits = members.map((member) => member.commit)
  const top = Math.max(...commits)
  const height = layout.rows * LOG_ROW_HEIGHT
  const path = commitLinePath(commits, layout, LOG_ROW_HEIGHT)
  if (top === 0) return null
  return (
    <>
      <svg
        className={styles.stair}
        viewBox={`0 0 ${members.length} ${Math.max(1, height)}`}
        preserveAspectRatio="none"
        height={height}
        aria-hidden="true"
      >
        <path d={path} className={styles.stairCasing} vectorEffect="non-scaling-stroke" />
        <path d={path} className={styles.stairLine} vectorEffect="non-scaling-stroke" />
      </svg>
      <span
        className={styles.flag}
        data-glyph=""
        style={{ top: (logIndexToRow(layout, Math.max(top, layout.collapsed)) + 1) * LOG_ROW_HEIGHT }}
      >
        {t('panel.commit')}
      </span>
    </>
  )
}
