import { memo, type Ref } from 'react'

import { fromBinaryString } from '../../../../base/binary-string.ts'
import { decodeUtf8 } from '../../../../base/bytes.ts'
import { termAtIndex } from '../../../../model/explain/term-at-index.ts'
import { useT } from '../../../i18n/use-t.ts'
import { useApp, useSession } from '../../../session/session-context.tsx'
import type { MemberView } from '../../../../model/protocol/view/world.ts'
import type { TraceEventOf } from '../../../../model/events/trace.ts'
import { isEntryHighlighted, isMemberDimmed, type CaptionHighlights } from '../../../renderer/highlights.ts'
import type { AppSelection } from '../../../session/store/app-state.ts'
import { entryIndexTermKey } from '../../../session/store/entry-store.ts'
import brackets from '../../kit/brackets.module.css'
import { RoleIcon } from '../../kit/RoleIcon.tsx'
import { termLineCssColor, termColorStyle } from '../../kit/term-colors.ts'
import { formatLogCell, type LogCellText } from './cell-text.ts'
import styles from './LogPanel.module.css'
import {
  logCellState,
  rowToLogIndex,
  logIndexToRow,
  type LogCellState,
  type LogTableEntryLookup,
  type LogTableLayout,
} from './log-layout.ts'
import { LOG_ROW_HEIGHT } from './use-log-scroll.ts'

export const LogColumnHeader = memo(function LogColumnHeader({
  member,
  isDimmed,
}: {
  readonly member: MemberView
  readonly isDimmed: boolean
}) {
  const t = useT()
  const session = useSession()
  const selected = useApp(
    ({ view }) => view.selection?.kind === 'member' && view.selection.member === member.name,
  )
  return (
    <button
      type="button"
      className={styles.head}
      data-selected={selected || undefined}
      data-dimmed={isDimmed || undefined}
      onClick={() => session.select({ kind: 'member', member: member.name })}
      onPointerEnter={() => session.hover({ kind: 'member', member: member.name })}
      onPointerLeave={() => session.hover(null)}
    >
      <span className={styles.headName}>
        <RoleIcon state={member} />
        <b>{member.name}</b>
        <span className={styles.headTerm} style={{ color: termLineCssColor(member.term) }}>
          t{member.term}
        </span>
      </span>
      <span className={styles.headRole}>{t(roleKey(member))}</span>
      {selected && <span className={brackets.brackets} />}
    </button>
  )
})

function roleKey(member: MemberView) {
  if (!member.isVoter && !member.isLearner) return 'stage.removed'
  if (member.unstarted) return 'stage.unstarted'
  if (member.status !== 'running') return member.status === 'down' ? 'panel.down' : 'panel.paused'
  if (member.isLearner) return 'panel.learner'
  return member.role === 'pre-candidate' ? 'panel.preCandidate' : (`panel.${member.role}` as const)
}

interface ColumnProps {
  readonly member: MemberView
  readonly entries: LogTableEntryLookup
  readonly layout: LogTableLayout
  readonly from: number
  readonly to: number
  readonly truncations: readonly TraceEventOf<'truncated'>[]
  readonly onFold: () => void
  readonly highlights: CaptionHighlights | null
  /** Number of characters that fit in a cell. */
  readonly maxChars: number
  /** JSON array of the keys that have more than one value in the visible rows. */
  readonly rewritten: string
  readonly ref: Ref<HTMLDivElement>
}

/** One member's column in the log table, rendering only the rows in [from, to). */
export const MemberLogColumn = memo(function MemberLogColumn({
  member,
  entries,
  layout,
  from,
  to,
  truncations,
  onFold,
  highlights,
  maxChars,
  rewritten,
  ref,
}: ColumnProps) {
  const t = useT()
  const [selection, hovered] = useApp(({ view }) => [view.selection, view.hover])
  const rows = Array.from({ length: Math.max(0, to - from) }, (_, i) => from + i)
  return (
    <div
      ref={ref}
      className={styles.column}
      role="group"
      aria-label={member.name}
      data-down={member.status === 'down' || undefined}
      data-dimmed={isMemberDimmed(highlights, member.name) || undefined}
    >
      {rows.map((row) => {
        const index = rowToLogIndex(layout, row)
        if (index === 0) return <CollapsedCell key="fold" member={member} layout={layout} onFold={onFold} />
        const term = termAtIndex(member, index)
        const written = entries.get(entryIndexTermKey(index, term), member.name)?.key ?? ''
        return term === 0 ? (
          <span key={index} className={styles.absent} style={{ top: row * LOG_ROW_HEIGHT }}>
            {index < member.firstIndex && index <= member.last.index ? t('panel.compacted') : '–'}
          </span>
        ) : (
          <Cell
            key={index}
            member={member.name}
            index={index}
            term={term}
            top={row * LOG_ROW_HEIGHT}
            {...formatLogCell(
              entries.get(entryIndexTermKey(index, term), member.name),
              maxChars,
              t.lang,
              entries.onlyKey,
              rewritten.includes(JSON.stringify(written)),
            )}
            mark={
              isEntryHighlighted(highlights, member, { index, term })
                ? 'highlighted'
                : cellEmphasis(selection, hovered, { member: member.name, index, term, written })
            }
            state={logCellState(member, index)}
          />
        )
      })}
      {truncations.map((event) => (
        <TruncatedEntries
          key={event.id}
          event={event}
          entries={entries}
          layout={layout}
          from={from}
          to={to}
          maxChars={maxChars}
        />
      ))}
    </div>
  )
})

