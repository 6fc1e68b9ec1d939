import { useT } from '../../ui/kit/use-t.ts'
import { Timeline } from '../deferred-app.ts'
import styles from '../MainLayout.module.css'

export function TimelineFooter() {
  const t = useT()
  return (
    <footer className={styles.time} aria-label={t('shell.timeline')}>
      <Timeline />
    </footer>
  )
}
