import { useEffect, useEffectEvent, useRef } from 'react'

import type { ArmedTool } from '../../session/machines/mode-events.ts'
import { useSession } from '../../session/session-context.tsx'
import type { World } from '../../../model/protocol/view/world.ts'
import type { Name } from '../../../model/input/input.ts'
import type { Selection } from '../../session/store/app-state.ts'
import { chooseMember, drawWall } from './use-tool.ts'

/**
 * The stage's keys, wherever on the page the focus is, except in a field or a dialog: digits choose members and take
 * the focus there, `k` crashes the member that the reader sees as current, `p` draws a wall, Enter finishes it or leads to a member's actions, Escape lets go.
 */
export function useStageKeys(
  world: World,
  armed: ArmedTool | null,
  selection: Selection | null,
  locked: boolean,
  /** The whole dial is drawn: before, a member is nothing to select. */
  whole: boolean,
): void {
  const session = useSession()
  /** Has the focus still, but Escape let go of it: it is nobody's current member. */
  const left = useRef<Element | null>(null)
  const pressed = useEffectEvent((event: KeyboardEvent): void => {
    if (
      !whole ||
      event.defaultPrevented ||
      event.ctrlKey ||
      event.metaKey ||
      event.altKey ||
      writes(event.target)
    )
      return
    if (event.key === 'Enter' && keepsEnter(event.target)) return
    // What can be done to a member stands far behind it among the tab stops.
    if (event.key === 'Enter' && armed === null && !locked && focusedMember(event.target) !== null)
      focusActions(event.target)
    if (take(event.key, event.target)) event.preventDefault()
  })

  const take = (key: string, target: EventTarget | null): boolean => {
    if (key === 'Escape') return letGo()
    if (/^[1-9]$/.test(key)) {
      const member = world.members[Number(key) - 1]
      if (member === undefined) return false
      chooseMember(session, world, armed, member.name)
      focusMember(member.name)
      return true
    }
    if (locked) return false
    if (key === 'k') return crash(target)
    if (key === 'p') {
      session.arm(armed?.kind === 'partition' ? null : { kind: 'partition', side: [] })
      return true
    }
    return key === 'Enter' && drawWall(session, world, armed)
  }

  const letGo = (): boolean => {
    if (armed !== null) session.arm(null)
    else if (selection !== null) session.select(null)
    left.current = document.activeElement
    return armed !== null || selection !== null
  }

  const crash = (target: EventTarget | null): boolean => {
    const name =
      (target === left.current ? null : focusedMember(target)) ??
      (selection?.kind === 'member' ? selection.member : null)
    const member = world.members.find((one) => one.name === name)
    if (member === undefined) return toggleCrash()
    session.select({ kind: 'member', member: member.name })
    void session.act({ kind: member.status === 'down' ? 'restart' : 'crash', member: member.name })
    return true
  }

  const toggleCrash = (): boolean => {
    session.arm(armed?.kind === 'crash' ? null : { kind: 'crash' })
    return true
  }

  useEffect(() => {
    const listen = (event: KeyboardEvent): void => pressed(event)
    const moved = (): void => {
      left.current = null
    }
    addEventListener('keydown', listen)
    addEventListener('focusin', moved)
    return () => {
      removeEventListener('keydown', listen)
      removeEventListener('focusin', moved)
    }
  }, [])
}

/** Their row is loaded when it is first needed, so this waits for it, as long as the reader stays on the chosen member. */
function focusActions(member: EventTarget | null): void {
  setTimeout(() => {
    const { activeElement } = document
    if (activeElement !== member || activeElement?.ariaPressed !== 'true') return
    const first = document.querySelector<HTMLElement>('[data-actions] button')
    if (first === null) focusActions(member)
    else first.focus()
  }, 50)
}

/** Its button, where what is selected and what has the focus agree. */
function focusMember(name: Name): void {
  for (const button of document.querySelectorAll<HTMLElement>('button[data-member]')) {
    if (button.dataset.member === name) button.focus()
  }
}

/** The member whose button shows the focus; one that a pointer pressed shows none. */
function focusedMember(target: EventTarget | null): Name | null {
  return target instanceof HTMLElement && target.matches('button[data-member]:focus-visible')
    ? (target.dataset.member ?? null)
    : null
}

function writes(target: EventTarget | null): boolean {
  return (
    target instanceof Element &&
    target.closest(
      'input:not([type=range], [type=checkbox]), textarea, select, [contenteditable], dialog',
    ) !== null
  )
}

/** Buttons whose own Enter means what they say, also while a wall is being picked. */
function keepsEnter(target: EventTarget | null): boolean {
  return target instanceof Element && target.closest('[data-keeps-enter]') !== null
}
