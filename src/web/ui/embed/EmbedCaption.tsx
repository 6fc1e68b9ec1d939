import { formatStepCaption } from '../../../i18n/captions.ts'
import { proseToTextParts } from '../../../i18n/prose-parts.ts'
import { partsToPlainText } from '../../../i18n/text-part.ts'
import type { StoryProse } from '../../../story/page/page.ts'
import { listStoryVariants } from '../../../story/story.ts'
import {
  useActionsLocked,
  useApp,
  useSession,
  useStepSelector,
  useStorySelector,
} from '../../session/session-context.tsx'
import { selectDemo } from '../../session/steps/step-machine.ts'
import controls from '../kit/controls.module.css'
import { useT } from '../kit/use-t.ts'
import { RichText } from '../shared/RichText.tsx'
import { useWhyCard } from '../shared/why-context.tsx'
import { focusControlBar } from './EmbedBar.tsx'
import styles from './EmbedCaption.module.css'
import { StoryCaption } from '../story/StoryCaption.tsx'

/** The caption of an embedded demo. Its last frame offers the what-if. */
export function EmbedDemoCaption() {
  const t = useT()
  const session = useSession()
  const why = useWhyCard()
  const now = useStepSelector((state) => state)
  const isLocked = useActionsLocked()
  const { sequence, index } = now.context
  const step = sequence?.steps[index]
  if (sequence?.kind !== 'demo' || step?.caption == null) return null
  const whatIf = selectDemo(now)?.held === true && !isLocked ? sequence.whatIf : null
  const event = step.explains
  return (
    <section
      className={styles.area}
      aria-label={t('showMe.demo')}
      data-embed-caption=""
      data-player={now.value}
    >
      <div>
        <p className={styles.caption}>
          <span data-narration="" aria-live="polite">
            <RichText parts={formatStepCaption(step.caption, t.lang)} />
          </span>{' '}
          {event !== undefined && (
            <button
              type="button"
              className={controls.link}
              onClick={() => why.open({ kind: 'event', event })}
            >
              {t('why.why')}
            </button>
          )}
        </p>
        {whatIf !== null && (
          <button
            type="button"
            className={`${controls.button} ${styles.whatIf}`}
            data-what-if=""
            onClick={() => {
              focusControlBar()
              void session.embed.playWhatIf()
            }}
          >
            {partsToPlainText(formatStepCaption(whatIf, t.lang))}
          </button>
        )}
      </div>
    </section>
  )
}

/**
 * The caption of an embedded story, or its question. Invisible copies of all its captions lie behind it, so that the
 * picture keeps its size from step to step, and for every value of its slider.
 */
export function EmbedStoryCaption() {
  const t = useT('guide')
  const now = useStorySelector((state) => state)
  const clip = useApp(({ view }) => view.embed?.clip)
  const { source, story } = now.context
  const variants = story === null ? [] : listStoryVariants(story)
  const steps = variants.flatMap((one) => one.steps.slice(clip?.first ?? 0, clip && clip.last + 1))
  return (
    <section
      className={styles.area}
      aria-label={t('story')}
      data-embed-caption=""
      data-story={now.value}
      onClick={({ target }) =>
        target instanceof Element && target.closest('[role=group]') && focusControlBar()
      }
    >
      {steps.map(({ headline, note, values, answers }, i) => {
        const format = (prose: StoryProse): string =>
          partsToPlainText(proseToTextParts(prose, values, story?.lang ?? t.lang))
        const isNoteShown = note !== null && (clip === undefined || answers.length === 0)
        return (
          <div
            key={i}
            className={styles.sizer}
            data-headline={format(headline)}
            data-note={isNoteShown ? format(note) : ''}
          />
        )
      })}
      <div>
        {/* Warn about a user-written story only outside an iframe, where no host page vouches for it. */}
        {source?.kind === 'story' && window.top === window && <small>{t('unverifiedAuthor')}</small>}
        <StoryCaption now={now} asks={clip === undefined} leads />
      </div>
    </section>
  )
}
