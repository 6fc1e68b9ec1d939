import { parseHashParams } from '../../base/hash-params.ts'
import { listFeatures, type WebFeature } from '../session/features.ts'
import { getPage, routeToStoryPage } from '../session/pages.ts'
import type { Route } from '../session/route.ts'
import type { Session } from '../session/session.ts'
import { EMPTY_URL_HASH_PARAMS, formatUrlHash } from '../session/store/share-state.ts'

/** Returns the feature's live run that a URL hash asks for, if any. */
export function findLiveRun(hash: string): WebFeature['liveRun'] {
  const params = parseHashParams(hash)
  return listFeatures().find(({ liveRun }) => liveRun && params.has(liveRun.urlKey))?.liveRun
}

/** Reloads the page when its URL changes to or from a live run, which needs a session of its own. Call it before `startRouter`. */
export function reloadForLiveRuns(isLive: boolean): void {
  addEventListener('hashchange', (event) => {
    if (!isLive && findLiveRun(location.hash) === undefined) return
    event.stopImmediatePropagation()
    location.reload()
  })
}

/** Wraps the session of a live run, which keeps its tab: other pages open in a new one, and a restart replays it again. */
export function withLivePage(session: Session): Session {
  const navigate = (route: Route): void => {
    if (route.page === 'playground') return
    const { lang } = session.store.getState().view
    const hash = formatUrlHash({ ...EMPTY_URL_HASH_PARAMS, ...getPage(route.page).print(route), lang })
    open(`#${hash}`, '_blank', 'noopener')
  }
  return {
    ...session,
    navigate,
    openStory: (source, step) => navigate(routeToStoryPage(source, step)),
    restart: () => Promise.resolve(location.reload()),
  }
}
