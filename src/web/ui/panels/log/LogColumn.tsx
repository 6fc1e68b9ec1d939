import { memo, type Ref } from 'react'

import { bytesOfText } from '../../../../base/byte-text.ts'
import { textOf } from '../../../../base/bytes.ts'
import { termAt } from '../../../../model/explain/term-at.ts'
import { useT } from '../../../i18n/use-t.ts'
import { useApp, useSession } from '../../../session/session-context.tsx'
import type { MemberView } from '../../../../model/protocol/view/world.ts'
import type { TraceOf } from '../../../../model/events/trace.ts'
import { isLitEntry, isPale, type Light } from '../../../scene/light.ts'
import type { Selection } from '../../../session/store/app-state.ts'
import { entryKey } from '../../../session/store/entry-texts.ts'
import brackets from '../../kit/brackets.module.css'
import { RoleSign } from '../../kit/RoleSign.tsx'
import { termLine, termStyle } from '../../kit/term-paint.ts'
import { cellWords, type CellWords } from './cell-words.ts'
import styles from './LogLens.module.css'
import {
  cellState,
  indexOfRow,
  rowOfIndex,
  type CellState,
  type Entries,
  type LogShape,
} from './log-shape.ts'
import { ROW_HEIGHT } from './use-log-scroll.ts'

