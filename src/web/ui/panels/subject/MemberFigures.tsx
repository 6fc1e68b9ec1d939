import { group } from 'd3'
import type { ReactNode } from 'react'

import { useT } from '../../../i18n/use-t.ts'
import { clusterVoterSets, type VoterSet } from '../../../../model/protocol/view/voter-sets.ts'
import type { MemberView, World } from '../../../../model/protocol/view/world.ts'
import { isVoterOrLearner } from './figure-data.ts'
import { FigureHeading, type FigureProps } from './figure-parts.tsx'
import styles from './StoryFigure.module.css'
import { getLanguagePack } from '../../../i18n/translator.ts'
import { storyFigureTexts } from '../../../i18n/story-figure-texts.ts'

/**
 * Shows the cluster's members and its quorum size. If members have different configurations, shows each one with the
 * members that use it.
 */
export function MembershipFigure({ world }: FigureProps) {
  const t = useT(storyFigureTexts)
  // Use the leader's configuration for its followers, which are about to receive it.
  const configOf = (one: MemberView): MemberView['voterSets'] =>
    (world.members.find(({ name, role }) => name === one.lead && role === 'leader') ?? one).voterSets
  const lists = group(
    world.members
      .filter(({ voterSets }) => voterSets.length > 0)
      .map((one) => ({ ...one, voterSets: configOf(one) })),
    ({ voterSets }) => JSON.stringify(voterSets),
  )
  if (lists.size > 1)
    return (
      <div className={styles.lists}>
        {[...lists].map(([list, users]) => (
          <section key={list}>
            <FigureHeading>
              {t('listOf', {
                names: users.map(({ name }) => name).join(getLanguagePack(t.lang).locale.listSeparator),
              })}
            </FigureHeading>
            <VoterLists halves={users[0]?.voterSets ?? []} world={world} />
          </section>
        ))}
      </div>
    )
  const halves = [...lists.values()][0]?.[0]?.voterSets ?? clusterVoterSets(world)
  const others = world.members.filter(({ name }) => !halves.some(({ names }) => names.includes(name)))
  return (
    <>
      <FigureHeading>{t('listOfAll')}</FigureHeading>
      <VoterLists halves={halves} world={world} />
      {others.length > 0 && (
        <ul className={styles.members}>
          {others.map((member) => (
            <Member key={member.name} member={member} note={t(member.isLearner ? 'learner' : 'removed')}>
              {member.isLearner && <small>{t(learnerStateKey(member, world))}</small>}
            </Member>
          ))}
        </ul>
      )}
    </>
  )
}

function VoterLists({ halves, world }: { readonly halves: readonly VoterSet[]; readonly world: World }) {
  const t = useT(storyFigureTexts)
  const lists = halves.map(({ names, quorum }, i) => (
    <div key={i} className={styles.voterSet}>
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
  // Show the outgoing voters above the incoming ones.
  return lists.toReversed()
}

/** Returns the text key for a learner's state: not started, down, catching up or caught up. */
function learnerStateKey({ unstarted, status, last }: MemberView, { cluster }: World) {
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
  const t = useT(storyFigureTexts)
  const { name, status, unstarted, role } = member
  const state = unstarted ? 'unstarted' : status === 'down' ? 'down' : role === 'leader' ? 'leader' : 'up'
  return (
    <li data-down={status === 'down' || !isVoterOrLearner(member) || undefined}>
      <b>{name}</b> <small>{note ?? t(state)}</small> {children}
    </li>
  )
}

/** Shows which etcd release each member runs. */
export function ReleasesFigure({ world }: FigureProps) {
  const t = useT(storyFigureTexts)
  const { memberships, version } = world.cluster
  return (
    <>
      <FigureHeading aside={version === null ? '' : t('clusterVersion', { version })}>
        {t('releases')}
      </FigureHeading>
      <ul className={styles.members}>
        {world.members.filter(isVoterOrLearner).map((member) => (
          <Member
            key={member.name}
            member={member}
            note={memberships.find(({ name }) => name === member.name)?.release ?? ''}
          />
        ))}
      </ul>
    </>
  )
}
