import type { Session } from '../session/session.ts'

/** Once the cluster runs and the controls have loaded, the poster waits at most this long for the tour's caption. */
const CAPTION_WAIT_MS = 1500

/** Removes the boot script's poster as soon as the page under it shows a running cluster with the tour, or an error. */
export function removePosterWhenReady(session: Session, controlsLoaded: Promise<void>): void {
  const [poster, root] = [document.getElementById('poster'), document.getElementById('root')]
  if (poster === null || root === null) return
  // Keys that are meant for a control would act as shortcuts while it is missing.
  const ignoreKey = (event: Event): void => event.stopImmediatePropagation()
  addEventListener('keydown', ignoreKey, { capture: true })
  void controlsLoaded.then(() => removeEventListener('keydown', ignoreKey, { capture: true }))
  const isReady = (): boolean => session.store.getState().status.kind === 'ready'
  const drop = (): void => {
    observer.disconnect()
    if (!poster.isConnected) return
    // The poster already showed the members, so skip their entrance animations.
    for (const animation of document.getAnimations())
      if (animation.effect?.getComputedTiming().endTime !== Infinity) animation.finish()
    poster.remove()
  }
  const observer = new MutationObserver(() => {
    if (root.querySelector(isReady() ? '[data-tour-step], [role=alert]' : '[role=alert]') !== null) drop()
  })
  observer.observe(root, { subtree: true, childList: true })
  const unsubscribe = session.store.subscribe(({ status }) => {
    if (status.kind === 'loading') return
    unsubscribe()
    void controlsLoaded.then(() => setTimeout(drop, CAPTION_WAIT_MS))
  })
  addEventListener('hashchange', drop, { once: true })
}
