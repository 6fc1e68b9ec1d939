import { getStoryTitle } from '../kit/story-texts.ts'
import { useT } from '../kit/use-t.ts'
import { hasLayer } from '../../../model/frames/layers.ts'
import { isAwaitingQuizAnswer, type StoryMachineState } from '../../session/machines/story-machine.ts'
import { computeNextStoryPosition } from '../../session/machines/story-state.ts'
import { useApp, useSession } from '../../session/session-context.tsx'
import type { Guide } from '../../../story/guide.ts'
import { VERIFIED_RELEASES_BY_STORY } from '../../../story/story.ts'
import { storyRefToPageName, pageNameToStoryRef } from '../../../story/source.ts'
import controls from '../kit/controls.module.css'
import { CaptionFigure } from './CaptionFigure.tsx'
import { FollowUpQuestionsButton } from './FollowUpsButton.tsx'
import styles from './StoryStrip.module.css'

/** Content next to a story caption: its figure and the step's extra actions, such as follow-up questions. */
export function CaptionExtras({
  now,
  guide,
}: {
  readonly now: StoryMachineState
  readonly guide: Guide | null
}) {
  const t = useT('guide')
  const session = useSession()
  const isEmbedded = useApp(({ view }) => view.embed !== null)
  // The figure uses colors and terms that the simplified lessons have not introduced.
  const hasFigure = useApp(({ view }) => hasLayer(view.detail, 'menu'))
  const { context } = now
  const { source, story } = context
  if (source === null || story === null || !now.matches('here')) return null
  const isEnd = computeNextStoryPosition(context) === null
  const versions = isEnd ? VERIFIED_RELEASES_BY_STORY[storyRefToPageName(source)] : undefined
  const exercise = isEnd
    ? story.next.map(pageNameToStoryRef).find(({ kind }) => kind === 'exercise')
    : undefined
  return (
    <div className={styles.extras}>
      {exercise === undefined && hasFigure && <CaptionFigure context={context} />}
      {!isEmbedded && versions !== undefined && (
        <small className={styles.real}>{t('playedForReal', { versions })}</small>
      )}
      {!isEmbedded && !isAwaitingQuizAnswer(now) && (
        <div className={styles.more}>
          <FollowUpQuestionsButton context={context} />
          {exercise !== undefined && (
            <button
              type="button"
              className={controls.button}
              title={getStoryTitle(exercise, guide)}
              onClick={() => session.openStory(exercise)}
            >
              {t('exercise')}
            </button>
          )}
        </div>
      )}
    </div>
  )
}
