/** Tracks which word of the page the reader points at: `<b data-etcdscope-light="leader">`. */

let hovered: string | null = null
let focused: string | null = null
const listeners = new Set<() => void>()

/** Returns the name of what the figures should light up, or null. */
export function getLitName(): string | null {
  return hovered ?? focused
}

/** Calls `listener` whenever that name may have changed, until `signal` aborts. */
export function watchLitName(listener: () => void, signal: AbortSignal): void {
  listeners.add(listener)
  signal.addEventListener('abort', () => listeners.delete(listener))
}

function findName(target: EventTarget | null): string | null {
  const word = target instanceof Element ? target.closest<HTMLElement>('[data-etcdscope-light]') : null
  return word?.dataset.etcdscopeLight ?? null
}

function update(nowHovered: string | null, nowFocused: string | null): void {
  if (nowHovered === hovered && nowFocused === focused) return
  hovered = nowHovered
  focused = nowFocused
  for (const listener of listeners) listener()
}

addEventListener('pointerover', ({ pointerType, target }) => {
  if (pointerType !== 'touch') update(findName(target), focused)
})
addEventListener('pointerout', ({ pointerType, relatedTarget }) => {
  if (pointerType !== 'touch') update(findName(relatedTarget), focused)
})
// A swipe has no `pointerup`, so the light stays on while the reader scrolls to the figure, until the word is out of view.
const tapped = new IntersectionObserver((entries) => {
  if (entries.at(-1)?.isIntersecting === false) update(null, focused)
})
addEventListener('pointerup', ({ pointerType, target }) => {
  if (pointerType !== 'touch') return
  update(findName(target), null)
  tapped.disconnect()
  if (hovered !== null && target instanceof Element) tapped.observe(target)
})
// A click focuses a word too, but its light should go out when the pointer leaves.
addEventListener('focusin', ({ target }) => {
  if (target instanceof Element && target.matches(':focus-visible')) update(null, findName(target))
})
addEventListener('focusout', () => update(hovered, null))
// This is all that the page learns of a tap in a figure.
addEventListener('blur', () => update(null, null))
