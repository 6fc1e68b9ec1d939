import { type MouseEvent, type PointerEvent } from 'react'

import { useSession } from '../../session/session-context.tsx'
import { hasLayer } from '../../../model/frames/layers.ts'
import { toLocalPoint } from '../kit/use-size.ts'
import type { StageOptions } from '../../../renderer/shared/input.ts'
import { listDrawnItems } from '../../../renderer/graphics/mark.ts'
import { hitTestStage } from '../../../renderer/shared/selection.ts'
import type { StageDrawer } from './stage-drawer.ts'
import { findItemAt, openLogItem } from './logs/log-navigation.ts'
import { hitTestInside } from './inside/inside-selection.ts'

/**
 * Returns the props with which the stage's element selects what is clicked in the picture, and marks the message under the pointer.
 * @param onHeal Called for a click on a partition, if that may end it.
 */
export function useStagePointer(
  drawer: StageDrawer,
  options: StageOptions,
  layout: Parameters<typeof hitTestStage>[2],
  onHeal: (() => void) | null,
) {
  const session = useSession()
  const { items, isPlaying } = drawer.getSnapshot()
  const hasMenu = hasLayer(options.emphasis, 'menu')
  const handleClick = (event: MouseEvent<HTMLElement>): void => {
    if (event.target !== event.currentTarget || !hasMenu) return
    const [point, drawn] = [toLocalPoint(event, event.currentTarget), listDrawnItems(drawer.marks())]
    const part = options.inside === undefined ? null : hitTestInside(point, drawn)
    if (part !== null) return session.select(part)
    const hit = hitTestStage(point, drawn, layout)
    const cell = options.logs === undefined || hit?.kind === 'message' ? undefined : findItemAt(point, drawn)
    if (cell !== undefined) openLogItem(session, cell, drawn)
    else if (hit?.kind !== 'partition') session.select(hit)
    else onHeal?.()
  }
  // In the ring, a member's button covers its entries. Once the member is selected, a click goes through to them.
  const handleMemberEntryClick = (event: MouseEvent<HTMLElement>): void => {
    const isOnSelected =
      event.target instanceof Element && event.target.matches('[data-member][aria-pressed=true]')
    if (!isOnSelected || event.detail === 0 || options.inside !== undefined) return
    const { member, entry } =
      findItemAt(toLocalPoint(event, event.currentTarget), listDrawnItems(drawer.marks())) ?? {}
    if (member === undefined || entry === undefined) return
    event.stopPropagation()
    session.select({ kind: 'entry', member, ...entry, showsCard: true })
  }
  const hoveredMessage = options.hover?.kind === 'message' ? options.hover.id : null
  const hoverMessage = (event: PointerEvent<HTMLElement>): void => {
    const canHover = hasMenu && !isPlaying && event.type === 'pointermove' && event.buttons === 0
    if (event.target !== event.currentTarget) return
    const hit = canHover ? hitTestStage(toLocalPoint(event, event.currentTarget), items, layout) : null
    const message = hit?.kind === 'message' ? hit : null
    if ((message?.id ?? null) !== hoveredMessage) session.hover(message)
  }
  return {
    'data-hovering': (hoveredMessage !== null && !isPlaying) || undefined,
    onPointerMoveCapture: hoverMessage,
    onPointerOut: hoverMessage,
    onClick: handleClick,
    onClickCapture: handleMemberEntryClick,
  }
}
