import controls from '../../../web/ui/kit/controls.module.css'
import styles from '../../../web/ui/learn/StoryRow.module.css'
import { useT } from '../../../web/i18n/use-t.ts'
import { inspectLabels } from '../i18n/labels.ts'
import { useSession } from '../../../web/session/session-context.tsx'

/** Link to the Inspect page, for users who have data dirs or a backup from a real etcd. */
export function InspectFilesLink() {
  const t = useT(inspectLabels)
  const session = useSession()
  return (
    <p className={styles.files}>
      {t('realFiles')}{' '}
      <button type="button" className={controls.link} onClick={() => session.navigate({ page: 'inspect' })}>
        {t('inspectThem')}
      </button>
    </p>
  )
}
