import { formatRecordingNote } from '../../../i18n/captions.ts'
import { isStoryNarrating } from '../../session/story/story-state.ts'
import { useT } from '../kit/use-t.ts'
import { RECORDED_RUN_ERROR } from '../../session/commands/locks.ts'
import { useSession, useStorySelector, useCapabilities } from '../../session/session-context.tsx'
import styles from './RecordingNote.module.css'
import { exploreStory } from './explore-story.ts'

/** The row above the stage of a recorded story: it names the source, and a press explains why it is read-only. A link below it reveals the view tabs. */
export function RecordingNote() {
  const t = useT('guide')
  const session = useSession()
  const note = useStorySelector(({ context }) => formatRecordingNote(context.story, t.lang))
  const canExplore = useStorySelector(isStoryNarrating)
  const { hasControlBar, isProjected } = useCapabilities()
  const hasOwnTools = hasControlBar || isProjected
  if (note === undefined) return null
  return (
    <div className={styles.row}>
      <button
        type="button"
        className={styles.note}
        data-recorded=""
        onClick={() => session.showError(RECORDED_RUN_ERROR)}
      >
        {note} <u>{t('readOnly')}</u>
      </button>
      {canExplore && !hasOwnTools && (
        <button type="button" className={styles.explore} onClick={() => exploreStory(session)}>
          <u>{t('otherViews')}</u>
        </button>
      )}
    </div>
  )
}
