import styles from './QuorumBar.module.css'
import { termColorStyle } from './term-colors.ts'

type VoterAckState = 'acked' | 'stored' | 'missing' | 'down'

export interface QuorumBarVoter {
  readonly name: string
  readonly state: VoterAckState
}

/** Shows one marker per voter, acknowledged ones first, with a notch at the quorum. */
export function QuorumBar({
  pips,
  quorum,
  term,
  label,
}: {
  readonly pips: readonly QuorumBarVoter[]
  readonly quorum: number
  readonly term: number
  readonly label: string
}) {
  const order: readonly VoterAckState[] = ['acked', 'stored', 'missing', 'down']
  const sorted = order.flatMap((state) => pips.filter((pip) => pip.state === state))
  return (
    <span className={styles.bar} role="img" aria-label={label} style={termColorStyle(term)}>
      {sorted.map((pip, i) => (
        <span key={pip.name} className={styles.slot}>
          <span className={`${styles.pip} ${styles[pip.state]}`}>{pip.name}</span>
          {i + 1 === quorum && <span className={styles.notch} />}
        </span>
      ))}
    </span>
  )
}
