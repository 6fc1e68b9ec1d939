import type { LogHistory } from '../model/history.ts'
import controls from '../../../web/ui/kit/controls.module.css'
import styles from './LogTablePage.module.css'
import type { VerdictSearch } from './use-verdict.ts'
import { useTexts } from '../../../web/ui/kit/use-t.ts'
import { logTableTexts } from '../i18n/log-table-texts.ts'

/** The answer to "Can these logs happen?", or the state of the search for it. */
export function Verdict({
  search: { verdict, cancel, restart },
  onPlay,
}: {
  readonly search: VerdictSearch
  readonly onPlay: (history: LogHistory) => void
}) {
  const t = useTexts(logTableTexts)
  const [headline, why, action]: readonly [string, string?, (readonly [string, () => void])?] =
    verdict === 'searching'
      ? [t.deciding, '', [t.cancel, cancel]]
      : verdict === 'stopped'
        ? [t.question, '', [t.decide, restart]]
        : verdict.possible === null
          ? [t.undecided, t.undecidedWhy]
          : verdict.possible
            ? [t.possible, '', [t.playHistory, () => onPlay(verdict.history)]]
            : [t.impossible, t.violation(verdict.violation)]
  return (
    <div className={styles.verdict}>
      <div role="status">
        <h3>{headline}</h3>
        {why !== '' && <p>{why}</p>}
      </div>
      {action !== undefined && (
        <button type="button" className={controls.link} onClick={action[1]}>
          {action[0]}
        </button>
      )}
    </div>
  )
}
