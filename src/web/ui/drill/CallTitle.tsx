import { useT } from '../../i18n/use-t.ts'
import { useSession, useStory } from '../../session/session-context.tsx'
import styles from '../story/StoryTitle.module.css'
import { ON_CALL } from './drill-texts.ts'
import { PLAYGROUND } from '../../session/route.ts'

/** In the header: which call it is, and the way out. */
export function CallTitle() {
  const t = useT(ON_CALL)
  const session = useSession()
  const title = useStory(({ context }) => context.story?.title)
  const leave = (): void => {
    session.navigate(PLAYGROUND)
    session.show({ lens: 'guide' })
  }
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
