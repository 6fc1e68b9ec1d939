import { humanBytes } from '../../../../base/human-bytes.ts'
import { duration } from '../../../i18n/part.ts'
import { useT } from '../../../i18n/use-t.ts'
import { useApp, useSession } from '../../../session/session-context.tsx'
import type { MemberStatusView } from '../../../../model/protocol/view/members.ts'
import type { MemberView, World } from '../../../../model/protocol/view/world.ts'
import brackets from '../../kit/brackets.module.css'
import { RoleSign } from '../../kit/RoleSign.tsx'
import { MemberActions } from './MemberActions.tsx'
import styles from './MembersLens.module.css'
import { rowId } from './use-ask.ts'
import { membersTexts } from './members-texts.ts'

interface RowProps {
  readonly member: MemberView
  readonly world: World
  readonly at: number
  /** What it says of itself when it is asked; null before the first answer. */
  readonly more: MemberStatusView | null
}

/** One member; choosing it selects it everywhere and unfolds what can be done with its membership. */
export function MemberRow({ member, world, at, more }: RowProps) {
  const t = useT()
  const m = useT(membersTexts)
  const session = useSession()
  const { name } = member
  const selected = useApp(({ view }) => view.selection?.kind === 'member' && view.selection.member === name)
  const view = world.cluster.standings.find((one) => one.name === name)
  const removed = view?.standing === 'removed'
  return (
    <>
      <tr className={removed ? styles.removed : undefined}>
        <th scope="row">
          <button
            id={rowId(name)}
            type="button"
            className={styles.name}
            aria-expanded={selected}
            onClick={() => session.select(selected ? null : { kind: 'member', member: name })}
            onPointerEnter={() => session.hover({ kind: 'member', member: name })}
            onPointerLeave={() => session.hover(null)}
          >
            <RoleSign facts={member} />
            {name}
            {selected && <span className={brackets.brackets} />}
          </button>
        </th>
        <td className={styles.mono}>{member.id}</td>
        <td>{stateOf()}</td>
        <td className={styles.number}>{member.last.index}</td>
        <td className={styles.number}>{member.status === 'down' ? '–' : member.applied}</td>
        <td className={styles.number}>{removed ? '–' : connected()}</td>
        <td className={styles.mono}>{more?.clientURLs.join(', ') || '–'}</td>
        <td className={styles.mono}>{more?.status?.version ?? '–'}</td>
        <td className={styles.number}>{more?.status == null ? '–' : humanBytes(more.status.dbSize)}</td>
        <td className={styles.number}>{more?.status?.raftTerm ?? '–'}</td>
        <td lang="en">{more?.status?.errors.join(', ') || '–'}</td>
      </tr>
      <MemberActions member={member} world={world} selected={selected} />
    </>
  )

  function stateOf(): string {
    if (removed) return t('stage.removed')
    if (member.unstarted) return t('stage.unstarted')
    if (member.status !== 'running') return t(`lens.${member.status}`)
    if (view?.standing === 'learner') return t('lens.learner')
    return t(member.role === 'pre-candidate' ? 'lens.preCandidate' : `lens.${member.role}`)
  }

  /** How old its connection to the member that would be asked is: it counts from 5 s on. */
  function connected(): string {
    const { asked } = world.cluster
    if (asked === null) return '–'
    if (asked === name) return m('itself')
    const since = view?.connectedSince ?? null
    if (since === null) return m('notConnected')
    const age = at - since
    if (at > (view?.countsAfter ?? Infinity)) return duration(age, t.lang)
    return m('young', { seconds: (Math.floor(age / 100_000) / 10).toFixed(1) })
  }
}
