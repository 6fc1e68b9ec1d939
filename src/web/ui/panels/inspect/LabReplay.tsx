import { quorumOf } from '../../../../base/quorum.ts'
import { useT } from '../../../i18n/use-t.ts'
import type { OpenedView } from '../../../../model/protocol/view/inspect.ts'
import controls from '../../kit/controls.module.css'
import styles from './InspectLens.module.css'
import type { InspectSession } from './inspector.ts'
import { inspectTexts } from './inspect-texts.ts'
import { type Lab, votersOf } from './use-lab.ts'

/** Who starts when the files become the run that is shown, and what comes of it. */
export function LabReplay({
  inspector,
  opened,
  lab,
}: {
  readonly inspector: InspectSession
  readonly opened: OpenedView
  readonly lab: Lab
}) {
  const t = useT(inspectTexts)
  const { members } = opened
  const dirs = members.flatMap(({ dir, name, wal }, place) =>
    wal === null ? [] : [{ place, name: name ?? dir }],
  )
  const voters = votersOf(members)
  const quorum = quorumOf(votersOf(members))
  const missing = Math.max(0, voters - dirs.length)
  return (
    <section className={styles.lab} aria-label={t('replay')}>
      <div className={styles.labRow}>
        {voters > 1 && (
          <label>
            {t('replayHow')}{' '}
            <select
              className={controls.select}
              value={lab.alone ?? -1}
              onChange={({ target }) => lab.choose(target.value === '-1' ? null : Number(target.value))}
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
        {inspector.playsFiles() && (
          <button type="button" className={controls.link} onClick={() => inspector.saveRun()}>
            {t('saveRun')}
          </button>
        )}
      </div>
      <p className={styles.note}>
        {lab.alone === null
          ? t('replayMissing', { missing, quorum, leads: dirs.length >= quorum })
          : t('replayForced')}
        {members.some(({ db }) => db !== null && 'authEnabled' in db && db.authEnabled) &&
          ` ${t('replayAuth')}`}
      </p>
    </section>
  )
}
