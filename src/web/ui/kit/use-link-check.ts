import { useT } from './use-t.ts'
import { useSession } from '../../session/session-context.tsx'
import { findLinkObstacle, PRIVATE_DATA_OPEN_MESSAGE } from '../../session/session.ts'

/** Returns a function that returns whether the run has a link, and otherwise shows the user why not. */
export function useLinkCheck(): () => boolean {
  const t = useT('shell')
  const session = useSession()
  return () => {
    const obstacle = findLinkObstacle(session)
    if (obstacle === PRIVATE_DATA_OPEN_MESSAGE) session.showNotice('error', t('privateOpen'))
    else if (obstacle !== null) session.showError({ why: 'live-run' })
    return obstacle === null
  }
}