export const LogHead = memo(function LogHead({
  member,
  pale,
}: {
  readonly member: MemberView
  readonly pale: boolean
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
      data-pale={pale || undefined}
      onClick={() => session.select({ kind: 'member', member: member.name })}
      onPointerEnter={() => session.hover({ kind: 'member', member: member.name })}
      onPointerLeave={() => session.hover(null)}
    >
      <span className={styles.headName}>
        <RoleSign facts={member} />
        <b>{member.name}</b>
        <span className={styles.headTerm} style={{ color: termLine(member.term) }}>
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
  if (member.status !== 'running') return member.status === 'down' ? 'lens.down' : 'lens.paused'
  if (member.isLearner) return 'lens.learner'
  return member.role === 'pre-candidate' ? 'lens.preCandidate' : (`lens.${member.role}` as const)
}

interface ColumnProps {
  readonly member: MemberView
  readonly entries: Entries
  readonly shape: LogShape
  readonly from: number
  readonly to: number
  readonly struck: readonly TraceOf<'truncated'>[]
  readonly onFold: () => void
  readonly light: Light | null
  /** That fit into a cell. */
  readonly letters: number
  /** As JSON: the keys that have several values in sight. */
  readonly rewritten: string
  readonly ref: Ref<HTMLDivElement>
}

/** One member's entries in the rows [from, to). */
export const LogColumn = memo(function LogColumn({
  member,
  entries,
  shape,
  from,
  to,
  struck,
  onFold,
  light,
  letters,
  rewritten,
  ref,
}: ColumnProps) {
  const t = useT()
  const [chosen, hovered] = useApp(({ view }) => [view.selection, view.hover])
  const rows = Array.from({ length: Math.max(0, to - from) }, (_, i) => from + i)
  return (
    <div
      ref={ref}
      className={styles.column}
      role="group"
      aria-label={member.name}
      data-down={member.status === 'down' || undefined}
      data-pale={isPale(light, member.name) || undefined}
    >
      {rows.map((row) => {
        const index = indexOfRow(shape, row)
        if (index === 0) return <Fold key="fold" member={member} shape={shape} onFold={onFold} />
        const term = termAt(member, index)
        const written = entries.get(entryKey(index, term), member.name)?.key ?? ''
        return term === 0 ? (
          <span key={index} className={styles.absent} style={{ top: row * ROW_HEIGHT }}>
            {index < member.firstIndex && index <= member.last.index ? t('lens.compacted') : '–'}
          </span>
        ) : (
          <Cell
            key={index}
            member={member.name}
            index={index}
            term={term}
            top={row * ROW_HEIGHT}
            {...cellWords(
              entries.get(entryKey(index, term), member.name),
              letters,
              t.lang,
              entries.onlyKey,
              rewritten.includes(JSON.stringify(written)),
            )}
            mark={
              isLitEntry(light, member, { index, term })
                ? 'lit'
                : markOf(chosen, hovered, { member: member.name, index, term, written })
            }
            state={cellState(member, index)}
          />
        )
      })}
      {struck.map((event) => (
        <Struck
          key={event.id}
          event={event}
          entries={entries}
          shape={shape}
          from={from}
          to={to}
          letters={letters}
        />
      ))}
    </div>
  )
})

type CellMark = 'selected' | 'linked' | 'lit' | 'none'

/** `written`: the key that the entry writes; '' for none or several. */
function markOf(
  chosen: Selection | null,
  hovered: Selection | null,
  cell: { readonly member: string; readonly index: number; readonly term: number; readonly written: string },
): CellMark {
  const names = (one: Selection | null): boolean =>
    one?.kind === 'entry' && one.index === cell.index && one.term === cell.term
  if (chosen?.kind === 'entry' && names(chosen)) return chosen.member === cell.member ? 'selected' : 'linked'
  if (chosen?.kind === 'key' && cell.written !== '' && textOf(bytesOfText(chosen.key)) === cell.written)
    return 'linked'
  return names(hovered) ? 'linked' : 'none'
}

function Fold({ member, shape, onFold }: Pick<ColumnProps, 'member' | 'shape' | 'onFold'>) {
  const t = useT()
  const has = Math.min(member.last.index, shape.folded)
  if (has === 0) return <span className={styles.absent}>–</span>
  const gone = member.firstIndex > shape.folded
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
      {gone ? t('lens.compacted') : t('lens.boot', { n: has })}
    </button>
  )
}

interface CellProps extends CellWords {
  readonly member: string
  readonly index: number
  readonly term: number
  readonly top: number
  readonly mark: CellMark
  readonly state: CellState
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
      style={{ ...termStyle(term), top }}
      aria-label={t('lens.cell', { member, index, term, label, state: t(`lens.${state}`) })}
      aria-pressed={mark === 'selected'}
      title={label}
      onClick={() => session.select(mark === 'selected' ? null : entry)}
      onPointerEnter={() => session.hover(entry)}
      onPointerLeave={() => session.hover(null)}
    >
      <span className={styles.tab} data-glyph="">
        {term}
      </span>
      <span className={styles.label} data-words="">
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

/** What a conflict took away, struck out and falling. */
function Struck({
  event,
  entries,
  shape,
  from,
  to,
  letters,
}: {
  readonly event: TraceOf<'truncated'>
  readonly entries: Entries
  readonly shape: LogShape
  readonly from: number
  readonly to: number
  readonly letters: number
}) {
  const { lang } = useT()
  const indexes = Array.from({ length: Math.min(40, event.last - event.from + 1) }, (_, i) => event.from + i)
  return (
    indexes
      .map((index) => ({ index, row: rowOfIndex(shape, index) }))
      .filter(({ row }) => row >= from && row < to)
      // Those behind the first may be of a later term.
      .map(({ index, row }) => ({
        index,
        row,
        term: event.entries.find((one) => one.index === index)?.term ?? event.oldTerm,
      }))
      .map(({ index, row, term }) => (
        <span
          key={index}
          className={`${styles.cell} ${styles.struck}`}
          data-state="durable"
          style={{ ...termStyle(term), top: row * ROW_HEIGHT }}
          aria-hidden="true"
        >
          <span className={styles.tab} data-glyph="">
            {term}
          </span>
          <span className={styles.label}>
            {
              cellWords(
                event.entries.find((one) => one.index === index) ??
                  entries.get(entryKey(index, term), event.member),
                letters,
                lang,
                entries.onlyKey,
              ).shown
            }
          </span>
        </span>
      ))
  )
}
