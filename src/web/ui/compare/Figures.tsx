import type { AreaT } from '../../i18n/catalogue.ts'
import type { comparing as en } from '../../i18n/en/comparing.ts'
import { duration } from '../../i18n/part.ts'
import { useT } from '../../i18n/use-t.ts'
import type { SimMicros } from '../../../model/position.ts'
import type { RunFigures, Turn, TwoRuns } from '../../../model/claims/two-runs.ts'
import { AGAIN } from '../kit/compare-texts.ts'
import styles from './Compare.module.css'

const ROWS = {
  leaders: 'leaders',
  leaderless: 'leaderlessMicros',
  writes: 'answered',
  refused: 'refused',
  unknown: 'unknown',
  written: 'writtenBytes',
} as const satisfies Readonly<Record<string, keyof RunFigures>>

/** Where two runs part, and what each has cost so far; what differs stands out. */
export function Figures({ runs }: { readonly runs: TwoRuns }) {
  const t = useT(AGAIN)
  const { parting, a, b, until } = runs
  const value = (row: keyof typeof ROWS, run: RunFigures): string => {
    const figure = run[ROWS[row]]
    if (row === 'leaderless') return duration(figure, t.lang)
    return row === 'written' ? `${(figure / 1000).toFixed(1)} kB` : String(figure)
  }
  // Of what went wrong there is nothing to say while nothing did.
  const shown = (Object.keys(ROWS) as (keyof typeof ROWS)[]).filter(
    (row) => (row !== 'refused' && row !== 'unknown') || a[ROWS[row]] + b[ROWS[row]] > 0,
  )
  return (
    <section className={styles.figures} aria-label={t('figures')}>
      <p className={styles.parting} aria-live="polite">
        {parting === null ? (
          t('alike')
        ) : (
          <>
            <b>{t('part', { at: duration(parting.at, t.lang) })}</b>
            <span>
              <b>A</b> <TurnWords turn={parting.a} from={parting.at} />
            </span>
            <span>
              <b>B</b> <TurnWords turn={parting.b} from={parting.at} />
            </span>
          </>
        )}
      </p>
      <table>
        <thead>
          <tr>
            <th scope="col">{t('upTo', { at: duration(until, t.lang) })}</th>
            <th scope="col">A</th>
            <th scope="col">B</th>
          </tr>
        </thead>
        <tbody>
          {shown.map((row) => (
            <tr key={row} data-differs={value(row, a) !== value(row, b)}>
              <th scope="row">{t(row)}</th>
              <td>{value(row, a)}</td>
              <td>{value(row, b)}</td>
            </tr>
          ))}
        </tbody>
      </table>
    </section>
  )
}

/** `from`: where the two part. What came later in this run says by how much. */
function TurnWords({ turn, from }: { readonly turn: Turn | null; readonly from: SimMicros }) {
  const t = useT(AGAIN)
  if (turn === null) return t('never')
  const words = turnWords(turn, t)
  return turn.at === from ? words : t('later', { words, after: duration(turn.at - from, t.lang) })
}

function turnWords(turn: Turn, t: AreaT<typeof en>): string {
  switch (turn.kind) {
    case 'stands':
    case 'leads':
      return t(turn.kind, turn)
    case 'committed':
      return t('committed', turn)
    case 'answered':
      return t('answered', turn)
  }
}
