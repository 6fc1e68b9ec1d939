import { ChevronLeft, ChevronRight, X } from 'lucide-react'
import { useMemo, useRef, type MouseEvent, type ReactNode } from 'react'

import { proseToTextParts } from '../../../../i18n/prose-parts.ts'
import { partsToPlainText } from '../../../../i18n/text-part.ts'
import { getPlaylistLinks, type Guide } from '../../../../story/guide/guide.ts'
import { storyRefToPageName } from '../../../../story/story-ref.ts'
import { Notices } from '../../../../web/layouts/regions/Notices.tsx'
import { StageBody } from '../../../../web/layouts/regions/StageBody.tsx'
import {
  useApp,
  useCapabilities,
  useSession,
  useStorySelector,
} from '../../../../web/session/session-context.tsx'
import { getStoryCaptionAt, positionAfter } from '../../../../web/session/story/story-position.ts'
import type { StoryState } from '../../../../web/session/story/story-state.ts'
import { isOverlayOpen } from '../../../../web/ui/kit/overlay.ts'
import { useT } from '../../../../web/ui/kit/use-t.ts'
import { useShortcuts } from '../../../../web/ui/shared/use-shortcuts.ts'
import { LessonSummary } from '../../../../web/ui/story/LessonSummary.tsx'
import { goToNextStep, goToPreviousStep, isAtStoryStart } from '../../../../web/ui/story/story-navigation.ts'
import { StoryCaption } from '../../../../web/ui/story/StoryCaption.tsx'
import { PRESENTATION_KEYMAP } from '../keymap.ts'
import { TextSlideView } from '../lecture/TextSlideView.tsx'
import { listCaptionStates, type CaptionState } from './caption-states.ts'
import { CaptionBox } from './CaptionBox.tsx'
import styles from './LectureView.module.css'
import { hasPresentationSidebar, PresentationSidebar } from './PresentationSidebar.tsx'
import { PlaylistProgress, StoryProgress } from './Progress.tsx'
import { Scaled } from './Scaled.tsx'
import { OUTLINE_POSITION, type PresentedPlaylist } from './use-playlist.ts'

/**
 * Enlarges the stage's smallest text, 13.5 px, to 26 px. A member's inside, or two runs with their outcomes, need 350 px of
 * height, and their smallest text is then 20 px.
 */
const STAGE_SCALE = { usual: 1.926, tall: 1.46 }

/** The presenter's commands that the first step of a story lists. */
interface Commands {
  /** Opens the list of scenes, or null if there is no other scene. */
  readonly onList: (() => void) | null
  readonly logsToggle: { readonly label: string; readonly run: () => void }
  readonly onQrCode: () => void
  readonly onLeave: () => void
}

/**
 * A story on a projector: the stage at maximum size with one caption below it. A presentation remote or the arrow keys
 * advance it, and a click or a drag on the stage breaks in.
 */
