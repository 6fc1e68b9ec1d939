import type { CatalogTranslator } from '../../../web/i18n/catalog.ts'
import { formatLocalizedDuration } from '../../../web/i18n/format.ts'
import { useT } from '../../../web/i18n/use-t.ts'
import type { SimMicros } from '../../../model/position.ts'
import type { RunStats, RunMilestone, RunComparisonResult } from '../../../model/claims/run-comparison.ts'
import styles from './Compare.module.css'
import { compareTexts } from '../i18n/compare-texts.ts'

const ROWS = {
  leaders: 'leaders',
  leaderless: 'leaderlessMicros',
  writes: 'answered',
  refused: 'refused',
  unknown: 'unknown',
  written: 'writtenBytes',
} as const satisfies Readonly<Record<string, keyof RunStats>>

/** Shows where two runs diverge and a table of their statistics so far, emphasizing the differences. */
export function ComparisonStats({ runs }: { readonly runs: RunComparisonResult }) {
  const t = useT(compareTexts)
  const { divergence, a, b, until } = runs
  const value = (row: keyof typeof ROWS, run: RunStats): string => {
    const amount = run[ROWS[row]]
    if (row === 'leaderless') return formatLocalizedDuration(amount, t.lang)
    return row === 'written' ? `${(amount / 1000).toFixed(1)} kB` : String(amount)
  }
  // Hide the failure rows while both runs have none.
  const shown = (Object.keys(ROWS) as (keyof typeof ROWS)[]).filter(
    (row) => (row !== 'refused' && row !== 'unknown') || a[ROWS[row]] + b[ROWS[row]] > 0,
  )
  return (
    <section className={styles.stats} aria-label={t('figures')}>
      <p className={styles.divergence} aria-live="polite">
        {divergence === null ? (
          t('identical')
        ) : (
          <>
            <b>{t('part', { at: formatLocalizedDuration(divergence.at, t.lang) })}</b>
            <span>
              <b>A</b> <MilestoneText milestone={divergence.a} from={divergence.at} />
            </span>
            <span>
              <b>B</b> <MilestoneText milestone={divergence.b} from={divergence.at} />
            </span>
          </>
        )}
      </p>
      <table>
        <thead>
          <tr>
            <th scope="col">{t('upTo', { at: formatLocalizedDuration(until, t.lang) })}</th>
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

/** Describes a run's first differing milestone, and how long after the divergence at `from` it occurred. */
function MilestoneText({
  milestone,
  from,
}: {
  readonly milestone: RunMilestone | null
  readonly from: SimMicros
}) {
  const t = useT(compareTexts)
  if (milestone === null) return t('never')
  const words = formatMilestone(milestone, t)
  return milestone.at === from
    ? words
    : t('later', { words, after: formatLocalizedDuration(milestone.at - from, t.lang) })
}

function formatMilestone(milestone: RunMilestone, t: CatalogTranslator<typeof compareTexts>): string {
  switch (milestone.kind) {
    case 'campaigns':
    case 'leads':
      return t(milestone.kind, milestone)
    case 'committed':
      return t('committed', milestone)
    case 'answered':
      return t('answered', milestone)
  }
}
