import { proseToTextParts } from '../../../i18n/prose-parts.ts'
import { partsToPlainText } from '../../../i18n/text-part.ts'
import type { StoryProse } from '../../../story/page/page.ts'
import { listStoryVariants } from '../../../story/story.ts'
import { useApp, useStorySelector } from '../../session/session-context.tsx'
import { useT } from '../kit/use-t.ts'
import { WhatIfButton, StoryWhyButton } from '../story/StepOffers.tsx'
import { focusControlBar } from './EmbedBar.tsx'
import styles from './EmbedCaption.module.css'
import { StoryCaption } from '../story/StoryCaption.tsx'

/**
 * The caption of an embedded story, or its question. Invisible copies of all its captions lie behind it, so that the
 * picture keeps its size from step to step, and for every value of its slider. Only a what-if or a *Why?* can take more room.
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
      data-story={now.phase}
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
        <StoryCaption now={now} asks={clip === undefined} />
        {clip === undefined && (
          <div className={styles.offers}>
            <WhatIfButton className={styles.whatIf} moveFocus={focusControlBar} />
            <StoryWhyButton className={styles.why} />
          </div>
        )}
      </div>
    </section>
  )
}
