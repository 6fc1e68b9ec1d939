import { MemberName } from '../shared/MemberName.tsx'
import { isRemovedMember } from '../../../model/frames/world.ts'
import { useT } from '../kit/use-t.ts'
import {
  useSession,
  useStorySelector,
  useWorldWithoutTimers,
  useCapabilities,
} from '../../session/session-context.tsx'
import controls from '../kit/controls.module.css'
import { useIsTermsExercise } from '../shared/use-side-view.ts'
import { StorySlider } from './StorySlider.tsx'
import styles from './StoryStageActions.module.css'

/**
 * The row under the stage in a story about whole logs: an exercise's Campaign buttons, or else the link back to the
 * page that generated the story. In other stories, it holds the slider, for which an embed has a row of its own.
 */
export function StoryStageActions() {
  const { lang } = useT()
  const session = useSession()
  const isNarrated = useStorySelector(({ context }) => context.story?.task === null)
  const parent = isNarrated ? session.storyParent()?.(lang) : undefined
  const slider = useStorySelector(({ context }) => context.story?.slider)
  const { hasControlBar } = useCapabilities()
  if (useIsTermsExercise()) return <CampaignButtons />
  if (slider !== undefined && !hasControlBar)
    return <StorySlider slider={slider} onSlide={(index) => session.sendToStory({ type: 'SLIDE', index })} />
  if (parent === undefined) return null
  return (
    <div className={styles.row}>
      <button type="button" className={controls.link} onClick={() => session.closeStory()}>
        {parent.back}
      </button>
    </div>
  )
}

/** One button per member, which starts that member's election. They stay when disabled, so that the stage keeps its size. */
function CampaignButtons() {
  const t = useT('stage')
  const session = useSession()
  const members = useWorldWithoutTimers()?.members.filter((one) => !isRemovedMember(one)) ?? []
  const isAttempting = useStorySelector((now) => now.phase === 'attempting')
  const campaign = (member: string): void => {
    session.play()
    void session.act({ kind: 'campaign', member })
  }
  return (
    <div className={styles.row}>
      <span aria-hidden>{t('campaign')}</span>
      {members.map(({ name, status, role }) => (
        <button
          key={name}
          type="button"
          className={`${controls.button} ${styles.campaign}`}
          aria-label={`${t('campaign')} ${name}`}
          disabled={!isAttempting || status !== 'running' || role === 'leader'}
          onClick={() => campaign(name)}
        >
          <MemberName name={name} />
        </button>
      ))}
    </div>
  )
}
