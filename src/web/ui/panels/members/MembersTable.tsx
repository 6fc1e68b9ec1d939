import { useT } from '../../../i18n/use-t.ts'
import type { World } from '../../../../model/protocol/view/world.ts'
import { useLensAnswer } from '../use-lens-answer.ts'
import { MemberRow } from './MemberRow.tsx'
import styles from './MembersLens.module.css'
import { membersTexts } from './members-texts.ts'

/** `member list` and `endpoint status` in one: a row a member, with what can be done to the selected one under it. */
export function MembersTable({ world, at }: { readonly world: World; readonly at: number }) {
  const m = useT(membersTexts)
  const { asked } = world.cluster
  const looked = useLensAnswer({ about: 'members' })
  const more = looked === null || typeof looked === 'string' ? [] : looked.view.members.members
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
              {asked === null ? m('connected') : m('connectedTo', { name: asked })}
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
              more={more.find(({ name }) => name === member.name) ?? null}
            />
          ))}
        </tbody>
      </table>
    </div>
  )
}
