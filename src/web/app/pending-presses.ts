import { listPendingCommands } from '../session/commands/command-machine.ts'
import type { Session } from '../session/session.ts'

/** Sets `data-pending` on a pressed button until its command has been handled, so that the press shows even if the worker is slow. */
export function markPendingPresses({ commands }: Session): void {
  const listPending = () => listPendingCommands(commands.getSnapshot())
  let earlier = listPending()
  const pressed = new Map<Element, (typeof earlier)[number]>()
  const mark = (event: Event): void => {
    const button = event.composedPath().find((target) => target instanceof HTMLButtonElement)
    const command = listPending().at(-1)
    if (button === undefined || command === undefined || earlier.includes(command)) return
    pressed.set(button, command)
    button.toggleAttribute('data-pending', true)
  }
  // A tab acts as soon as the mouse button goes down.
  for (const type of ['mousedown', 'click']) {
    addEventListener(type, () => (earlier = listPending()), { capture: true })
    addEventListener(type, mark)
  }
  commands.subscribe(() => {
    for (const [button, command] of pressed) {
      if (listPending().includes(command)) continue
      pressed.delete(button)
      button.removeAttribute('data-pending')
    }
  })
}
