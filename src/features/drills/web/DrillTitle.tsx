import { useT } from '../../../web/i18n/use-t.ts'
import { useSession, useStorySelector } from '../../../web/session/session-context.tsx'
import styles from '../../../web/ui/story/StoryTitle.module.css'
import { drillTexts } from '../i18n/drill-texts.ts'

/** Header title of the current drill, with a link that leaves it. */
export function DrillTitle() {
  const t = useT(drillTexts)
  const session = useSession()
  const title = useStorySelector(({ context }) => context.story?.title)
  const leave = (): void => session.closeStory()
  return (
    <div className={styles.title}>
      <button type="button" className={styles.guide} title={t('leave')} onClick={leave}>
        {t('onCall')}
      </button>
      <span className={styles.slash} aria-hidden="true">
        /
      </span>
      <h2>{title}</h2>
    </div>
  )
}
