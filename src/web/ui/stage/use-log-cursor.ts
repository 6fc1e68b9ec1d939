import {
  useEffect,
  useEffectEvent,
  useLayoutEffect,
  useRef,
  useState,
  type FocusEvent,
  type KeyboardEvent,
  type RefObject,
} from 'react'

import type { Name } from '../../../model/name.ts'
import type { MemberView } from '../../../model/frames/world.ts'
import { clamp } from '../../../renderer/shared/geometry.ts'
import type { DrawnItem } from '../../../renderer/shared/mark.ts'
import { useSession } from '../../session/session-context.tsx'
import { usePlaybackHold } from '../kit/use-playback-hold.ts'
import { useWhyCard } from '../kit/why-context.tsx'
import { listColumnIndexes, revealLogIndex } from './log-navigation.ts'

interface LogCell {
  readonly member: Name
  readonly index: number
}

/**
 * Moves the keyboard focus between the cells of the logs table, whose buttons have `data-row` and `data-index`. Scrolls
 * to a cell that is folded when it gets the focus or is selected. Playback waits while a cell has the focus, so that the
 * cell stays under it. Returns the item that is the table's tab stop, and the table's props.
 */
export function useLogCursor(
  members: readonly MemberView[],
  items: readonly DrawnItem[],
  selected: LogCell | null,
) {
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
  })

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
  useEffect(() => {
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
