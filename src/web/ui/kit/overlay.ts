import type { KeyboardEvent as ReactKeyboardEvent } from 'react'

import styles from './overlay.module.css'

/** Returns the props shared by the content of every menu and popover. Keys pressed in it never reach a shortcut. */
export function getOverlayProps(className = '') {
  const stopPropagation = (event: KeyboardEvent | ReactKeyboardEvent): void => event.stopPropagation()
  return {
    className: `${styles.surface} ${className}`,
    sideOffset: 6,
    collisionPadding: 8,
    onKeyDown: stopPropagation,
    onEscapeKeyDown: stopPropagation,
  }
}

/**
 * Returns the element to portal an overlay into, or undefined for the body. Everything outside a modal dialog is inert,
 * and presentation mode scales only its own subtree.
 */
export function findOverlayContainer(trigger: Element | null): Element | undefined {
  return trigger?.closest('dialog, [data-presentation]') ?? undefined
}

/** Returns whether a menu or popover is open. */
export function isOverlayOpen(): boolean {
  return document.querySelector('[data-radix-popper-content-wrapper]') !== null
}
