import { useEffect, useEffectEvent, useRef } from 'react'

import { selectArmedTool } from '../session/machines/modes.ts'
import { useApp, useUiModeSelector, useSession } from '../session/session-context.tsx'
import { START_POS } from '../../model/position.ts'
import { requestConsoleFocus } from '../ui/kit/console-focus.ts'
import { isOverlayOpen } from '../ui/kit/overlay.ts'
import { isAwaitingQuizAnswer } from '../session/machines/story-machine.ts'
import { letterShortcutsSetting } from './letter-keys.ts'
import { setPresentationMode } from '../ui/kit/presentation-mode.ts'

/**
 * Installs the global keyboard shortcuts. They work wherever the focus is, except in text fields, in dialogs, while
 * a menu or popover is open, and for keys that a component has handled with `preventDefault`.
 */
export function useKeyboardShortcuts(onHelp: () => void): void {
  const session = useSession()
  const embed = useApp(({ view }) => view.embed)
  const armed = useUiModeSelector(selectArmedTool)
  const lock = embed?.lock ?? null
  const clickedControl = useRef<Element | null>(null)
  const onKeyDown = useEffectEvent((event: KeyboardEvent): void => {
    if (event.defaultPrevented || event.altKey || inDialog(event.target) || isOverlayOpen()) return
    const isInTour = session.tour.getState().isActive
    if (event.ctrlKey || event.metaKey) return isInTour ? undefined : historyKey(event)
    if (isTextField(event.target) || handlesNavigationKey(event)) return
    if (event.key === 'e' || event.key === 'E') {
      const toggle = document.querySelector<HTMLElement>('[aria-keyshortcuts=e]')
      return toggle === null && session.canStartTour() ? void session.startTour() : toggle?.click()
    }
    const storyAction = storyKey(event) ?? stepKey(event)
    if (storyAction !== null) {
      event.preventDefault()
      return storyAction()
    }
    // The tour has no panels or timeline, but it can be paused.
    if (isInTour && event.key !== ' ') return
    if (event.key === 'l' && embed === null) return setPresentationMode(session, true)
    if (event.key === '?') {
      event.preventDefault()
      return onHelp()
    }
    if (event.key === '/' && embed?.parts.includes('console') !== false) {
      event.preventDefault()
      session.setView({ panel: 'console' })
      return requestConsoleFocus()
    }
    if (event.key === 'n') return document.querySelector<HTMLElement>('[aria-keyshortcuts=n]')?.click()
    if (event.key === 'j') {
      const menu = document.querySelector<HTMLElement>('[aria-keyshortcuts=j]')
      menu?.focus()
      return menu?.click()
    }
    if (event.key === ' ' && takesSpace(event.target)) return
    if (lock === 'seek' || lock === 'all') return
    const go = timeKey(event)
    if (go === null) return
    event.preventDefault()
    go()
  })

  /**
   * Returns whether Space should activate the focused control. It does after keyboard focus; after a click it toggles
   * playback.
   */
  const takesSpace = (target: EventTarget | null): boolean => {
    const control = closestControl(target)
    if (control === null || control === clickedControl.current) return false
    return armed !== null || !isSelectedMember(target)
  }

  /** Returns the story navigation action for a key, including those of a presentation remote, or null. */
  const storyKey = (event: KeyboardEvent): (() => void) | null => {
    const { story } = session
    const now = story.getSnapshot()
    if (lock === 'seek' || lock === 'all') return null
    if (now.matches('closed') || now.matches('loading') || now.hasTag('attempting')) return null
    const next = press('ArrowRight')
    if (event.key === 'PageDown') return next
    // The user's changes would be lost with the story, so Escape does not close it either.
    if (now.matches('diverged')) return null
    if (event.key === 'Escape' && session.store.getState().view.selection !== null)
      return () => session.select(null)
    if (event.key === 'Escape' && embed === null) return () => session.closeStory()
    if (event.key === 'ArrowRight' || (event.key === ' ' && !takesSpace(event.target))) return next
    if (event.key === 'ArrowLeft' || event.key === 'PageUp') return press('ArrowLeft')
    if (/^[1-9]$/.test(event.key) && isAwaitingQuizAnswer(now) && embed?.clip === undefined)
      return () => story.send({ type: 'ANSWER', answer: Number(event.key) - 1 })
    return null
  }

  /** Returns the action for a key during a demo or the tour, or null. */
  const stepKey = ({ key }: KeyboardEvent): (() => void) | null => {
    const kind = session.player.getSnapshot().context.sequence?.kind
    if (kind !== 'demo' && kind !== 'tour') return null
    if (key === 'ArrowRight' || key === 'PageDown') return press('ArrowRight')
    if (key === 'ArrowLeft' || key === 'PageUp') return press('ArrowLeft')
    return key === 'Escape' ? press(key) : null
  }

  const historyKey = (event: KeyboardEvent): void => {
    const key = event.key.toLowerCase()
    if (isTextField(event.target) || (key !== 'z' && key !== 'y')) return
    event.preventDefault()
    void (key === 'y' || event.shiftKey ? session.redo() : session.undo())
  }

  const timeKey = (event: KeyboardEvent): (() => void) | null => {
    const unit = event.shiftKey ? 'message' : 'caption'
    switch (event.key) {
      case ' ':
        return () => session.toggle()
      case 'ArrowRight':
        return () => void session.step(1, unit)
      case 'ArrowLeft':
        return () => void session.step(-1, unit)
      case '.':
        return () => void session.step(1, 'event')
      case ',':
        return () => void session.step(-1, 'event')
      case 'Home':
        return () => void session.seek(START_POS)
      case 'End':
        return () =>
          void session.seek({ at: Math.max(session.playhead(), session.store.getState().run.seenTo), seq: 0 })
      default:
        return null
    }
  }

  useEffect(() => {
    const mute = (event: KeyboardEvent): void => {
      // A menu needs letters for typeahead.
      if (event.target instanceof Element && event.target.closest('[role=menu]') !== null) return
      if (!letterShortcutsSetting.on() && isLetter(event) && !isTextField(event.target))
        event.stopPropagation()
    }
    const touch = (event: Event): void => void (clickedControl.current = closestControl(event.target))
    const leave = (event: FocusEvent): void => {
      if (closestControl(event.target) === clickedControl.current) clickedControl.current = null
    }
    addEventListener('pointerdown', touch, { capture: true })
    addEventListener('focusout', leave)
    addEventListener('keydown', mute, { capture: true })
    addEventListener('keydown', onKeyDown)
    return () => {
      removeEventListener('pointerdown', touch, { capture: true })
      removeEventListener('focusout', leave)
      removeEventListener('keydown', mute, { capture: true })
      removeEventListener('keydown', onKeyDown)
    }
  }, [])
}

