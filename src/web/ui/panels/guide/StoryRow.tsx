import { Check, ChevronDown, ChevronUp } from 'lucide-react'
import { useId, useState } from 'react'

import { getStoryTitle } from '../../../i18n/story-texts.ts'
import { useT } from '../../../i18n/use-t.ts'
import { useSession, useStorySelector } from '../../../session/session-context.tsx'
import { loadGuideProgress } from '../../../session/store/progress.ts'
import type { Guide } from '../../../../model/story/guide.ts'
import { isBugCatalog, storyKey, type StoryUrlRef } from '../../../../model/story/source.ts'
import controls from '../../kit/controls.module.css'
import styles from './GuidePanel.module.css'
import { StoryStepList } from './StoryStepList.tsx'

/** One story in the guide's list. `beside` is the secondary label: its duration or, in search results, its kind. */
export function StoryRow({
  source,
  guide,
  seen,
  beside,
}: {
  readonly source: StoryUrlRef
  readonly guide: Guide
  readonly seen: readonly string[]
  readonly beside: string
}) {
  const t = useT('guide')
  const open = useOpenStory()
  const currentStory = useStorySelector(({ context }) =>
    context.source === null ? '' : storyKey(context.source),
  )
  const name = storyKey(source)
  const isSeen = seen.includes(name)
  const [isExpanded, setExpanded] = useState(false)
  const id = useId()
  const Chevron = isExpanded ? ChevronUp : ChevronDown
  const hasSteps = (source.kind === 'scene' || source.kind === 'lesson') && !isBugCatalog(source)
  return (
    <li className={styles.story}>
      <button
        type="button"
        className={styles.row}
        aria-current={currentStory === name ? 'step' : undefined}
        onClick={() => open(source, 0)}
      >
        <span id={id}>{getStoryTitle(source, guide)}</span>
        {beside !== '' && !(source.kind === 'exercise' && isSeen) && <small>{beside}</small>}
        <small className={styles.seen}>
          {isSeen && (
            <Check
              size={16}
              strokeWidth={2.2}
              role="img"
              aria-label={t(source.kind === 'exercise' ? 'solved' : 'seen')}
            />
          )}
        </small>
      </button>
      {hasSteps && (
        <button
          type="button"
          className={styles.expand}
          aria-label={t('steps')}
          aria-describedby={id}
          title={t('steps')}
          aria-expanded={isExpanded}
          onClick={() => setExpanded(!isExpanded)}
        >
          <Chevron size={16} aria-hidden="true" />
        </button>
      )}
      {isExpanded && <StoryStepList source={source} open={(step) => open(source, step)} />}
    </li>
  )
}

export function useOpenStory(): (source: StoryUrlRef, step: number) => void {
  const session = useSession()
  return (source, step) => session.openStory(source, step)
}

/** Returns the user's saved story progress, re-reading it whenever the story step changes. */
export function useStoryProgress(): ReturnType<typeof loadGuideProgress> {
  useStorySelector(
    ({ value, context: { step, source } }) => `${source?.id ?? ''} ${step} ${value === 'solved'}`,
  )
  return loadGuideProgress()
}

/** Link to the Inspect page, for users who have data dirs, logs or an alert from a real etcd. */
export function InspectFilesLink() {
  const t = useT('guide')
  const session = useSession()
  return (
    <p className={styles.files}>
      {t('realFiles')}{' '}
      <button type="button" className={controls.link} onClick={() => session.navigate({ page: 'inspect' })}>
        {t('inspectThem')}
      </button>
    </p>
  )
}
