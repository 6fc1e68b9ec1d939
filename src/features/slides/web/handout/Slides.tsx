import type { StillFrame } from '../../../../story/queries.ts'
import type { StoryProse } from '../../../../story/page.ts'
import type { PlayedStoryCaption } from '../../../../story/story.ts'
import { getDisabledSafetyRules } from '../../../../model/recording/config.ts'
import { formatDisabledRules } from '../../../../i18n/captions/disabled-rules.ts'
import { proseToTextParts } from '../../../../i18n/prose-parts.ts'
import { useT } from '../../../../web/ui/kit/use-t.ts'
import { RichText } from '../../../../web/ui/kit/RichText.tsx'
import styles from './Slides.module.css'
import { StepImage } from './StepImage.tsx'
import type { HandoutStory } from './use-handout-stories.ts'

/** The stage as presentation mode lays it out, in the proportions of a slide's picture. */
const STAGE_SIZE = { width: 736, height: 270, isPresenting: true }

/** One 16:9 page for each step of a story. The page after a question gives its answer. */
export function Slides({ story, stills, isUnverified }: HandoutStory & { readonly isUnverified: boolean }) {
  const t = useT()
  const renderProse = (prose: StoryProse, { values }: PlayedStoryCaption) => (
    <RichText parts={proseToTextParts(prose, values, story.lang)} />
  )
  return story.steps.map((step, index) => {
    const still = stills[index] as StillFrame
    const previous = story.steps[index - 1]
    const answer = previous?.answers.find(({ right }) => right === true)
    const config = story.runs[step.run]?.recording.config
    return (
      <section key={step.line} className={styles.slide} data-slide="">
        <div className={styles.picture}>
          {still.serverLog !== undefined ? (
            <pre>
              <b>{step.sideView.args[0]}</b>
              {still.serverLog.map((line) => `\n${line}`)}
            </pre>
          ) : (
            <StepImage story={story} step={step} still={still} size={STAGE_SIZE} />
          )}
        </div>
        <div className={styles.text} data-quiz={step.answers.length > 0 || undefined}>
          {previous !== undefined && answer !== undefined && (
            <p>
              <b>{t('guide.answerIs')}</b> {renderProse(answer.prose, previous)}
              {answer.captions.map((one) => (
                <span key={one.line}> · {renderProse(one.headline, one)}</span>
              ))}
            </p>
          )}
          <p className={styles.caption}>{renderProse(step.headline, step)}</p>
          {step.note !== null && <p className={styles.note}>{renderProse(step.note, step)}</p>}
          {step.answers.length > 0 && (
            <ol>
              {step.answers.map(({ line, prose }) => (
                <li key={line}>{renderProse(prose, step)}</li>
              ))}
            </ol>
          )}
        </div>
        <footer>
          <span>
            {story.title}
            {isUnverified && ` · ${t('guide.unverifiedAuthor')}`}
          </span>
          {config !== undefined && step.beside === null && (
            <b>{formatDisabledRules(getDisabledSafetyRules(config), t)[0]}</b>
          )}
          {index + 1} / {story.steps.length}
        </footer>
      </section>
    )
  })
}
