import { useEffectEvent, useLayoutEffect } from 'react'

import { matchBindings, OVERRIDING_SCOPES, type KeyBinding, type Keymap } from '../../session/keymap.ts'
import { readBrowserStorage, writeBrowserStorage } from '../../session/store/browser-storage.ts'
import { isOverlayOpen } from '../kit/overlay.ts'

/**
 * Performs a shortcut. Returning false passes the key on, to the next binding and finally to the browser.
 * @param key The one of the binding's keys that was pressed.
 */
type ShortcutAction = (key: string) => unknown

/** Actions by the name of their binding. False in place of an action means that the shortcut does not apply now. */
export type ShortcutActions<K extends Keymap> = { readonly [Name in keyof K]?: ShortcutAction | false }

interface Shortcut {
  readonly binding: KeyBinding
  readonly action: ShortcutAction
}

/** For each mounted `useShortcuts`, a function that lists its shortcuts that apply now. */
const sources = new Set<(event: KeyboardEvent) => readonly Shortcut[]>()

/**
 * Supplies actions for some of a keymap's bindings while the component is mounted. `getActions` is called on every key
 * press, so it can read the current state without subscribing to it.
 *
 * Shortcuts work wherever the focus is, except in text fields, in dialogs, while a menu or popover is open, and for keys that
 * the focused widget has handled with `preventDefault`.
 */
export function useShortcuts<K extends Keymap>(
  keymap: K,
  getActions: (event: KeyboardEvent) => ShortcutActions<K>,
): void {
  const listShortcuts = useEffectEvent((event: KeyboardEvent): readonly Shortcut[] => {
    const actions: ShortcutActions<Keymap> = getActions(event)
    return Object.entries(keymap).flatMap(([name, binding]) => {
      const action = actions[name]
      return action ? [{ binding, action }] : []
    })
  })
  // A passive effect could run after the component is painted, and a key pressed in between would go to another scope.
  useLayoutEffect(() => {
    const source = (event: KeyboardEvent) => listShortcuts(event)
    sources.add(source)
    // Adding a listener again has no effect.
    addEventListener('keydown', dispatchBeforeWidget, { capture: true })
    addEventListener('keydown', dispatchAfterWidget)
    return () => void sources.delete(source)
  }, [])
}

function dispatchBeforeWidget(event: KeyboardEvent): void {
  if (dispatch(event, true)) event.stopPropagation()
}

function dispatchAfterWidget(event: KeyboardEvent): void {
  dispatch(event, false)
}

/** Runs the first action that accepts a key press, in either the overriding scopes or the others. Returns whether one did. */
function dispatch(event: KeyboardEvent, isOverriding: boolean): boolean {
  if (event.defaultPrevented || isTargetIn(event, 'dialog') || isOverlayOpen()) return false
  if (/^(Arrow|Page|Home|End)/.test(event.key) && isTargetIn(event, NATIVE_WIDGETS)) return false
  const isTyping = isTargetIn(event, TEXT_FIELDS)
  const shortcuts = [...sources]
    .flatMap((listShortcuts) => listShortcuts(event))
    .filter(({ binding }) => OVERRIDING_SCOPES.includes(binding.scope) === isOverriding)
    .filter(({ binding }) => !isTyping || binding.worksInTextFields)
  const isHandled = matchBindings(shortcuts, event).some(
    ({ key, action }) => (areLettersOn || key.length > 1) && action(key) !== false,
  )
  if (isHandled) event.preventDefault()
  return isHandled
}

const TEXT_FIELDS = 'input:not([type=range], [type=checkbox]), textarea, select, [contenteditable]'
/** Inputs that the browser operates with the navigation keys, without calling `preventDefault`. */
const NATIVE_WIDGETS = 'input[type=range], input[type=radio]'

/** Returns whether an event's target or one of its ancestors matches a CSS selector. */
function isTargetIn({ target }: Event, selector: string): boolean {
  return target instanceof Element && target.closest(selector) !== null
}

let areLettersOn = readBrowserStorage('letters') !== 'off'

/** Setting for single-character keyboard shortcuts (WCAG 2.1.4). On by default and stored per browser. */
export const letterShortcutsSetting = {
  on: (): boolean => areLettersOn,
  set: (wanted: boolean): void => {
    areLettersOn = wanted
    writeBrowserStorage('letters', wanted ? 'on' : 'off')
  },
}
