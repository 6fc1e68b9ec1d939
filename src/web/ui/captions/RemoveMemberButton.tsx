import type { Name } from '../../../model/name.ts'
import { useT } from '../kit/use-t.ts'
import { useApp, useSession } from '../../session/session-context.tsx'
import type { AppState } from '../../session/store/app-state.ts'
import controls from '../kit/controls.module.css'
import { useHasActionBar } from '../stage/use-stage-controls.ts'
import { playAction } from '../stage/use-tool.ts'
import styles from './CaptionBar.module.css'

/** After etcd has refused a new member because another is down, offers to remove that one. Stays until the next input. */
export function RemoveMemberButton() {
  const t = useT('members')
  const session = useSession()
  const hasActions = useHasActionBar()
  const name = useApp(selectBlockingMember)
  if (name === null || !hasActions) return null
  return (
    <button
      type="button"
      className={`${controls.button} ${controls.solid} ${styles.followUp}`}
      onClick={() => playAction(session, session.removeMember(name))}
    >
      {t('remove', { name })}
    </button>
  )
}

function selectBlockingMember({ moment, route }: AppState): Name | null {
  // Without a quorum, a removal cannot be committed either. In an exercise, the button would give away the solution.
  if (moment === null || route.page !== 'playground' || !moment.world.cluster.leaderHasQuorum) return null
  const { voters, running } = moment.world.cluster
  if (running === voters) return null
  const last = moment.events.findLast(({ kind }) => kind === 'member-change-rejected' || kind === 'input')
  if (last?.kind !== 'member-change-rejected' || last.what.verb !== 'member-add') return null
  return (
    moment.world.members.find(({ name, status }) => status === 'down' && last.missing.includes(name))?.name ??
    null
  )
}