type CellEmphasis = 'selected' | 'linked' | 'highlighted' | 'none'

/**
 * Returns how a log cell is emphasized by the selection and hover. `written` is the key that the entry writes, or ''
 * for none or several.
 */
function cellEmphasis(
  selection: AppSelection | null,
  hovered: AppSelection | null,
  cell: { readonly member: string; readonly index: number; readonly term: number; readonly written: string },
): CellEmphasis {
  const isThisEntry = (one: AppSelection | null): boolean =>
    one?.kind === 'entry' && one.index === cell.index && one.term === cell.term
  if (selection?.kind === 'entry' && isThisEntry(selection))
    return selection.member === cell.member ? 'selected' : 'linked'
  if (
    selection?.kind === 'key' &&
    cell.written !== '' &&
    decodeUtf8(fromBinaryString(selection.key)) === cell.written
  )
    return 'linked'
  return isThisEntry(hovered) ? 'linked' : 'none'
}

function CollapsedCell({ member, layout, onFold }: Pick<ColumnProps, 'member' | 'layout' | 'onFold'>) {
  const t = useT()
  const has = Math.min(member.last.index, layout.collapsed)
  if (has === 0) return <span className={styles.absent}>–</span>
  const gone = member.firstIndex > layout.collapsed
  const done = member.commit >= has
  return (
    <button
      type="button"
      tabIndex={-1}
      className={styles.fold}
      data-log-fold=""
      data-done={done}
      onClick={onFold}
    >
      {gone ? t('panel.compacted') : t('panel.boot', { n: has })}
    </button>
  )
}

interface CellProps extends LogCellText {
  readonly member: string
  readonly index: number
  readonly term: number
  readonly top: number
  readonly mark: CellEmphasis
  readonly state: LogCellState
}

const Cell = memo(function Cell({ member, index, term, top, label, shown, mark, state }: CellProps) {
  const t = useT()
  const session = useSession()
  const entry = { kind: 'entry', member, index, term } as const
  return (
    <button
      type="button"
      tabIndex={mark === 'selected' ? 0 : -1}
      className={styles.cell}
      data-state={state}
      data-log-cell={`${member}:${index}`}
      style={{ ...termColorStyle(term), top }}
      aria-label={t('panel.cell', { member, index, term, label, state: t(`panel.${state}`) })}
      aria-pressed={mark === 'selected'}
      title={label}
      onClick={() => session.select(mark === 'selected' ? null : entry)}
      onPointerEnter={() => session.hover(entry)}
      onPointerLeave={() => session.hover(null)}
    >
      <span className={styles.tab} data-glyph="">
        {term}
      </span>
      <span className={styles.label} data-cell-label="">
        {shown}
      </span>
      {state === 'applied' && (
        <svg className={styles.tick} viewBox="0 0 10 10" width="10" height="10" aria-hidden="true">
          <path d="M1 6l2.4 2.6L8.4 2.6" fill="none" stroke="currentColor" strokeWidth="1.8" />
        </svg>
      )}
      {mark !== 'none' && (
        <span className={mark === 'linked' ? `${brackets.brackets} ${brackets.linked}` : brackets.brackets} />
      )}
    </button>
  )
})

/** Shows the entries that a log conflict truncated, crossed out and falling away. */
function TruncatedEntries({
  event,
  entries,
  layout,
  from,
  to,
  maxChars,
}: {
  readonly event: TraceEventOf<'truncated'>
  readonly entries: LogTableEntryLookup
  readonly layout: LogTableLayout
  readonly from: number
  readonly to: number
  readonly maxChars: number
}) {
  const { lang } = useT()
  const indexes = Array.from({ length: Math.min(40, event.last - event.from + 1) }, (_, i) => event.from + i)
  return (
    indexes
      .map((index) => ({ index, row: logIndexToRow(layout, index) }))
      .filter(({ row }) => row >= from && row < to)
      // Truncated entries after the first may have a later term.
      .map(({ index, row }) => ({
        index,
        row,
        term: event.entries.find((one) => one.index === index)?.term ?? event.oldTerm,
      }))
      .map(({ index, row, term }) => (
        <span
          key={index}
          className={`${styles.cell} ${styles.truncated}`}
          data-state="durable"
          style={{ ...termColorStyle(term), top: row * LOG_ROW_HEIGHT }}
          aria-hidden="true"
        >
          <span className={styles.tab} data-glyph="">
            {term}
          </span>
          <span className={styles.label}>
            {
              formatLogCell(
                event.entries.find((one) => one.index === index) ??
                  entries.get(entryIndexTermKey(index, term), event.member),
                maxChars,
                lang,
                entries.onlyKey,
              ).shown
            }
          </span>
        </span>
      ))
  )
}
