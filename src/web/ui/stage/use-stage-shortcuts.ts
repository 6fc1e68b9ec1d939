import { useEffect, useEffectEvent, useRef } from 'react'

import type { ArmedStageTool } from '../../session/machines/mode-events.ts'
import { useApp, useSession } from '../../session/session-context.tsx'
import { isInFlight, type World } from '../../../model/frames/world.ts'
import type { Name } from '../../../model/input/input.ts'
import type { AppSelection } from '../../session/store/app-state.ts'
import { handleMemberClick, applyPickedPartition } from './use-tool.ts'
import { selectInsideMember } from '../../session/inside-member.ts'
import { useWhyCard } from '../kit/why-context.tsx'
import { useCanLookInside } from './use-stage-controls.ts'

/**
 * Binds the stage's keyboard shortcuts everywhere except in form fields and dialogs. Digits select and focus a member,
 * `k` crashes the current member, and `p` starts a partition. Enter confirms it or moves to the member's actions. `i`
 * switches the view, `s` opens the current member's state, and `m` the next message in flight.
 * Escape cancels or, with nothing to cancel, returns to the cluster view.
 */
export function useStageShortcuts(
  world: World,
  armed: ArmedStageTool | null,
  selection: AppSelection | null,
  locked: boolean,
  /** Whether members are drawn in full detail. Otherwise they cannot be selected. */
  hasFullDetail: boolean,
): void {
  const session = useSession()
  const canLookInside = useCanLookInside()
  const [inside, isPresenting] = useApp(({ view }) => [view.inside, view.present] as const)
  const why = useWhyCard()
  /** The element that still has focus after Escape. It no longer counts as the current member. */
  const dismissed = useRef<Element | null>(null)
  const handleKeyDown = useEffectEvent((event: KeyboardEvent): void => {
    if (
      !hasFullDetail ||
      event.defaultPrevented ||
      event.ctrlKey ||
      event.metaKey ||
      event.altKey ||
      isInFormField(event.target)
    )
      return
    if (event.key === 'Enter' && keepsEnter(event.target)) return
    // A member's actions are many tab stops away, so Enter jumps to them.
    if (event.key === 'Enter' && armed === null && !locked && focusedMember(event.target) !== null)
      focusActions(event.target)
    if (handleKey(event.key, event.target)) event.preventDefault()
  })

  const handleKey = (key: string, target: EventTarget | null): boolean => {
    if (key === 'Escape') return cancel()
    if (/^[1-9]$/.test(key)) {
      const member = world.members[Number(key) - 1]
      if (member === undefined) return false
      if (inside !== null && inside !== member.name && armed === null) session.lookInside(member.name)
      else handleMemberClick(session, world, armed, member.name)
      focusMember(member.name)
      return true
    }
    if (key === 'i' && canLookInside) {
      session.lookInside(inside === null ? selectInsideMember(session.store.getState()) : null)
      return true
    }
    if (locked) return false
    if (key === 's') return toggleState(target)
    if (key === 'm') {
      void openNextMessage()
      return true
    }
    if (key === 'k') return crash(target)
    if (key === 'p') {
      session.armTool(armed?.kind === 'partition' ? null : { kind: 'partition', side: [] })
      return true
    }
    return key === 'Enter' && applyPickedPartition(session, world, armed)
  }

  const cancel = (): boolean => {
    // In a presentation, Escape exits. Otherwise it closes an open why-card, and then goes back toward the cluster view.
    const { focus, stage } = session.store.getState().view
    const leavesView =
      (inside !== null || (stage === 'logs' && canLookInside)) && !isPresenting && why.target === null
    if (armed !== null) session.armTool(null)
    else if (selection !== null) session.select(null)
    else if (leavesView && inside === null) session.switchView('cluster')
    else if (leavesView) session.lookInside(focus === null ? null : inside, null)
    dismissed.current = document.activeElement
    return armed !== null || selection !== null || leavesView
  }

  const currentMember = (target: EventTarget | null): Name | null =>
    (target === dismissed.current ? null : focusedMember(target)) ??
    (selection?.kind === 'member' ? selection.member : inside)

  const toggleState = (target: EventTarget | null): boolean => {
    const member = currentMember(target) ?? world.cluster.leader ?? world.members[0]?.name
    if (member === undefined) return false
    const isOpen =
      selection?.kind === 'member' && selection.member === member && selection.showsState === true
    session.select(isOpen ? null : { kind: 'member', member, showsState: true })
    return true
  }

  const listInFlight = (): readonly number[] =>
    [...session.store.getState().run.flights.values()]
      .filter((flight) => isInFlight(flight, session.playhead()))
      .map(({ id }) => id)
      .toSorted((a, b) => a - b)

  /** Pauses and cycles through the messages in flight. If there is none, steps to the next message first. */
  const openNextMessage = async (): Promise<void> => {
    session.pause()
    if (listInFlight().length === 0 && session.store.getState().view.embed?.lock !== 'seek')
      await session.step(1, 'message')
    const ids = listInFlight()
    const id = ids.find((one) => selection?.kind === 'message' && one > selection.id) ?? ids[0]
    if (id !== undefined) session.select({ kind: 'message', id })
  }

  const crash = (target: EventTarget | null): boolean => {
    const name = currentMember(target)
    const member = world.members.find((one) => one.name === name)
    if (member === undefined) return toggleCrash()
    if (inside === null) session.select({ kind: 'member', member: member.name })
    void session.act({ kind: member.status === 'down' ? 'restart' : 'crash', member: member.name })
    return true
  }

  const toggleCrash = (): boolean => {
    session.armTool(armed?.kind === 'crash' ? null : { kind: 'crash' })
    return true
  }

  useEffect(() => {
    const listen = (event: KeyboardEvent): void => handleKeyDown(event)
    const moved = (): void => {
      dismissed.current = null
    }
    addEventListener('keydown', listen)
    addEventListener('focusin', moved)
    return () => {
      removeEventListener('keydown', listen)
      removeEventListener('focusin', moved)
    }
  }, [])
}

/**
 * Focuses the first action of the selection toolbar. The toolbar loads lazily, so this polls for as long as the
 * selected member keeps the focus.
 */
function focusActions(member: EventTarget | null): void {
  setTimeout(() => {
    const { activeElement } = document
    if (activeElement !== member || activeElement?.ariaPressed !== 'true') return
    const first = document.querySelector<HTMLElement>('[data-actions] button')
    if (first === null) focusActions(member)
    else first.focus()
  }, 50)
}

/** Focuses a member's button, so that the focus and the selection agree. */
function focusMember(name: Name): void {
  for (const button of document.querySelectorAll<HTMLElement>('button[data-member]')) {
    if (button.dataset.member === name) button.focus()
  }
}

/** Returns the member whose button has visible keyboard focus, or null. Focus from a click does not count. */
function focusedMember(target: EventTarget | null): Name | null {
  return target instanceof HTMLElement && target.matches('button[data-member]:focus-visible')
    ? (target.dataset.member ?? null)
    : null
}

function isInFormField(target: EventTarget | null): boolean {
  return (
    target instanceof Element &&
    target.closest(
      'input:not([type=range], [type=checkbox]), textarea, select, [contenteditable], dialog',
    ) !== null
  )
}

/** Returns whether an element handles Enter itself, even while a partition is being picked. */
function keepsEnter(target: EventTarget | null): boolean {
  return target instanceof Element && target.closest('[data-keeps-enter]') !== null
}
