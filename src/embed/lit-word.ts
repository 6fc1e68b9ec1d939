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

/** Whether the observed word has been in view. One that gets the focus may still be scrolling there. */
let wasInView = false
const observer = new IntersectionObserver((entries) => {
  for (const { isIntersecting } of entries) {
    if (wasInView && !isIntersecting) update(null, null)
    wasInView = isIntersecting
  }
})

/** A tapped or focused word would otherwise veil every figure that the reader scrolls to. */
function turnOffOutOfView(target: EventTarget | null): void {
  observer.disconnect()
  wasInView = false
  if (target instanceof Element && findName(target) !== null) observer.observe(target)
}

addEventListener('pointerover', ({ pointerType, target }) => {
  if (pointerType !== 'touch') update(findName(target), focused)
})
addEventListener('pointerout', ({ pointerType, relatedTarget }) => {
  if (pointerType !== 'touch') update(findName(relatedTarget), focused)
})
// A swipe has no `pointerup`, so the light stays on while the reader scrolls to the figure.
addEventListener('pointerup', ({ pointerType, target }) => {
  if (pointerType !== 'touch') return
  update(findName(target), null)
  turnOffOutOfView(target)
})
// A click focuses a word too, but its light should go out when the pointer leaves.
addEventListener('focusin', ({ target }) => {
  if (!(target instanceof Element && target.matches(':focus-visible'))) return
  update(null, findName(target))
  turnOffOutOfView(target)
})
addEventListener('focusout', () => update(hovered, null))
// This is all that the page learns of a tap in a figure.
addEventListener('blur', () => update(null, null))
