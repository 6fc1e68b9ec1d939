import { formatSeconds, humanBytes } from '../../../../base/text.ts'
import { formatLocalizedDuration } from '../../../../i18n/format.ts'
import { useT } from '../../kit/use-t.ts'
import { useApp, useSession } from '../../../session/session-context.tsx'
import type { MemberStatusView } from '../../../../model/panels/panel.ts'
import type { MemberView, World } from '../../../../model/frames/world.ts'
import brackets from '../../kit/brackets.module.css'
import { RoleIcon } from '../../kit/RoleIcon.tsx'
import { MemberActions } from './MemberActions.tsx'
import styles from './MembersPanel.module.css'
import { memberRowId } from './use-member-request.ts'

interface RowProps {
  readonly member: MemberView
  readonly world: World
  readonly at: number
  /** The member's `endpoint status` details, or null until they have loaded. */
  readonly details: MemberStatusView | null
}

/** One row of the members table. Clicking it selects the member in all views and expands its actions. */
export function MemberRow({ member, world, at, details }: RowProps) {
  const t = useT()
  const m = useT('members')
  const session = useSession()
  const { name } = member
  const selected = useApp(({ view }) => view.selection?.kind === 'member' && view.selection.member === name)
  const view = world.cluster.memberships.find((one) => one.name === name)
  const removed = view?.membership === 'removed'
  return (
    <>
      <tr className={removed ? styles.removed : undefined}>
        <th scope="row">
          <button
            id={memberRowId(name)}
            type="button"
            className={styles.name}
            aria-expanded={selected}
            onClick={() => session.select(selected ? null : { kind: 'member', member: name })}
            onPointerEnter={() => session.hover({ kind: 'member', member: name })}
            onPointerLeave={() => session.hover(null)}
          >
            <RoleIcon state={member} />
            {name}
            {selected && <span className={brackets.brackets} />}
          </button>
        </th>
        <td className={styles.mono}>{member.id}</td>
        <td>{stateText()}</td>
        <td className={styles.number}>{member.last.index}</td>
        <td className={styles.number}>{member.status === 'down' ? '–' : member.applied}</td>
        <td className={styles.number}>{removed ? '–' : connectionText()}</td>
        <td className={styles.mono}>{details?.clientURLs.join(', ') || '–'}</td>
        <td className={styles.mono}>{details?.status?.version ?? '–'}</td>
        <td className={styles.number}>{details?.status == null ? '–' : humanBytes(details.status.dbSize)}</td>
        <td className={styles.number}>{details?.status?.raftTerm ?? '–'}</td>
        <td lang="en">{details?.status?.errors.join(', ') || '–'}</td>
      </tr>
      <MemberActions member={member} world={world} selected={selected} />
    </>
  )

  function stateText(): string {
    if (removed) return t('stage.removed')
    if (member.unstarted) return t('stage.unstarted')
    if (member.status !== 'running') return t(`panel.${member.status}`)
    if (view?.membership === 'learner') return t('panel.learner')
    return t(member.role === 'pre-candidate' ? 'panel.preCandidate' : `panel.${member.role}`)
  }

  /**
   * Formats the age of the member's connection to the member that handles requests. etcd counts it as connected only
   * after 5 s.
   */
  function connectionText(): string {
    const { contactMember } = world.cluster
    if (contactMember === null) return '–'
    if (contactMember === name) return m('itself')
    const since = view?.connectedSince ?? null
    if (since === null) return m('notConnected')
    const age = at - since
    if (at > (view?.countsAfter ?? Infinity)) return formatLocalizedDuration(age, t.lang)
    return m('connectionAge', { seconds: formatSeconds(age - (age % 100_000)) })
  }
}
