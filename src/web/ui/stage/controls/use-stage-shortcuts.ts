import { useLayoutEffect, useRef } from 'react'
import { flushSync } from 'react-dom'

import { useRequestedView, useSession, useCapabilities } from '../../../session/session-context.tsx'
import { isInFlight, type World } from '../../../../model/frames/world.ts'
import type { Name } from '../../../../model/name.ts'
import type { AppSelection } from '../../../session/store/app-state.ts'
import { useWhyCard } from '../../shared/why-context.tsx'
import { KEYMAP } from '../../../session/keymap.ts'
import { useShortcuts } from '../../shared/use-shortcuts.ts'
import { findFaultTarget, isNetworkFaulty, createPowerInput } from '../../../session/fault-inputs.ts'
import { playAction, togglePartition } from '../../shared/session-actions.ts'
import { focusMember } from '../../kit/focus.ts'

/** Supplies the actions of the shortcuts in the `stage` scope. */
export function useStageShortcuts(
  world: World,
  selection: AppSelection | null,
  /** Whether members are drawn in full detail. Otherwise they cannot be selected. */
  hasFullDetail: boolean,
): void {
  const session = useSession()
  const { member: inside, kind } = useRequestedView()
  const { canAct, canSeek, canSwitchView, canCloseMember, isProjected } = useCapabilities()
  const why = useWhyCard()
  /** The element that still has focus after Escape. It no longer counts as the current member. */
  const dismissed = useRef<Element | null>(null)
  useShortcuts(KEYMAP, (event) => {
    if (!hasFullDetail) return {}
    const { target } = event
    return {
      cancel,
      selectMember,
      toggleInside:
        canSwitchView && (() => (inside === null ? session.switchView('inside') : session.lookInside(null))),
      ...(canAct && {
        toggleState: () => toggleState(target),
        openNextMessage,
        crash: () => crash(target),
        partition: () => togglePartition(session, isNetworkFaulty(world)),
        confirm: () => openMemberCard(target),
      }),
    }
  })

  const selectMember = (digit: string): boolean => {
    const member = world.members[Number(digit) - 1]
    if (member === undefined) return false
    if (inside !== null && inside !== member.name) session.lookInside(member.name)
    else session.select({ kind: 'member', member: member.name })
    focusMember(member.name)
    return true
  }

  const cancel = (): boolean => {
    // In a presentation, Escape exits. Otherwise it closes an open why-card, and then goes back to the cluster view.
    const { slash } = session.store.getState().view
    const leavesView =
      (inside !== null ? canCloseMember : kind === 'logs' && canSwitchView) &&
      !isProjected &&
      why.target === null
    if (slash !== null) session.setView({ slash: null })
    else if (selection !== null) session.select(null)
    else if (leavesView) session.switchView('cluster')
    dismissed.current = document.activeElement
    return slash !== null || selection !== null || leavesView
  }

  const currentMember = (target: EventTarget | null): Name | null =>
    (target === dismissed.current ? null : focusedMember(target)) ??
    (selection?.kind === 'member' ? selection.member : inside || null)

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
    if (listInFlight().length === 0 && canSeek) await session.step(1, 'message')
    const ids = listInFlight()
    const id = ids.find((one) => selection?.kind === 'message' && one > selection.id) ?? ids[0]
    if (id !== undefined) session.select({ kind: 'message', id })
  }

  const crash = (target: EventTarget | null): void => {
    const member = findFaultTarget(world, currentMember(target))
    if (member !== undefined) playAction(session, () => session.act(createPowerInput(member)))
  }

  useLayoutEffect(() => {
    const moved = (): void => {
      dismissed.current = null
    }
    addEventListener('focusin', moved)
    return () => removeEventListener('focusin', moved)
  }, [])
}

/**
 * Presses the focused member's button and focuses the first action of its card, which is many tab stops away. Returns
 * false if `target` is not such a button.
 */
function openMemberCard(target: EventTarget | null): boolean {
  if (!(target instanceof HTMLElement) || focusedMember(target) === null) return false
  flushSync(() => target.click())
  if (target.ariaPressed === 'true') document.querySelector<HTMLElement>('[data-actions] button')?.focus()
  return true
}

/** Returns the member whose button has visible keyboard focus, or null. Focus from a click does not count. */
function focusedMember(target: EventTarget | null): Name | null {
  return target instanceof HTMLElement && target.matches('button[data-member]:focus-visible')
    ? (target.dataset.member ?? null)
    : null
}
