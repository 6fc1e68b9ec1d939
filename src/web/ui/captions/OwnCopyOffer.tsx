import { findRequestObstacle } from '../../../model/frames/request-obstacle.ts'
import { USER_CLIENT_NAME } from '../../../model/input/client-name.ts'
import type { Input } from '../../../model/input/input.ts'
import { useApp, useSession } from '../../session/session-context.tsx'
import type { AppState } from '../../session/store/app-state.ts'
import controls from '../kit/controls.module.css'
import { passFocusToMember } from '../kit/focus.ts'
import { useT } from '../kit/use-t.ts'
import { playAction } from '../shared/session-actions.ts'
import { useHidesHints } from '../shared/session-hooks.ts'
import { useHasActionBar } from '../stage/controls/use-stage-controls.ts'
import styles from './CaptionBar.module.css'

type BlockedRead = NonNullable<ReturnType<typeof selectBlockedRead>>

/** Offers to send a read that cannot finish again, as a serializable one. */
export function OwnCopyOffer({ read: { what, to } }: { readonly read: BlockedRead }) {
  const t = useT('stage')
  const session = useSession()
  const input: Input = {
    kind: 'client',
    client: USER_CLIENT_NAME,
    request: { ...what, serializable: true },
    to: [to],
  }
  return (
    <button
      type="button"
      className={`${controls.link} ${styles.why}`}
      title={t('readOwnCopyHint')}
      onClick={() => {
        passFocusToMember(to)
        playAction(session, () => session.act(input))
      }}
    >
      {t('readOwnCopyOf', { name: to })}
    </button>
  )
}

/** Returns the read for which to show `OwnCopyOffer`, or null. */
export function useBlockedRead(): BlockedRead | null {
  const [hasActions, hidesHints, read] = [useHasActionBar(), useHidesHints(), useApp(selectBlockedRead)]
  return hasActions && !hidesHints ? read : null
}

/** Returns the user's last request if it is a linearizable read that its running member cannot finish, even after a timeout. */
function selectBlockedRead({ moment }: AppState) {
  const last = moment?.world.clients.find(({ name }) => name === USER_CLIENT_NAME)?.requests.at(-1)
  if (moment === null || last?.what.verb !== 'get' || last.what.serializable || last.state === 'ok')
    return null
  const { transit: _, ...sent } = last
  const obstacle = findRequestObstacle(
    last.state === 'waiting' ? last : { ...sent, state: 'waiting' },
    moment.world,
  )
  if (obstacle === null || obstacle.kind === 'down' || obstacle.kind === 'paused') return null
  return { what: last.what, to: last.to }
}