export function LectureView({
  guide,
  playlist,
  hasCaption,
  isBlank,
  onEnd,
  ...commands
}: Commands & {
  readonly guide: Guide | null
  readonly playlist: PresentedPlaylist | null
  readonly hasCaption: boolean
  readonly isBlank: boolean
  readonly onEnd: () => void
}) {
  const t = useT('presentation')
  const tGuide = useT('guide')
  const session = useSession()
  const now = useStorySelector((state) => state)
  const slide = playlist?.slide ?? null
  const isInside = useApp(({ view }) => view.stage.member !== null)
  const { story } = now.context
  const caption = getStoryCaptionAt(story, now.context)
  const hasSidebar = story !== null && caption !== null && hasPresentationSidebar(story, caption)
  const isTall = hasCaption && (isInside || caption?.beside != null)
  const goToNextSlide = (): void => {
    if (playlist?.goTo(playlist.position + 1) !== true) onEnd()
  }
  const next = (): void => {
    if (slide !== null) goToNextSlide()
    else goToNextStep(session, now, guide, goToNextSlide)
  }
  const back = (): void => {
    if (slide !== null) playlist?.goTo(playlist.position - 1, Infinity)
    else if (playlist?.position === 0 && isAtStoryStart(now.context)) playlist.goTo(OUTLINE_POSITION)
    else goToPreviousStep(session, now, guide)
  }
  const { canAct, canNavigate } = useCapabilities()
  const breakIn = (): void => {
    if (canAct && canNavigate) void session.dispatch({ type: 'takeOverStory' })
  }
  const isClosingOverlay = useRef(false)
  // By now the stage has handled the click, so its selection or its action carries over.
  const handleStageClick = ({ target }: MouseEvent): void => {
    if (isClosingOverlay.current) return
    if (target instanceof Element && target.closest('[data-stage]') !== null) breakIn()
  }
  useShortcuts(PRESENTATION_KEYMAP, () =>
    isBlank
      ? {}
      : {
          step: (key) => (key === 'PageUp' ? back() : next()),
          storyBack: back,
          breakIn: slide === null && breakIn,
        },
  )
  const renderCaption = ({ now: state, turn }: CaptionState): ReactNode => (
    <>
      <SceneHeading now={state} {...commands} onBreak={breakIn} />
      {state.context.source?.kind === 'story' && <p className={styles.task}>{tGuide('unverifiedAuthor')}</p>}
      <StoryCaption now={state} turn={turn} />
      <PlaylistTransition now={state} guide={guide} />
    </>
  )
  const measureKey = useMemo(() => [story, guide, t.lang], [story, guide, t.lang])
  return (
    <div className={styles.lecture}>
      <div className={styles.screen}>
        <div className={styles.story} inert={slide !== null}>
          <div className={styles.content}>
            <main className={styles.stage} aria-label={t('room')}>
              <Scaled
                by={STAGE_SCALE[isTall ? 'tall' : 'usual']}
                onPointerDownCapture={() => void (isClosingOverlay.current = isOverlayOpen())}
                onClick={handleStageClick}
              >
                <StageBody />
              </Scaled>
            </main>
            {hasSidebar && <PresentationSidebar caption={caption} />}
          </div>
          {hasCaption && (
            <CaptionBox
              label={t('room')}
              storyState={now.phase}
              samples={listCaptionStates(now).map(renderCaption)}
              measureKey={measureKey}
            >
              {renderCaption({ now })}
            </CaptionBox>
          )}
        </div>
        <div aria-live="polite">
          {slide !== null && (
            <main className={styles.slide}>
              <TextSlideView slide={slide} />
            </main>
          )}
        </div>
      </div>
      <div className={styles.corner}>
        <button type="button" aria-label={t('previous')} title={t('previous')} onClick={back}>
          <ChevronLeft size={28} aria-hidden />
        </button>
        <button
          type="button"
          aria-label={t('next')}
          title={t('next')}
          aria-keyshortcuts="ArrowRight"
          onClick={next}
        >
          <ChevronRight size={28} aria-hidden />
        </button>
        <button type="button" aria-label={t('exitLabel')} title={t('exit')} onClick={commands.onLeave}>
          <X size={28} aria-hidden />
        </button>
      </div>
      {playlist === null ? (
        <StoryProgress context={now.context} />
      ) : (
        <PlaylistProgress playlist={playlist} context={now.context} />
      )}
      <LessonSummary guide={guide} />
      <div className={styles.notices}>
        <Notices />
      </div>
    </div>
  )
}

/** Shows a scene's title and the presenter's shortcuts on its first step. */
function SceneHeading({
  now,
  onList,
  logsToggle,
  onBreak,
  onQrCode,
  onLeave,
}: Commands & { readonly now: StoryState; readonly onBreak: () => void }) {
  const t = useT('presentation')
  const { story } = now.context
  if (story === null || !isAtStoryStart(now.context)) return null
  return (
    <p className={`${styles.task} ${styles.question}`}>
      <b>{story.title}</b>
      <span>
        {onList !== null && (
          <>
            <button type="button" aria-keyshortcuts="j" onClick={onList}>
              {t('allScenes')}
            </button>
            {' · '}
          </>
        )}
        <button type="button" aria-keyshortcuts="v" onClick={logsToggle.run}>
          {logsToggle.label}
        </button>
        {' · '}
        <button type="button" aria-keyshortcuts="x" onClick={onBreak}>
          {t('breakIt')}
        </button>
        {' · '}
        <button type="button" aria-keyshortcuts="q" onClick={onQrCode}>
          {t('code')}
        </button>
        {' · '}
        <button type="button" aria-keyshortcuts="Escape" onClick={onLeave}>
          {t('exit')}
        </button>
      </span>
    </p>
  )
}

/** Shows the transition to the next story of a playlist, below a story's last caption. */
function PlaylistTransition({ now, guide }: { readonly now: StoryState; readonly guide: Guide | null }) {
  const { source } = now.context
  if (
    source === null ||
    guide === null ||
    now.phase !== 'here' ||
    positionAfter(now.context.story, now.context) !== null
  )
    return null
  const below = getPlaylistLinks(guide, source.list).find(
    ({ name }) => name === storyRefToPageName(source),
  )?.below
  return below == null ? null : (
    <p className={styles.transition}>{partsToPlainText(proseToTextParts(below, {}, guide.lang))}</p>
  )
}
