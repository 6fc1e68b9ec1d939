import { X } from 'lucide-react'
import { useState } from 'react'

import { formatSeconds } from '../../../base/text.ts'
import { useSession } from '../../session/session-context.tsx'
import controls from '../kit/controls.module.css'
import { SavedTime } from '../kit/SavedTime.tsx'
import { useT } from '../kit/use-t.ts'
import dialogStyles from '../shared/Dialog.module.css'
import { Dialog } from '../shared/Dialog.tsx'
import { formatWhatIfTitle } from '../what-if/what-if-text.ts'
import styles from './RecentClustersDialog.module.css'

/** Lists the runs that this tab and the browser have kept, and opens one. */
export function RecentClustersDialog({ onClose }: { readonly onClose: () => void }) {
  const t = useT()
  const session = useSession()
  const [runs] = useState(() => session.runs.listRecent())
  return (
    <Dialog label={t('showMe.recent')} className={styles.dialog} onClose={onClose}>
      <div className={dialogStyles.head}>
        <h2>{t('showMe.recent')}</h2>
        <button type="button" className={controls.quiet} aria-label={t('stage.close')} onClick={onClose}>
          <X size={18} aria-hidden />
        </button>
      </div>
      <p>
        {t('showMe.recentIntro')} {runs.length === 0 && t('showMe.noRecent')}
      </p>
      <ul>
        {runs.map((run) => {
          const { origin, recording, userActions, seenTo, whatIf } = run.value
          const size = t('showMe.recentRun', {
            members: recording.config.initialCluster.length,
            actions: userActions.length,
            seconds: formatSeconds(seenTo, 1),
          })
          const open = (): void => {
            onClose()
            session.returnToRun(run)
          }
          return (
            <li key={run.id}>
              <button type="button" className={controls.button} onClick={open}>
                {whatIf === undefined ? size : formatWhatIfTitle(whatIf, t.lang)}{' '}
                <small>
                  {whatIf !== undefined && userActions.length > 0 && `${size} · `}
                  {(origin === 'demo' || origin === 'story' || origin === 'link') &&
                    `${t(`showMe.kept-${origin}`)} · `}
                  <SavedTime at={run.savedAt} />
                </small>
              </button>
            </li>
          )
        })}
      </ul>
    </Dialog>
  )
}
