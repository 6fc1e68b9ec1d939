import {
  memo,
  useEffect,
  useEffectEvent,
  useLayoutEffect,
  useRef,
  useState,
  type FocusEvent,
  type KeyboardEvent,
  type RefObject,
} from 'react'

import { termAtIndex, type MemberView, type World } from '../../../../model/frames/world.ts'
import { formatEntryLabel } from '../../../../i18n/translator.ts'
import { useT, useTexts } from '../../kit/use-t.ts'
import { boxAround, boxCenter, clamp } from '../../../../renderer/graphics/geometry.ts'
import type { DrawnItem } from '../../../../renderer/graphics/mark.ts'
import { useApp, useSession } from '../../../session/session-context.tsx'
import { entryIndexTermKey } from '../../../session/store/entry-store.ts'
import controls from '../../kit/controls.module.css'
import { getIndexBounds, listColumnIndexes, openLogItem, revealLogIndex } from './log-navigation.ts'
import styles from './LogsControls.module.css'
import { boxStyle } from '../controls/StageHitTargets.tsx'
import type { Name } from '../../../../model/name.ts'
import { usePlaybackHold } from '../../shared/session-hooks.ts'
import { useWhyCard } from '../../shared/why-context.tsx'

/** Log indexes, both inclusive. */
type IndexRange = NonNullable<DrawnItem['range']>

/** The least width and height of a cell's button, in pixels (WCAG 2.5.8). */
const MIN_CELL_SIZE = 24

/**
 * The Logs view as an invisible table, with a row per member and a column per drawn index or fold. If `isInteractive`,
 * each cell has a button over its drawn box, and the table is one tab stop.
 */
