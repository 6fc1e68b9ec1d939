import { Fragment, type ReactNode } from 'react'

import { useT } from '../../../i18n/use-t.ts'
import type { MemberView, World } from '../../../../model/protocol/view/world.ts'
import { belongs } from './parts.tsx'
import styles from './Subject.module.css'
import { subjectTexts } from './subject-texts.ts'

/** The cluster in one row: who leads, who is down, and where the network is cut. `inside`: the one that is looked into; null: none can be. */
export function MemberRow({
  world: { members, links },
  inside,
  choose,
  children,
}: {
  readonly world: World
  readonly inside: string | null
  readonly choose: (name: string) => void
  readonly children: ReactNode
}) {
  const t = useT(subjectTexts)
  const side = ({ name }: MemberView): number => links.groups?.findIndex((names) => names.includes(name)) ?? 0
  const sorted = members.filter(belongs).sort((a, b) => side(a) - side(b))
  return (
    <div className={styles.row}>
      <div role="group" aria-label={t('members')}>
        {sorted.map((member, i) => {
          const { name, status, role } = member
          const [down, leads] = [status === 'down', role === 'leader']
          const look = {
            className: styles.disc,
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
                <i className={styles.wall} role="img" aria-label={t('cut')} />
              )}
              {inside === null ? (
                <span role="img" {...look}>
                  {face}
                </span>
              ) : (
                <button type="button" aria-pressed={name === inside} onClick={() => choose(name)} {...look}>
                  {face}
                </button>
              )}
            </Fragment>
          )
        })}
      </div>
      {children}
    </div>
  )
}
