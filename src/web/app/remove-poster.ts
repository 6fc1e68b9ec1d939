import { removeLoadingPoster } from '../boot/story-poster.ts'
import { waitForStoryLoaded } from '../session/story/story-machine.ts'
import type { Session } from '../session/session.ts'

const CAPTION_SELECTOR = '[data-tour-step], [data-story]:not([data-story=loading], [data-story=seeking])'
/** Some URLs open a screen without a caption, so the poster waits at most this long for one once the cluster runs. */
const CAPTION_WAIT_MS = 1500

/**
 * Removes the boot script's poster as soon as the page under it shows a running cluster with its caption, or an error.
 */
export function removePosterWhenReady(session: Session): void {
  const [poster, root] = [document.getElementById('poster'), document.getElementById('root')]
  if (poster === null || root === null) return
  const isReady = (): boolean => session.store.getState().status.kind === 'ready'
  const drop = (): void => {
    observer.disconnect()
    // The poster already showed the members, so skip their entrance animations.
    if (poster.isConnected && poster.hasAttribute('data-first-visit'))
      for (const animation of document.getAnimations())
        if (animation.effect?.getComputedTiming().endTime !== Infinity) animation.finish()
    removeLoadingPoster()
  }
  const observer = new MutationObserver(() => {
    if (root.querySelector(isReady() ? `${CAPTION_SELECTOR}, [role=alert]` : '[role=alert]') !== null) drop()
  })
  observer.observe(root, { subtree: true, childList: true, attributeFilter: ['data-story'] })
  const unsubscribe = session.store.subscribe(({ status }) => {
    if (status.kind === 'loading') return
    unsubscribe()
    void waitForStoryLoaded(session.story).then(() => setTimeout(drop, CAPTION_WAIT_MS), drop)
  })
  addEventListener('hashchange', drop, { once: true })
}
