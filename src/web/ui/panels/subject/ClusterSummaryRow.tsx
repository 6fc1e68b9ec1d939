import { Fragment, type ReactNode } from 'react'

import { useT } from '../../../i18n/use-t.ts'
import type { MemberView, World } from '../../../../model/protocol/view/world.ts'
import { isVoterOrLearner } from './figure-data.ts'
import styles from './StoryFigure.module.css'
import { storyFigureTexts } from '../../../i18n/story-figure-texts.ts'

/** Shows the cluster in one row: the leader, the members that are down, and any partition. */
export function ClusterSummaryRow({
  world: { members, links },
  children,
}: {
  readonly world: World
  readonly children: ReactNode
}) {
  const t = useT(storyFigureTexts)
  const side = ({ name }: MemberView): number => links.groups?.findIndex((names) => names.includes(name)) ?? 0
  const sorted = members.filter(isVoterOrLearner).sort((a, b) => side(a) - side(b))
  return (
    <div className={styles.row}>
      <div role="group" aria-label={t('members')}>
        {sorted.map((member, i) => {
          const { name, status, role } = member
          const [down, leads] = [status === 'down', role === 'leader']
          const attributes = {
            className: styles.disc,
            'data-drawn': 'member',
            'data-down': down || undefined,
            'aria-label': t('member', { name, leads, down }),
          }
          const face = (
            <span>
              {leads && (
                <svg viewBox="-11 -14 22 14" aria-hidden>
                  <path d="M-11 0V-12L-5.5-5.5L0-14L5.5-5.5L11-12V0Z" />
                </svg>
              )}
              {name}
            </span>
          )
          return (
            <Fragment key={name}>
              {side(sorted[i - 1] ?? member) !== side(member) && (
                <i className={styles.partition} role="img" aria-label={t('cut')} />
              )}
              <span role="img" {...attributes}>
                {face}
              </span>
            </Fragment>
          )
        })}
      </div>
      {children}
    </div>
  )
}
