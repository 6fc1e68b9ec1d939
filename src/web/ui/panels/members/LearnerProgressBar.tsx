import { useT } from '../../kit/use-t.ts'
import type { MemberView, World } from '../../../../model/frames/world.ts'
import { termLineCssColor } from '../../kit/term-colors.ts'
import styles from './MembersPanel.module.css'

const READY_PERCENT = 90

/** Shows a learner's progress toward 90% of the leader's log, at which it can be promoted. */
export function LearnerProgressBar({
  member,
  world,
}: {
  readonly member: MemberView
  readonly world: World
}) {
  const m = useT('members')
  const leader = world.members.find(({ name }) => name === world.cluster.leader)
  const match = leader?.progress?.find(({ peer }) => peer === member.name)?.match ?? 0
  const last = leader?.last.index ?? 0
  const share = Math.min(100, Math.floor((match * 100) / Math.max(1, last)))
  return (
    <p className={styles.learner}>
      <svg width="124" height="16" viewBox="-2 -2 124 16" aria-hidden="true">
        <path d={`M0 6H${1.2 * share}`} stroke={termLineCssColor(member.term)} strokeWidth="8" />
        <path d="M0 1.5H120V10.5H0Z" fill="none" stroke="var(--l3)" strokeWidth="1.5" />
        <path d={`M${1.2 * READY_PERCENT}-2V14`} stroke="var(--i1)" strokeWidth="2.5" />
      </svg>
      {m('learnerAt', { match, last, percent: share })}
    </p>
  )
}