export const LogsTable = memo(function LogsTable({
  world,
  items,
  isInteractive,
}: {
  readonly world: World
  readonly items: readonly DrawnItem[]
  readonly isInteractive: boolean
}) {
  const { lang } = useT()
  const texts = useTexts('logsView')
  const session = useSession()
  const selected = useApp(({ view }) => (view.selection?.kind === 'entry' ? view.selection : null))
  const members = items.flatMap(({ kind, member }) =>
    kind === 'member' ? world.members.filter(({ name }) => name === member) : [],
  )
  const { tabStop, tableProps } = useLogCursor(members, items, selected)
  const columns = listColumns(listColumnIndexes(items), getIndexBounds(world))

  const renderItem = (item: DrawnItem, member: MemberView) => {
    const { id, kind, entry, state, range, box } = item
    const content =
      entry &&
      session.store.getState().run.entries.get(entryIndexTermKey(entry.index, entry.term), member.name)
    const text =
      entry === undefined || state === undefined
        ? range && texts[kind === 'fold' ? 'fold' : 'snapshot'](range)
        : texts.cell({
            member: member.name,
            ...entry,
            content: content === undefined ? '…' : formatEntryLabel(content, lang),
            state: texts[state],
          })
    if (!isInteractive || kind === 'snapshot')
      return (
        <span key={id} className={controls.srOnly} data-row={member.name} data-index={entry?.index}>
          {text}
        </span>
      )
    const size = [Math.max(MIN_CELL_SIZE, box.width), Math.max(MIN_CELL_SIZE, box.height)] as const
    return (
      <button
        key={id}
        type="button"
        className={styles.cell}
        style={boxStyle(boxAround(boxCenter(box), ...size))}
        tabIndex={item === tabStop ? 0 : -1}
        data-row={member.name}
        data-index={entry?.index ?? range?.last}
        aria-label={text}
        aria-pressed={
          entry &&
          selected?.member === member.name &&
          selected.index === entry.index &&
          (selected.term || entry.term) === entry.term
        }
        onClick={() => openLogItem(session, item, items)}
      />
    )
  }

  return (
    <table className={styles.table} aria-label={texts.table} {...tableProps}>
      <thead>
        <tr>
          {[texts.member, ...columns.map(texts.column)].map((heading) => (
            <th key={heading} scope="col">
              <span className={controls.srOnly}>{heading}</span>
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {members.map((member) => {
          const row = items.filter((item) => isInLog(item, member))
          return (
            <tr key={member.name}>
              <th scope="row">
                <span className={controls.srOnly} translate="no">
                  {member.name}
                </span>
              </th>
              {columns.map((column) => {
                const own = row.filter((item) => overlaps(item, column))
                return (
                  <td key={column.first}>
                    {own.map((item) => renderItem(item, member))}
                    {own.length === 0 && <span className={controls.srOnly}>{texts.noEntry}</span>}
                  </td>
                )
              })}
            </tr>
          )
        })}
      </tbody>
    </table>
  )
})

/** Returns a column for each of the ascending `indexes`, and one for each gap around them, from 1 to the last index. */
function listColumns(indexes: readonly number[], { last }: IndexRange): readonly IndexRange[] {
  const starts = [...new Set([1, ...indexes.flatMap((index) => [index, index + 1])])].filter(
    (index) => index <= last,
  )
  return starts.map((first, i) => ({ first, last: (starts[i + 1] ?? last + 1) - 1 }))
}

/** Returns whether an item is part of a member's log. An entry that is falling out after a truncation is not. */
function isInLog({ kind, member: name, entry, range }: DrawnItem, member: MemberView): boolean {
  if (name !== member.name) return false
  return (
    range !== undefined ||
    (kind === 'entry' && entry !== undefined && termAtIndex(member, entry.index) === entry.term)
  )
}

function overlaps({ entry, range }: DrawnItem, column: IndexRange): boolean {
  return range === undefined
    ? entry?.index === column.first
    : range.first <= column.last && range.last >= column.first
}

interface LogCell {
  readonly member: Name
  readonly index: number
}

/**
 * Moves the keyboard focus between the cells of the logs table, whose buttons have `data-row` and `data-index`. Scrolls
 * to a cell that is folded when it gets the focus or is selected. Playback waits while a cell has the focus, so that the
 * cell stays under it. Returns the item that is the table's tab stop, and the table's props.
 */
function useLogCursor(members: readonly MemberView[], items: readonly DrawnItem[], selected: LogCell | null) {
  const session = useSession()
  const ref = useRef<HTMLTableElement>(null)
  const [cursor, setCursor] = useState<LogCell | null>(null)
  const [hasFocus, setHasFocus] = useState(false)
  /** The cell to focus as soon as it is drawn. */
  const wanted = useRef<LogCell | null>(null)
  usePlaybackHold(hasFocus)
  const onClick = useFocusReturn(ref, selected !== null)
  const entries = items.filter(({ kind }) => kind === 'entry')
  const findEntry = (cell: LogCell | null): DrawnItem | undefined =>
    entries.find(({ member, entry }) => member === cell?.member && entry?.index === cell?.index)
  const columnCount = listColumnIndexes(items).length

  const reveal = (cell: LogCell): void => {
    const isFolded = items.some(
      ({ kind, member, range }) =>
        kind === 'fold' &&
        member === cell.member &&
        range !== undefined &&
        range.first <= cell.index &&
        cell.index <= range.last,
    )
    if (isFolded) revealLogIndex(session, cell.index)
  }
  const revealSelected = useEffectEvent(reveal)
  useEffect(() => {
    if (selected !== null) revealSelected(selected)
  }, [selected])

  useLayoutEffect(() => {
    const buttons = [...(ref.current?.querySelectorAll<HTMLElement>('button[aria-pressed]') ?? [])]
    const cell = wanted.current
    const button = buttons.find(
      ({ dataset }) => dataset.row === cell?.member && Number(dataset.index) === cell?.index,
    )
    if (button !== undefined) {
      wanted.current = null
      button.focus({ preventScroll: true })
    }
    // A focused button that is removed fires no blur event.
    if (ref.current?.contains(document.activeElement) !== true) setHasFocus(false)
  }, [items, members, selected, cursor, hasFocus])

  const onKeyDown = (event: KeyboardEvent): void => {
    const from = wanted.current ?? cellOf(event.target)
    const step = getKeyStep(event.key, columnCount)
    if (from === null || step === undefined || event.altKey || event.ctrlKey || event.metaKey) return
    event.preventDefault()
    const rows = members.filter(({ firstIndex, last }) => last.index >= firstIndex)
    const member = rows[rows.findIndex(({ name }) => name === from.member) + step.rows]
    if (member === undefined) return
    const to = {
      member: member.name,
      index: clamp(from.index + step.indexes, member.firstIndex, member.last.index),
    }
    wanted.current = to
    setCursor(to)
    if (event.key === 'End') session.setView({ logsEnd: null })
    else reveal(to)
  }
  const onFocus = ({ target }: FocusEvent): void => {
    setCursor(cellOf(target))
    setHasFocus(true)
  }
  const onBlur = ({ relatedTarget }: FocusEvent): void => {
    if (relatedTarget === null) return setHasFocus(false)
    wanted.current = null
    setHasFocus(ref.current?.contains(relatedTarget) === true)
  }
  return {
    tabStop:
      findEntry(cursor) ??
      findEntry(selected) ??
      entries.findLast(({ member }) => member === entries[0]?.member),
    tableProps: { ref, onClick, onKeyDown, onFocus, onBlur },
  }
}

/**
 * Returns the focus to the table's tab stop when an entry's card or its why-card closes with the focus in it. This applies
 * only to a card that was opened from the table. Returns the callback that reports such an opening.
 */
function useFocusReturn(table: RefObject<HTMLElement | null>, hasCard: boolean): () => void {
  const isOpener = useRef(false)
  const hasWhyCard = useWhyCard().target !== null
  useEffect(() => {
    if (!isOpener.current || hasWhyCard) return
    isOpener.current = hasCard
    if (document.activeElement === document.body)
      table.current?.querySelector<HTMLElement>('[tabindex="0"]')?.focus({ preventScroll: true })
  }, [table, hasCard, hasWhyCard])
  // A focused cell holds playback, which would surprise a user who has switched to the pointer.
  useLayoutEffect(() => {
    const forget = (): void => {
      isOpener.current = false
    }
    addEventListener('pointerdown', forget)
    return () => removeEventListener('pointerdown', forget)
  }, [])
  return () => {
    isOpener.current = true
  }
}

function cellOf(target: EventTarget): LogCell | null {
  const { row, index } = target instanceof HTMLElement ? target.dataset : {}
  return row === undefined ? null : { member: row, index: Number(index) }
}

/** Returns how far a key moves the focus, or undefined if it does not. */
function getKeyStep(
  key: string,
  pageSize: number,
): { readonly rows: number; readonly indexes: number } | undefined {
  if (key === 'ArrowUp' || key === 'ArrowDown') return { rows: key === 'ArrowUp' ? -1 : 1, indexes: 0 }
  const steps: Readonly<Record<string, number>> = {
    ArrowLeft: -1,
    ArrowRight: 1,
    PageUp: -pageSize,
    PageDown: pageSize,
    Home: -Infinity,
    End: Infinity,
  }
  return steps[key] === undefined ? undefined : { rows: 0, indexes: steps[key] }
}
