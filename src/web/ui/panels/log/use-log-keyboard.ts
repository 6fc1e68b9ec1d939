import type { KeyboardEvent, RefObject } from 'react'

import { termAtIndex } from '../../../../model/explain/term-at-index.ts'
import { useSession } from '../../../session/session-context.tsx'
import type { World } from '../../../../model/protocol/view/world.ts'
import { logIndexToRow, type LogTableLayout } from './log-layout.ts'
import { LOG_ROW_HEIGHT, getScrollOffset, setScrollOffset } from './use-log-scroll.ts'

const MOVES: Readonly<Record<string, readonly [columns: number, rows: number]>> = {
  ArrowUp: [0, -1],
  ArrowDown: [0, 1],
  ArrowLeft: [-1, 0],
  ArrowRight: [1, 0],
}

/**
 * Returns a key handler that moves the selection through the log table with the arrow keys. The first press selects the
 * newest entry.
 */
export function useLogKeyboard(
  ref: RefObject<HTMLDivElement | null>,
  world: World,
  layout: LogTableLayout,
): (event: KeyboardEvent) => void {
  const session = useSession()
  return (event) => {
    const move = MOVES[event.key]
    const inTable =
      event.target instanceof Element &&
      (event.target === ref.current || event.target.matches('[data-log-cell]'))
    if (move === undefined || !inTable || event.altKey || event.ctrlKey || event.metaKey) return
    event.preventDefault()
    event.stopPropagation()
    const selection = session.store.getState().view.selection
    const from = selection?.kind === 'entry' ? selection : null
    const column = from === null ? 0 : world.members.findIndex(({ name }) => name === from.member) + move[0]
    const member = world.members[Math.max(0, Math.min(world.members.length - 1, column))]
    if (member === undefined) return
    const wanted = from === null ? member.last.index : from.index + move[1]
    const index = Math.max(layout.collapsed + 1, Math.min(member.last.index, wanted))
    const term = termAtIndex(member, index)
    if (term === 0) return
    session.select({ kind: 'entry', member: member.name, index, term })
    const box = ref.current
    if (box === null) return
    const top = logIndexToRow(layout, index) * LOG_ROW_HEIGHT
    const shown = getScrollOffset(box)
    if (top < shown) setScrollOffset(box, top)
    if (top + 4 * LOG_ROW_HEIGHT > shown + box.clientHeight)
      setScrollOffset(box, top + 4 * LOG_ROW_HEIGHT - box.clientHeight)
  }
}
