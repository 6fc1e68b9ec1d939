import type { Observer, Subscription } from 'xstate'

/** The part of a running state machine that the page uses. */
export interface ActorView<Snapshot, Event> {
  getSnapshot(): Snapshot
  subscribe(listener: Observer<Snapshot> | ((now: Snapshot) => void)): Subscription
  send(event: Event): void
}
