import { formatSeconds } from '../../../base/text.ts'
import { useT } from '../../../web/ui/kit/use-t.ts'
import type { SimMicros } from '../../../model/position.ts'
import {
  type AssignmentSolutionSummary,
  toSolutionStats,
  type SolutionStats,
} from '../model/solution-summary.ts'
import results from './Results.module.css'

const MAX_LISTED_ACTIONS = 12

export interface ComparedSolution {
  readonly name: string
  readonly summary: AssignmentSolutionSummary
}

/**
 * Compares solutions side by side, with their metrics and a timeline for each on a shared scale. It deliberately does
 * not rank them.
 */
export function SolutionComparison({ solutions }: { readonly solutions: readonly ComparedSolution[] }) {
  const t = useT('authoring')
  const time = (micros: SimMicros | null): string =>
    micros === null ? '–' : t('seconds', { s: formatSeconds(micros) })
  const byWrites = solutions.some(({ summary }) => summary.service === 'writes')
  const rows: readonly (readonly [string, (figures: SolutionStats) => string | number])[] = [
    [t(byWrites ? 'silent' : 'leaderless'), ({ downtime }) => time(downtime)],
    [t('lines'), ({ lines }) => lines],
    [t('failed'), ({ failed }) => failed],
    [t('lost'), ({ lost }) => lost],
    [t('actions'), ({ actions }) => actions],
    [t('took'), ({ took }) => time(took)],
  ]
  const longest = Math.max(1, ...solutions.map(({ summary }) => summary.took))
  const share = (micros: SimMicros): string => `${(100 * micros) / longest}%`
  return (
    <>
      <table className={results.metrics}>
        <thead>
          <tr>
            <td />
            {solutions.map(({ name }) => (
              <th key={name}>{name}</th>
            ))}
          </tr>
        </thead>
        <tbody>
          {rows.map(([what, of]) => (
            <tr key={what}>
              <th scope="row">{what}</th>
              {solutions.map(({ name, summary }) => (
                <td key={name}>{of(toSolutionStats(summary))}</td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
      <div className={results.timelines}>
        {solutions.map(({ name, summary: { took, outages, actions } }) => (
          <div key={name}>
            <h3>{name}</h3>
            <div aria-hidden>
              <i style={{ width: share(took) }} />
              {outages.map(({ from, to }) => (
                <s key={from} style={{ left: share(from), width: share(to - from) }} />
              ))}
              {actions.map(({ after }, index) => (
                <b key={index} style={{ left: share(after) }} />
              ))}
            </div>
            <p>
              <code translate="no">
                {actions
                  .slice(0, MAX_LISTED_ACTIONS)
                  .map(({ text }) => text)
                  .join(', ')}
              </code>{' '}
              {actions.length > MAX_LISTED_ACTIONS && (
                <small>{t('more', { n: actions.length - MAX_LISTED_ACTIONS })}</small>
              )}
            </p>
          </div>
        ))}
        <small>{t(byWrites ? 'noWrites' : 'noLeader')}</small>
      </div>
    </>
  )
}
