import { Fragment } from 'react'
import { createPortal } from 'react-dom'

import { proseToTextParts } from '../../../../web/i18n/prose-parts.ts'
import { useT } from '../../../../web/i18n/use-t.ts'
import { useStorySelector } from '../../../../web/session/session-context.tsx'
import { getCaptionDetailLevel } from '../../../../model/story/story-layers.ts'
import type { StillFrame } from '../../../../model/protocol/view/guide.ts'
import type { StoryProse } from '../../../../model/story/page.ts'
import type { PlayedStoryCaption, StoryStep, PlayedStory } from '../../../../model/story/story.ts'
import controls from '../../../../web/ui/kit/controls.module.css'
import { Dialog } from '../../../../web/ui/kit/Dialog.tsx'
import { RichText } from '../../../../web/ui/kit/RichText.tsx'
import { buildHighlights } from '../../../../web/ui/kit/build-highlights.ts'
import styles from './Handout.module.css'
import { buildAltText } from '../../../../web/ui/embed-dialog/alt-text.ts'
import { StillFrameImage } from './StillFrameImage.tsx'
import { useHandoutStories } from './use-handout-stories.ts'
import { handoutTexts } from '../../i18n/handout-texts.ts'

/**
 * Printable handout of the open story or a playlist: each step as an image with its caption and questions, then the
 * answers on separate pages.
 */
export function Handout({ list, onClose }: { readonly list: string | null; readonly onClose: () => void }) {
  const t = useT(handoutTexts)
  const tGuide = useT('guide')
  const isUserWritten = useStorySelector(({ context }) => list === null && context.source?.kind === 'story')
  const { title, stories } = useHandoutStories(list)
  const drawn = stories === null || stories === 'failed' ? null : stories
  // Rendered outside the app root so that only the handout is printed.
  return createPortal(
    <Dialog label={t('title')} className={styles.dialog} onClose={onClose}>
      <div className={styles.tools}>
        <button
          type="button"
          className={`${controls.button} ${controls.solid}`}
          disabled={drawn === null}
          onClick={() => print()}
        >
          {t('print')}
        </button>
        <button type="button" className={controls.button} onClick={onClose}>
          {t('close')}
        </button>
      </div>
      <article className={styles.sheet} data-theme="light" data-handout="">
        <header>
          <small>{isUserWritten ? tGuide('unverifiedAuthor') : 'etcdscope'}</small>
          <h1>{title}</h1>
        </header>
        {stories === null && <p role="status">{t('preparing')}</p>}
        {stories === 'failed' && <p role="alert">{t('failed')}</p>}
        {drawn?.map(({ story, stills, transition }) => (
          <section key={story.title}>
            {list !== null && <h2>{story.title}</h2>}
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
        {drawn !== null && (
          <section className={styles.answers}>
            <h2>{t('answers')}</h2>
            {drawn.map(({ story }) => (
              <Fragment key={story.title}>
                {list !== null && <h3>{story.title}</h3>}
                {story.steps
                  .filter(({ answers, asides, more }) => answers.length + asides.length + more.length > 0)
                  .map((storyStep) => (
                    <Answers key={storyStep.line} storyStep={storyStep} story={story} />
                  ))}
              </Fragment>
            ))}
          </section>
        )}
      </article>
    </Dialog>,
    document.body,
  )
}

interface StepProps {
  readonly storyStep: StoryStep
  readonly story: PlayedStory
}

function Step({ storyStep, story, still }: StepProps & { readonly still: StillFrame }) {
  const t = useT(handoutTexts)
  const { headline, note, answers, values, highlights } = storyStep
  const n = story.steps.indexOf(storyStep) + 1
  const parts = proseToTextParts(headline, values, story.lang)
  return (
    <>
      <StillFrameImage
        still={still}
        detail={getCaptionDetailLevel(storyStep)}
        highlights={buildHighlights(highlights, parts)}
        label={
          (still.inside ?? still.logs) === undefined
            ? t('picture', { n })
            : buildAltText(still, null, story.lang)
        }
      />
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
  const t = useT(handoutTexts)
  const renderProse = (prose: StoryProse | null, { values }: PlayedStoryCaption) => (
    <RichText parts={proseToTextParts(prose ?? [], values, story.lang)} />
  )
  return (
    <dl>
      <dt>{story.steps.indexOf(storyStep) + 1}</dt>
      {[...storyStep.answers, ...storyStep.asides].map(({ line, prose, right, captions }) => (
        <dd key={line} data-right={right === true || undefined}>
          <b>
            {renderProse(prose, storyStep)}
            {right === true && ` (${t('right')})`}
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
