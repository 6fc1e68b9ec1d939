import type { CSSProperties } from 'react'

import type { ElectionRace, RaceRow } from '../../../model/claims/claim.ts'
import { useT } from '../kit/use-t.ts'
import { MemberName } from '../shared/MemberName.tsx'
import { termLineCssColor } from '../shared/term-colors.ts'
import styles from './RaceTable.module.css'

/** A row for each voter of an election, in the order in which their timers would run out. */
export function RaceTable({ race, term }: { readonly race: ElectionRace; readonly term: number }) {
  const t = useT()
  const { rows } = race
  const longest = Math.max(...rows.map(({ timer }) => timer?.timeout ?? 0))
  const hasTerms = new Set(rows.map(({ last }) => last.term)).size > 1
  return (
    <table
      className={styles.race}
      data-long-names={rows.some(({ member }) => member.length > 3) || undefined}
      style={{ '--hue': termLineCssColor(term) } as CSSProperties}
    >
      <thead>
        <tr>
          <td />
          <th scope="col">{race.start === 'prompted' ? '' : t('why.race.timeout')}</th>
          <th scope="col">{t('why.race.lastEntry')}</th>
          <th scope="col">{t('why.race.vote')}</th>
        </tr>
      </thead>
      <tbody>
        {rows.map(({ member, status, timer, last, isTooFarBehind, vote }) => (
          <tr key={member} data-own={member === race.member || undefined} data-status={status}>
            <th scope="row">
              <MemberName name={member} />
            </th>
            <td>
              {status !== 'running'
                ? t(`why.race.${status}`)
                : timer !== null && <Timeout timer={timer} longest={longest} />}
            </td>
            <td data-behind={isTooFarBehind || undefined}>
              {hasTerms ? t('why.race.entryOfTerm', last) : last.index}
              {isTooFarBehind && ' ✕'}
            </td>
            <td>
              <Vote vote={vote} voter={member} candidate={race.member} />
            </td>
          </tr>
        ))}
      </tbody>
    </table>
  )
}

/** A bar as long as the timeout that a member drew. The part that had elapsed is solid. */
function Timeout({
  timer,
  longest,
}: {
  readonly timer: NonNullable<RaceRow['timer']>
  readonly longest: number
}) {
  const t = useT()
  const { timeout, left } = timer
  return (
    <span className={styles.timeout}>
      <span className={styles.track} aria-hidden>
        <span className={styles.bar} style={{ width: `${(100 * timeout) / longest}%` }}>
          <span style={{ width: `${100 * Math.max(0, 1 - left / timeout)}%` }} />
        </span>
      </span>
      {t('why.race.seconds', { seconds: (timeout / 1e6).toFixed(timeout % 100_000 === 0 ? 1 : 2) })}
    </span>
  )
}

function Vote({
  vote,
  voter,
  candidate,
}: {
  readonly vote: RaceRow['vote']
  readonly voter: string
  readonly candidate: string
}) {
  const t = useT()
  if (vote.kind === 'none') return null
  if (vote.kind === 'rival')
    return vote.rival === voter ? t('why.race.own') : <MemberName name={vote.rival} />
  if (vote.kind !== 'counted' && vote.kind !== 'late') return t(`why.race.${vote.kind}`)
  if (vote.kind === 'counted') return <MemberName name={candidate} />
  return (
    <span className={styles.late}>
      <MemberName name={candidate} />
      {t('why.race.late')}
    </span>
  )
}
