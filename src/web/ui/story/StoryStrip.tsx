import type { ReactNode } from 'react'

import { useT } from '../../i18n/use-t.ts'
import { asks } from '../../session/machines/story-machine.ts'
import { mannerOf, stepOf } from '../../session/machines/story-state.ts'
import { useApp, useStory } from '../../session/session-context.tsx'
import type { EmbedSettings } from '../../session/store/app-state.ts'
import { GUIDE } from '../kit/guide-texts.ts'
import { Beside } from './Beside.tsx'
import { ExerciseStrip } from './ExerciseStrip.tsx'
import { isCounted } from './is-counted.ts'
import { More } from './More.tsx'
import { placesOf } from './places.ts'
import { Said } from './Said.tsx'
import { Steps } from './Steps.tsx'
import styles from './StoryStrip.module.css'
import { useOtherStories } from './use-other-stories.ts'
import { Ways } from './Ways.tsx'

/**
 * The story that is open: one thing said at a time, and the way on, always in the same place. `children`: what stands there while the
 * reader plays alone. Its name is in the header (`StoryTitle`).
 */
export function StoryStrip({ children }: { readonly children: ReactNode }) {
  const t = useT(GUIDE)
  const guide = useOtherStories()
  const now = useStory((state) => state)
  const embed = useApp(({ view }) => view.embed)
  const { context } = now
  const { source } = context
  if (source === null) return <section className={styles.story} aria-label={t('story')} />
  if (mannerOf(context) === 'exercise')
    return (
      <ExerciseStrip now={now} guide={guide}>
        {children}
      </ExerciseStrip>
    )
  const isAsked = asks(now)
  const hasAsides = isAsked && embed === null && (stepOf(context)?.asides.length ?? 0) > 0
  const ways = (
    <Ways now={now} source={source} guide={guide}>
      {hasAsides && <More context={context} />}
    </Ways>
  )
  return (
    <section
      className={styles.story}
      aria-label={t('story')}
      data-story={now.value}
      data-asks={isAsked || undefined}
      data-framed={embed !== null || undefined}
    >
      {/* In a frame Next does not take the focus by itself, so it is the first that Tab finds. */}
      {embed !== null && canGoOn(embed) && ways}
      <div className={styles.words}>
        {/* In a frame its page answers for it; an address alone does not. */}
        {embed !== null && source.kind === 'story' && window.top === window && <small>{t('stranger')}</small>}
        {now.matches('away') ? children : <Said now={now} />}
      </div>
      {isCounted(now) && <Beside now={now} guide={guide} />}
      {embed === null && ways}
      {embed === null && <Steps places={placesOf(context, guide)} />}
    </section>
  )
}

/** In somebody's page its author decides whether the reader may move in time. */
function canGoOn(embed: EmbedSettings): boolean {
  return embed.controls !== 'none' && embed.lock !== 'seek' && embed.lock !== 'all'
}
