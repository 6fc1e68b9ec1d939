import { EVERYTHING } from '../../model/protocol/view/signs.ts'
import type { Recording } from '../../model/recording/recording.ts'
import { remember, remembered } from './store/stored.ts'
import type { Session } from './session.ts'

/**
 * What the reader made of a run outlives a reload, a look at the guide and the way back: this tab keeps its address beside the one
 * that the page was opened with.
 */
export function keepOwnRun(session: Session, opened = location.hash): void {
  const { run, view } = session.store.getState()
  if (view.privateOpen || view.embed !== null || run.acts.length === 0) return
  // What somebody did on the way through the opening begins anew with it.
  if (view.opening?.over === null) return
  const hash = session.link().split('#', 2)[1] ?? ''
  remember('own-run', JSON.stringify({ opened, hash }), 'tab')
}

/** What was kept at the address that is open now, as the hash that shows it; null when there is nothing. */
export function ownRun(): string | null {
  try {
    const kept = JSON.parse(remembered('own-run', 'tab') ?? 'null') as {
      opened?: unknown
      hash?: unknown
    } | null
    return kept?.opened === location.hash && typeof kept.hash === 'string' ? kept.hash : null
  } catch {
    return null
  }
}

/** The page is shown again, and not for the first time: reloaded, or come back to. */
export function isReturn(): boolean {
  const [entry] = performance.getEntriesByType('navigation')
  return entry instanceof PerformanceNavigationTiming && ['reload', 'back_forward'].includes(entry.type)
}

/**
 * Another run, under an address that says what it is. The way back leads to the one that is left, with what the reader made of it.
 * Settles when it is shown.
 */
export function startRun(session: Session, recording: Recording, hash: string): Promise<void> {
  session.story.send({ type: 'LEAVE' })
  keepOwnRun(session)
  try {
    history.pushState(null, '', `#${hash}`)
    // The same settings again: not what was made of them before.
    if (ownRun() !== null) remember('own-run', 'null', 'tab')
  } catch {
    // The page has no address of its own, as in a `srcdoc` frame.
  }
  session.show({ opening: null, shown: EVERYTHING })
  const loaded = session.load(recording, null)
  session.play()
  return loaded
}
