import { useT } from '../../kit/use-t.ts'
import type { World, MemberView } from '../../../../model/frames/world.ts'
import { usePanelQuery } from '../use-panel-query.ts'
import styles from './MembersPanel.module.css'
import { formatSeconds, humanBytes } from '../../../../base/text.ts'
import { formatLocalizedDuration } from '../../../../i18n/translator.ts'
import { useApp, useSession } from '../../../session/session-context.tsx'
import type { MemberStatusView } from '../../../../model/panels/console.ts'
import brackets from '../../kit/brackets.module.css'
import { MemberActions } from './MemberActions.tsx'
import { memberRowId } from './use-member-request.ts'
import { termFillCssColor, termLineCssColor } from '../../shared/term-colors.ts'

/**
 * Combines `member list` and `endpoint status` in one table, with a row per member and actions under the selected one.
 */
export function MembersTable({ world, at }: { readonly world: World; readonly at: number }) {
  const m = useT('members')
  const { contactMember } = world.cluster
  const response = usePanelQuery({ about: 'members' })
  const details = response === null || typeof response === 'string' ? [] : response.view.members.members
  return (
    <div className={styles.scroll} role="region" aria-label={m('table')} tabIndex={0}>
      <table className={styles.table}>
        <thead>
          <tr>
            <th scope="col">{m('name')}</th>
            <th scope="col">{m('id')}</th>
            <th scope="col">{m('state')}</th>
            <th scope="col" className={styles.number}>
              {m('index')}
            </th>
            <th scope="col" className={styles.number}>
              {m('applied')}
            </th>
            <th scope="col" className={styles.number}>
              {contactMember === null ? m('connected') : m('connectedTo', { name: contactMember })}
            </th>
            <th scope="col">{m('clientURLs')}</th>
            <th scope="col">{m('version')}</th>
            <th scope="col" className={styles.number}>
              {m('dbSize')}
            </th>
            <th scope="col" className={styles.number}>
              {m('raftTerm')}
            </th>
            <th scope="col">{m('errors')}</th>
          </tr>
        </thead>
        <tbody>
          {world.members.map((member) => (
            <MemberRow
              key={member.name}
              member={member}
              world={world}
              at={at}
              details={details.find(({ name }) => name === member.name) ?? null}
            />
          ))}
        </tbody>
      </table>
    </div>
  )
}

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

interface RoleIconState {
  readonly role: 'follower' | 'pre-candidate' | 'candidate' | 'leader'
  readonly status: 'running' | 'paused' | 'down'
  readonly isLearner: boolean
  readonly term: number
}

/** Small icon for a member's role, in the same style as its glyph on the stage. */
function RoleIcon({ state, size = 20 }: { readonly state: RoleIconState; readonly size?: number }) {
  const line = termLineCssColor(state.term)
  return (
    <svg width={size} height={size} viewBox="-10 -10 20 20" aria-hidden="true" focusable="false">
      {state.status === 'down' ? (
        <g fill="none" stroke="var(--l3)" strokeWidth="1.6">
          <circle r="6" />
          <path d="M-4-4L4 4M4-4L-4 4" />
        </g>
      ) : (
        <>
          <Ring state={state} line={line} />
          <circle
            r="4.6"
            fill={state.isLearner ? 'none' : state.role === 'leader' ? line : termFillCssColor(state.term)}
            stroke={line}
            strokeWidth="1.4"
          />
          {state.status === 'paused' && (
            <path
              d="M-1.6-2.6V2.6M1.6-2.6V2.6"
              stroke={state.role === 'leader' ? 'var(--on-term)' : 'var(--i1)'}
              strokeWidth="1.6"
            />
          )}
        </>
      )}
    </svg>
  )
}

function Ring({ state, line }: { readonly state: RoleIconState; readonly line: string }) {
  const common = { fill: 'none', stroke: line, strokeWidth: 1.8 }
  if (state.isLearner) return <path d="M0-8A8 8 0 0 1 0 8" {...common} />
  switch (state.role) {
    case 'leader':
      return <circle r="8.4" {...common} />
    case 'candidate':
      return <circle r="8.4" {...common} strokeDasharray="2.6 2.2" />
    case 'pre-candidate':
      return <circle r="8.4" {...common} strokeDasharray="0.1 3.2" strokeLinecap="round" />
    case 'follower':
      return <path d="M0-8.4A8.4 8.4 0 1 1-8.4 0" {...common} />
  }
}
