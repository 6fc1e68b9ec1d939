import { useEffect, useEffectEvent, useRef } from 'react'

import { armedTool } from '../session/machines/modes.ts'
import { useApp, useMode, useSession } from '../session/session-context.tsx'
import { START } from '../../model/position.ts'
import { wantConsole } from '../ui/kit/console-focus.ts'
import { asks } from '../session/machines/story-machine.ts'
import { unfoldTape } from '../ui/timeline/fold-tape.ts'
import { letterKeys } from './letter-keys.ts'
import { present } from '../ui/kit/present.ts'
import { PLAYGROUND } from '../session/route.ts'

/**
 * The page's own keys. What the stage, the tape or a field takes for itself has `preventDefault` on it or stands in
 * a field; everything here reaches the playhead from wherever the focus is.
 */
export function useKeys(onHelp: () => void): void {
  const session = useSession()
  const embed = useApp(({ view }) => view.embed)
  const armed = useMode(armedTool)
  const lock = embed?.lock ?? null
  const touched = useRef<Element | null>(null)
  const pressed = useEffectEvent((event: KeyboardEvent): void => {
    if (event.defaultPrevented || event.altKey || inDialog(event.target)) return
    if (event.ctrlKey || event.metaKey) return historyKey(event)
    if (typing(event.target) || movesItself(event)) return
    if (event.key === 'e' || event.key === 'E')
      return document.querySelector<HTMLElement>('[aria-keyshortcuts=e]')?.click()
    // Who is led has one button, and nothing to steer.
    if (session.store.getState().view.opening?.over === null) return
    const told = storyKey(event)
    if (told !== null) {
      event.preventDefault()
      return told()
    }
    if (event.key === 't' && embed === null) return unfoldTape(session, !session.store.getState().view.tape)
    if (event.key === 'l' && embed === null) return present(session, true)
    if (event.key === '?') {
      event.preventDefault()
      return onHelp()
    }
    if (event.key === '/' && embed?.parts.includes('console') !== false) {
      event.preventDefault()
      session.show({ lens: 'console' })
      return wantConsole()
    }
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

  /** Space presses a control that was reached with the keyboard. After a click it plays, as it does everywhere else. */
  const takesSpace = (target: EventTarget | null): boolean => {
    const control = controlOf(target)
    if (control === null || control === touched.current) return false
    return armed !== null || !isChosen(target)
  }

  /** While a story speaks, the keys of a remote control walk through it. */
  const storyKey = (event: KeyboardEvent): (() => void) | null => {
    const { story } = session
    const now = story.getSnapshot()
    if (lock === 'seek' || lock === 'all') return null
    if (now.matches('closed') || now.matches('staging') || now.hasTag('tried') || now.matches('lifted'))
      return null
    const press = (key: string) => (): void =>
      document.querySelector<HTMLElement>(`[aria-keyshortcuts=${key}]`)?.click()
    const next = press('ArrowRight')
    // It closes an open menu, and only that.
    if (event.key === 'Escape')
      return document.querySelector(':popover-open') === null ? () => session.navigate(PLAYGROUND) : null
    if (event.key === 'PageDown') return next
    if (now.matches('away')) return null
    if (event.key === 'ArrowRight' || (event.key === ' ' && !takesSpace(event.target))) return next
    if (event.key === 'ArrowLeft' || event.key === 'PageUp') return press('ArrowLeft')
    if (/^[1-9]$/.test(event.key) && asks(now))
      return () => story.send({ type: 'ANSWER', answer: Number(event.key) - 1 })
    return null
  }

  const historyKey = (event: KeyboardEvent): void => {
    const key = event.key.toLowerCase()
    if (typing(event.target) || (key !== 'z' && key !== 'y')) return
    event.preventDefault()
    void (key === 'y' || event.shiftKey ? session.redo() : session.undo())
  }

  const timeKey = (event: KeyboardEvent): (() => void) | null => {
    const unit = event.shiftKey ? 'message' : 'sentence'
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
        return () => void session.seek(START)
      case 'End':
        return () =>
          void session.seek({ at: Math.max(session.playhead(), session.store.getState().run.seenTo), seq: 0 })
      default:
        return null
    }
  }

  useEffect(() => {
    const mute = (event: KeyboardEvent): void => {
      if (!letterKeys.on() && isLetter(event) && !typing(event.target)) event.stopPropagation()
    }
    const touch = (event: Event): void => void (touched.current = controlOf(event.target))
    const leave = (event: FocusEvent): void => {
      if (controlOf(event.target) === touched.current) touched.current = null
    }
    addEventListener('pointerdown', touch, { capture: true })
    addEventListener('focusout', leave)
    addEventListener('keydown', mute, { capture: true })
    addEventListener('keydown', pressed)
    return () => {
      removeEventListener('pointerdown', touch, { capture: true })
      removeEventListener('focusout', leave)
      removeEventListener('keydown', mute, { capture: true })
      removeEventListener('keydown', pressed)
    }
  }, [])
}

function isLetter(event: KeyboardEvent): boolean {
  return event.key.length === 1 && event.key !== ' ' && !event.ctrlKey && !event.metaKey && !event.altKey
}

function typing(target: EventTarget | null): boolean {
  return (
    target instanceof Element &&
    target.closest('input:not([type=range], [type=checkbox]), textarea, select, [contenteditable]') !== null
  )
}

/** A slider, or a choice of several, takes these keys for itself. */
function movesItself({ key, target }: KeyboardEvent): boolean {
  return (
    /^(Arrow|Page|Home|End)/.test(key) &&
    target instanceof Element &&
    target.closest('input[type=range], input[type=radio]') !== null
  )
}

/** What Space presses, around or at `target`. */
function controlOf(target: EventTarget | null): Element | null {
  return target instanceof Element
    ? target.closest('button, a[href], summary, [role=button], [role=tab], input')
    : null
}

/** A member that is selected already: pressing its button again would do nothing. */
function isChosen(target: EventTarget | null): boolean {
  return target instanceof Element && target.matches('[data-member][aria-pressed=true]')
}

function inDialog(target: EventTarget | null): boolean {
  return target instanceof Element && target.closest('dialog') !== null
}
