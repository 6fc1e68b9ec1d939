import { useT } from '../../i18n/use-t.ts'
import type { SimMicros } from '../../../model/position.ts'
import type { Way } from '../../../model/story/own-task.ts'
import type { TaskFigures } from '../../../model/story/task-figures.ts'
import { OWN, secondsOf } from './own-texts.ts'
import results from './Results.module.css'

/** Of a long way only the first actions are named. */
const NAMED = 12

export interface Solution {
  readonly name: string
  readonly figures: TaskFigures
  /** null: it has stayed at home. */
  readonly way: Way | null
}

/** Solutions side by side: their figures, and each on one line of the same time. No rank, and no praise. */
export function TwoWays({ solutions }: { readonly solutions: readonly Solution[] }) {
  const ways = solutions.flatMap(({ name, way }) => (way === null ? [] : [{ name, way }]))
  const t = useT(OWN)
  const time = (micros: SimMicros | null): string =>
    micros === null ? '–' : t('seconds', { s: secondsOf(micros) })
  const byWrites = ways.some(({ way }) => way.service === 'writes')
  const rows: readonly (readonly [string, (figures: TaskFigures) => string | number])[] = [
    [t(byWrites ? 'silent' : 'leaderless'), ({ silent }) => time(silent)],
    [t('lines'), ({ lines }) => lines],
    [t('failed'), ({ failed }) => failed],
    [t('lost'), ({ lost }) => lost],
    [t('actions'), ({ actions }) => actions],
    [t('took'), ({ took }) => time(took)],
  ]
  const longest = Math.max(1, ...ways.map(({ way }) => way.took))
  const share = (micros: SimMicros): string => `${(100 * micros) / longest}%`
  return (
    <>
      <table className={results.figures}>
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
              {solutions.map(({ name, figures }) => (
                <td key={name}>{of(figures)}</td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
      <div className={results.ways}>
        {ways.map(({ name, way: { took, silences, actions } }) => (
          <div key={name}>
            <h3>{name}</h3>
            <div aria-hidden>
              <i style={{ width: share(took) }} />
              {silences.map(({ from, to }) => (
                <s key={from} style={{ left: share(from), width: share(to - from) }} />
              ))}
              {actions.map(({ after }, place) => (
                <b key={place} style={{ left: share(after) }} />
              ))}
            </div>
            <p>
              <code>
                {actions
                  .slice(0, NAMED)
                  .map(({ text }) => text)
                  .join(', ')}
              </code>{' '}
              {actions.length > NAMED && <small>{t('more', { n: actions.length - NAMED })}</small>}
            </p>
          </div>
        ))}
        <small>{t(byWrites ? 'noWrites' : 'noLeader')}</small>
      </div>
    </>
  )
}