/** Returns a function that presses the button with a shortcut. */
function press(key: string): () => void {
  return () => document.querySelector<HTMLElement>(`[aria-keyshortcuts=${key}]`)?.click()
}

function isLetter(event: KeyboardEvent): boolean {
  return event.key.length === 1 && event.key !== ' ' && !event.ctrlKey && !event.metaKey && !event.altKey
}

function isTextField(target: EventTarget | null): boolean {
  return (
    target instanceof Element &&
    target.closest('input:not([type=range], [type=checkbox]), textarea, select, [contenteditable]') !== null
  )
}

/** Returns whether the focused slider or radio group handles this navigation key itself. */
function handlesNavigationKey({ key, target }: KeyboardEvent): boolean {
  return (
    /^(Arrow|Page|Home|End)/.test(key) &&
    target instanceof Element &&
    target.closest('input[type=range], input[type=radio]') !== null
  )
}

/** Returns the closest control at or around `target` that Space would activate, or null. */
function closestControl(target: EventTarget | null): Element | null {
  return target instanceof Element
    ? target.closest('button, a[href], summary, [role=button], [role=tab], input')
    : null
}

/** Returns whether the target is the button of the already selected member, which Space would not change. */
function isSelectedMember(target: EventTarget | null): boolean {
  return target instanceof Element && target.matches('[data-member][aria-pressed=true]')
}

function inDialog(target: EventTarget | null): boolean {
  return target instanceof Element && target.closest('dialog') !== null
}
