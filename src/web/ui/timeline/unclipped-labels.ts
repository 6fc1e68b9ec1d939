import { useLayoutEffect, type RefObject } from 'react'

import { useSession } from '../../session/session-context.tsx'
import { estimateTextWidth } from '../../renderer/text-width.ts'
import { usePlayheadEffect } from '../kit/use-playhead-effect.ts'

/**
 * Returns the attributes that make `useHideClippedLabels` hide a centered SVG label instead of letting it be clipped.
 */
export function hideWhenClippedProps(text: string, size: number, mono: boolean): Record<string, number> {
  return { 'data-half': Math.ceil(estimateTextWidth(text, size, 600, mono) / 2) + 1 }
}

/**
 * Hides the labels in `box` that the visible range would clip, and marks those after the playhead with `data-ahead`.
 * `frame` returns `[left, right, playhead]` in the labels' coordinates.
 */
export function useHideClippedLabels(
  box: RefObject<Element | null>,
  frame: (at: number) => readonly number[],
): void {
  const session = useSession()
  const update = (at: number): void => {
    const [left = 0, right = 0, head = Infinity] = frame(at)
    for (const label of box.current?.querySelectorAll('[data-half]') ?? []) {
      const x = Number(label.getAttribute('x'))
      const half = Number(label.getAttribute('data-half'))
      label.toggleAttribute('data-ahead', x - half >= head)
      const cut = x - half < left || x + half > right
      if (cut === label.hasAttribute('visibility')) continue
      if (cut) label.setAttribute('visibility', 'hidden')
      else label.removeAttribute('visibility')
    }
  }
  usePlayheadEffect(update, 2)
  useLayoutEffect(() => update(session.playhead()))
}
