import { group } from 'd3'
import type { ReactNode } from 'react'

import { useT } from '../../../i18n/use-t.ts'
import { halvesOf, type Half } from '../../../../model/protocol/view/halves.ts'
import type { MemberView, World } from '../../../../model/protocol/view/world.ts'
import { belongs, Heading, type FigureProps } from './parts.tsx'
import styles from './Subject.module.css'
import { subjectTexts } from './subject-texts.ts'

/** Who is on the list of members, and how many of them must agree. Where members have different lists, each list with those who go by it. */
export function Members({ world }: FigureProps) {
  const t = useT(subjectTexts)
  // Whoever follows a leader has its list in a moment.
  const listOf = (one: MemberView): MemberView['halves'] =>
    (world.members.find(({ name, role }) => name === one.lead && role === 'leader') ?? one).halves
  const lists = group(
    world.members.filter(({ halves }) => halves.length > 0).map((one) => ({ ...one, halves: listOf(one) })),
    ({ halves }) => JSON.stringify(halves),
  )
  if (lists.size > 1)
    return (
      <div className={styles.lists}>
        {[...lists].map(([list, who]) => (
          <section key={list}>
            <Heading>
              {t('listOf', { names: who.map(({ name }) => name).join(t.lang === 'zh' ? '、' : ', ') })}
            </Heading>
            <Lists halves={who[0]?.halves ?? []} world={world} />
          </section>
        ))}
      </div>
    )
  const halves = [...lists.values()][0]?.[0]?.halves ?? halvesOf(world)
  const others = world.members.filter(({ name }) => !halves.some(({ names }) => names.includes(name)))
  return (
    <>
      <Heading>{t('listOfAll')}</Heading>
      <Lists halves={halves} world={world} />
      {others.length > 0 && (
        <ul className={styles.members}>
          {others.map((member) => (
            <Member key={member.name} member={member} note={t(member.isLearner ? 'learner' : 'removed')}>
              {member.isLearner && <small>{t(copyOf(member, world))}</small>}
            </Member>
          ))}
        </ul>
      )}
    </>
  )
}

function Lists({ halves, world }: { readonly halves: readonly Half[]; readonly world: World }) {
  const t = useT(subjectTexts)
  const lists = halves.map(({ names, quorum }, i) => (
    <div key={i} className={styles.half}>
      <ul className={styles.members}>
        {world.members
          .filter(({ name }) => names.includes(name))
          .map((member) => (
            <Member key={member.name} member={member} />
          ))}
      </ul>
      <p>
        {t(halves.length === 1 ? 'needs' : i === 0 ? 'newNeeds' : 'oldNeeds', {
          n: quorum,
          of: names.length,
        })}
      </p>
    </div>
  ))
  // The old list stands above the new one.
  return lists.toReversed()
}

/** How far a learner has come. */
function copyOf({ unstarted, status, last }: MemberView, { cluster }: World) {
  if (status === 'down') return unstarted ? 'unstarted' : 'down'
  return last.index >= cluster.committed.last ? 'copied' : 'copies'
}

function Member({
  member,
  note,
  children,
}: {
  readonly member: MemberView
  readonly note?: string
  readonly children?: ReactNode
}) {
  const t = useT(subjectTexts)
  const { name, status, unstarted, role } = member
  const state = unstarted ? 'unstarted' : status === 'down' ? 'down' : role === 'leader' ? 'leader' : 'up'
  return (
    <li data-down={status === 'down' || !belongs(member) || undefined}>
      <b>{name}</b> <small>{note ?? t(state)}</small> {children}
    </li>
  )
}

/** Which etcd each member runs. */
export function Releases({ world }: FigureProps) {
  const t = useT(subjectTexts)
  const { standings, version } = world.cluster
  return (
    <>
      <Heading aside={version === null ? '' : t('clusterVersion', { version })}>{t('releases')}</Heading>
      <ul className={styles.members}>
        {world.members.filter(belongs).map((member) => (
          <Member
            key={member.name}
            member={member}
            note={standings.find(({ name }) => name === member.name)?.release ?? ''}
          />
        ))}
      </ul>
    </>
  )
}
