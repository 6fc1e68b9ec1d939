import type { PredictedElection } from '../../../model/raft-logs/elections.ts'
import { majorityOf, type LogTable } from '../../../model/raft-logs/table.ts'
import controls from '../../../web/ui/kit/controls.module.css'
import styles from './ElectionAnswers.module.css'
import { useTexts } from '../../../web/ui/kit/use-t.ts'

/** The candidate whose answers are drawn on the table, and the voter whose comparison is shown, if any. */
export interface AnswerFocus {
  readonly candidate: string
  readonly voter: string | null
}

/** Shortens a name to fit a vote's circle: `server1` to `s1`, and `alice` to `ali`. */
function abbreviate(name: string): string {
  return name.length <= 3 ? name : name.replace(/^(.)\D*(\d+)$/, '$1$2').slice(0, 3)
}

/** One row per server, level with its log on wide screens: its votes, whether they elect it, and a button to play that. */
export function ElectionAnswers({
  table,
  elections,
  focus,
  onFocus,
  onRun,
}: {
  readonly table: LogTable
  readonly elections: readonly PredictedElection[]
  readonly focus: AnswerFocus | null
  readonly onFocus: (focus: AnswerFocus) => void
  readonly onRun: (election: PredictedElection) => void
}) {
  const t = useTexts('logTable')
  const electedHead = t.electedHead(majorityOf(table), table.length)
  return (
    <section className={styles.answers} aria-label={electedHead}>
      <p className={styles.head}>
        <span className={styles.votes}>{t.votesHead}</span>
        <span>{electedHead}</span>
      </p>
      {table.map(({ name }) => {
        const election = elections.find(({ candidate }) => candidate === name)
        if (election === undefined)
          return (
            <div key={name} className={styles.down}>
              {t.down}
            </div>
          )
        const isSelected = focus?.candidate === name
        const compared = election.votes.find(({ voter }) => isSelected && voter === focus.voter)
        const select = (voter: string | null) => () => onFocus({ candidate: name, voter })
        return (
          <div key={name} role="group" aria-label={name} data-selected={isSelected || undefined}>
            <button
              type="button"
              className={styles.result}
              aria-pressed={isSelected}
              onClick={select(null)}
              onFocus={select(null)}
            >
              <b className={styles.name} translate="no">
                {name}{' '}
              </b>
              <b>{t.wins(election.wins)}</b>
              {t.votes(election.votes.filter(({ isGranted }) => isGranted).length)}
            </button>
            <div className={styles.votes}>
              {election.votes.map((vote) => (
                <button
                  key={vote.voter}
                  type="button"
                  tabIndex={isSelected ? 0 : -1}
                  aria-label={t.vote(election, vote)}
                  data-granted={vote.isGranted || undefined}
                  data-compared={vote === compared || undefined}
                  onPointerEnter={select(vote.voter)}
                  onPointerLeave={({ pointerType }) => pointerType === 'mouse' && select(null)()}
                  onFocus={select(vote.voter)}
                  onClick={select(vote.voter)}
                >
                  <span>{abbreviate(vote.voter)}</span>
                </button>
              ))}
            </div>
            <button
              type="button"
              className={`${controls.button} ${styles.run}`}
              onClick={() => onRun(election)}
            >
              {t.run(name)}
            </button>
            {compared !== undefined && (
              <p className={styles.comparison} aria-hidden>
                {t.vote(election, compared)}
              </p>
            )}
          </div>
        )
      })}
    </section>
  )
}
