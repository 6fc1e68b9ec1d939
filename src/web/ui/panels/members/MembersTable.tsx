import { useT } from '../../kit/use-t.ts'
import type { World } from '../../../../model/frames/world.ts'
import { usePanelQuery } from '../use-panel-query.ts'
import { MemberRow } from './MemberRow.tsx'
import styles from './MembersPanel.module.css'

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
