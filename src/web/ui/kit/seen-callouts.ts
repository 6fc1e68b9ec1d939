import type { CalloutTarget } from '../../../model/protocol/view/layers.ts'
import { writeBrowserStorage, readBrowserStorage } from '../../session/store/browser-storage.ts'

/**
 * Returns the stage elements already explained to the user. Presentation mode tracks them per tab, because the audience
 * has not seen what the lecturer has.
 */
export function getSeenCallouts(isPresenting: boolean): readonly string[] {
  return readBrowserStorage('signs', isPresenting ? 'tab' : 'browser')?.split(' ') ?? []
}

/**
 * Records that a stage element has been explained. Call it only once the callout is drawn, so that one that did not fit
 * is retried at a later step.
 */
export function markCalloutSeen(target: CalloutTarget, isPresenting: boolean): void {
  writeBrowserStorage(
    'signs',
    [...new Set([...getSeenCallouts(isPresenting), target])].join(' '),
    isPresenting ? 'tab' : 'browser',
  )
}
