import { Fragment } from 'react'
import { createPortal } from 'react-dom'

import { proseToTextParts } from '../../../../i18n/prose-parts.ts'
import { isOwnStory } from '../../../../story/story-ref.ts'
import { useT } from '../../../../web/ui/kit/use-t.ts'
import { useStorySelector } from '../../../../web/session/session-context.tsx'
import type { StillFrame } from '../../../../story/queries.ts'
import type { StoryProse } from '../../../../story/page/page.ts'
import type { PlayedStoryCaption, StoryStep, PlayedStory } from '../../../../story/story.ts'
import controls from '../../../../web/ui/kit/controls.module.css'
import { Dialog } from '../../../../web/ui/shared/Dialog.tsx'
import { RichText } from '../../../../web/ui/shared/RichText.tsx'
import styles from './Handout.module.css'
import { Slides, StepImage, TextSlidePage } from './Slides.tsx'
import { useHandoutStories, type HandoutStory } from './use-handout-stories.ts'
import type { Lecture } from '../lecture/lecture.ts'
import { TextSlideView } from '../lecture/TextSlideView.tsx'

/** The stage's size in a handout. It uses the presentation layout, whose few, large labels match the text beside it. */
const STAGE_SIZE = { width: 500, height: 300, isPresenting: true }

export interface HandoutRequest {
  /** The playlist to print, or null for the open story. */
  readonly list: string | null
  readonly format: 'handout' | 'slides'
}

/** Previews a story or a playlist for printing, as a handout or as slides. */
export function Handout({ list, format, onClose }: HandoutRequest & { readonly onClose: () => void }) {
  const t = useT('handout')
  const tGuide = useT('guide')
  const isUserWritten = useStorySelector(({ context }) =>
    list === null ? context.source?.kind === 'story' : list.split(',').some(isOwnStory),
  )
  const { title, lecture, stories } = useHandoutStories(list)
  const drawn = stories === null || stories === 'failed' ? null : stories
  // Rendered outside the app root so that only the handout is printed.
  return createPortal(
    <Dialog label={t(format)} className={styles.dialog} onClose={onClose}>
      <div className={styles.tools}>
        {format === 'slides' && <p>{t('pdfHint')}</p>}
        <button
          type="button"
          className={`${controls.button} ${controls.solid}`}
          disabled={drawn === null}
          onClick={print}
        >
          {t(format === 'slides' ? 'savePdf' : 'print')}
        </button>
        <button type="button" className={controls.button} onClick={onClose}>
          {t('close')}
        </button>
      </div>
      <article className={styles.sheet} data-theme="light" data-handout="">
        <header data-format={format}>
          <small>{isUserWritten ? tGuide('unverifiedAuthor') : 'etcdscope'}</small>
          <h1>{title}</h1>
        </header>
        {stories === null && <p role="status">{t('preparing')}</p>}
        {stories === 'failed' && <p role="alert">{t('failed')}</p>}
        {drawn !== null &&
          (format === 'slides' ? (
            <>
              {lecture !== null && <TextSlidePage slide={lecture.outline} />}
              {drawn.map((one) => (
                <Slides key={one.story.title} {...one} isUnverified={isUserWritten} />
              ))}
              {lecture?.recap.map((slide) => (
                <TextSlidePage key={slide.title} slide={slide} />
              ))}
            </>
          ) : (
            <HandoutPages stories={drawn} lecture={lecture} hasTitles={list !== null} />
          ))}
      </article>
    </Dialog>,
    document.body,
  )
}

/** Each step as an image with its caption and questions, a lecture's outline and recap around them, and then the answers on separate pages. */
function HandoutPages({
  stories,
  lecture,
  hasTitles,
}: {
  readonly stories: readonly HandoutStory[]
  readonly lecture: Lecture | null
  readonly hasTitles: boolean
}) {
  const t = useT('handout')
  const tGuide = useT('guide')
  const tLecture = useT('lecture')
  return (
    <>
      {lecture !== null && <TextSlideView slide={{ ...lecture.outline, title: tLecture('outline') }} />}
      {stories.map(({ story, stills, transition }) => (
        <section key={story.title}>
          {hasTitles && <h2>{story.title}</h2>}
          <ol className={styles.steps}>
            {story.steps.map((storyStep, index) => (
              <li key={storyStep.line}>
                <Step storyStep={storyStep} story={story} still={stills[index] as StillFrame} />
              </li>
            ))}
          </ol>
          {story.summary.length > 0 && <h3>{tGuide('summary')}</h3>}
          {story.summary.map((prose, i) => (
            <p key={i}>
              <RichText parts={proseToTextParts(prose, story.steps.at(-1)?.values ?? {}, story.lang)} />
            </p>
          ))}
          {transition !== null && (
            <p className={styles.caption}>
              <RichText parts={proseToTextParts(transition, {}, story.lang)} />
            </p>
          )}
        </section>
      ))}
      {lecture?.recap.map((slide) => (
        <section key={slide.title} className={styles.recap}>
          <TextSlideView slide={slide} />
        </section>
      ))}
      <section className={styles.answers}>
        <h2>{t('answers')}</h2>
        {stories.map(({ story }) => (
          <Fragment key={story.title}>
            {hasTitles && <h3>{story.title}</h3>}
            {story.steps
              .filter(({ answers, followUps, more }) => answers.length + followUps.length + more.length > 0)
              .map((storyStep) => (
                <Answers key={storyStep.line} storyStep={storyStep} story={story} />
              ))}
          </Fragment>
        ))}
      </section>
    </>
  )
}

interface StepProps {
  readonly storyStep: StoryStep
  readonly story: PlayedStory
}

function Step({ storyStep, story, still }: StepProps & { readonly still: StillFrame }) {
  const { headline, note, answers, values } = storyStep
  const n = story.steps.indexOf(storyStep) + 1
  const parts = proseToTextParts(headline, values, story.lang)
  return (
    <>
      <StepImage story={story} step={storyStep} still={still} size={STAGE_SIZE} />
      <div>
        <p className={styles.caption}>
          <b>{n}</b> <RichText parts={parts} />
        </p>
        {note !== null && (
          <p>
            <RichText parts={proseToTextParts(note, values, story.lang)} />
          </p>
        )}
        {answers.length > 0 && (
          <ul className={styles.choices}>
            {answers.map(({ line, prose }) => (
              <li key={line}>
                <RichText parts={proseToTextParts(prose, values, story.lang)} />
              </li>
            ))}
          </ul>
        )}
      </div>
    </>
  )
}

function Answers({ storyStep, story }: StepProps) {
  const t = useT('handout')
  const renderProse = (prose: StoryProse | null, { values }: PlayedStoryCaption) => (
    <RichText parts={proseToTextParts(prose ?? [], values, story.lang)} />
  )
  return (
    <dl>
      <dt>{story.steps.indexOf(storyStep) + 1}</dt>
      {[...storyStep.answers, ...storyStep.followUps].map(({ line, prose, isCorrect, captions }) => (
        <dd key={line} data-right={isCorrect === true || undefined}>
          <b>
            {renderProse(prose, storyStep)}
            {isCorrect === true && ` (${t('right')})`}
          </b>
          {captions.map((one) => (
            <Fragment key={one.line}>
              {' '}
              {renderProse(one.headline, one)} {renderProse(one.note, one)}
            </Fragment>
          ))}
        </dd>
      ))}
      {storyStep.more.map((prose, i) => (
        <dd key={i}>{renderProse(prose, storyStep)}</dd>
      ))}
    </dl>
  )
}
