import { quorumSize } from '../../../base/quorum.ts'
import type { InspectedFilesReport } from '../model/protocol.ts'
import controls from '../../../web/ui/kit/controls.module.css'
import styles from './InspectPanel.module.css'
import type { InspectSession } from './inspect-session.ts'
import { type DataDirRunner, countVoters } from './use-data-dir-runner.ts'
import { useT } from '../../../web/i18n/use-t.ts'
import { inspectTexts } from '../i18n/inspect.ts'

/**
 * Lets the user choose which members start when the opened data dirs are run in the simulator, and explains the
 * expected result.
 */
export function DataDirRunControls({
  inspector,
  opened,
  lab,
}: {
  readonly inspector: InspectSession
  readonly opened: InspectedFilesReport
  readonly lab: DataDirRunner
}) {
  const t = useT(inspectTexts)
  const { members } = opened
  const dirs = members.flatMap(({ dir, name, wal }, place) =>
    wal === null ? [] : [{ place, name: name ?? dir }],
  )
  const voters = countVoters(members)
  const quorum = quorumSize(countVoters(members))
  const missing = Math.max(0, voters - dirs.length)
  return (
    <section className={styles.lab} aria-label={t('replay')}>
      <div className={styles.labRow}>
        {voters > 1 && (
          <label>
            {t('replayHow')}{' '}
            <select
              className={controls.select}
              value={lab.soloMember ?? -1}
              onChange={({ target }) =>
                lab.setSoloMember(target.value === '-1' ? null : Number(target.value))
              }
            >
              <option value={-1}>{t('replayAll', { n: dirs.length, of: voters })}</option>
              {dirs.map(({ place, name }) => (
                <option key={place} value={place}>
                  {t('replayAlone', { name })}
                </option>
              ))}
            </select>
          </label>
        )}
        {inspector.isRunningOpenedFiles() && (
          <button type="button" className={controls.link} onClick={() => inspector.saveRun()}>
            {t('saveRun')}
          </button>
        )}
      </div>
      <p className={styles.note}>
        {lab.soloMember === null
          ? t('replayMissing', { missing, quorum, leads: dirs.length >= quorum })
          : t('replayForced')}
        {members.some(({ db }) => db !== null && 'authEnabled' in db && db.authEnabled) &&
          ` ${t('replayAuth')}`}
      </p>
    </section>
  )
}
