import { Check, ChevronDown, ChevronUp } from 'lucide-react'
import { useId, useState } from 'react'

import { titleOf } from '../../../i18n/story-texts.ts'
import { useT } from '../../../i18n/use-t.ts'
import { useSession, useStory } from '../../../session/session-context.tsx'
import { readProgress } from '../../../session/store/progress.ts'
import type { Guide } from '../../../../model/story/guide.ts'
import { isShelf, storyName, type StorySource } from '../../../../model/story/source.ts'
import controls from '../../kit/controls.module.css'
import { GUIDE } from '../../kit/guide-texts.ts'
import styles from './GuideLens.module.css'
import { Stops } from './Stops.tsx'

/** `beside`: its minutes, or among others what it is. */
export function StoryRow({
  source,
  guide,
  seen,
  beside,
}: {
  readonly source: StorySource
  readonly guide: Guide
  readonly seen: readonly string[]
  readonly beside: string
}) {
  const t = useT(GUIDE)
  const open = useOpen()
  const now = useStory(({ context }) => (context.source === null ? '' : storyName(context.source)))
  const name = storyName(source)
  const isSeen = seen.includes(name)
  const [isUnfolded, unfold] = useState(false)
  const id = useId()
  const Fold = isUnfolded ? ChevronUp : ChevronDown
  const isTold = (source.kind === 'scene' || source.kind === 'lesson') && !isShelf(source)
  return (
    <li className={styles.story}>
      <button
        type="button"
        className={styles.row}
        aria-current={now === name ? 'step' : undefined}
        onClick={() => open(source, 0)}
      >
        <span id={id}>{titleOf(source, guide)}</span>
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
      {isTold && (
        <button
          type="button"
          className={styles.unfold}
          aria-label={t('steps')}
          aria-describedby={id}
          title={t('steps')}
          aria-expanded={isUnfolded}
          onClick={() => unfold(!isUnfolded)}
        >
          <Fold size={16} aria-hidden="true" />
        </button>
      )}
      {isUnfolded && <Stops source={source} open={(step) => open(source, step)} />}
    </li>
  )
}

export function useOpen(): (source: StorySource, step: number) => void {
  const session = useSession()
  return (source, step) => session.openStory(source, step)
}

/** Read anew with every step of a story: it is what changes it. */
export function useProgress(): ReturnType<typeof readProgress> {
  useStory(({ value, context: { step, source } }) => `${source?.id ?? ''} ${step} ${value === 'solved'}`)
  return readProgress()
}

/** For whoever has disks, logs or an alert of a real etcd. */
export function RealFiles() {
  const t = useT(GUIDE)
  const session = useSession()
  return (
    <p className={styles.files}>
      {t('realFiles')}{' '}
      <button type="button" className={controls.link} onClick={() => session.show({ lens: 'inspect' })}>
        {t('inspectThem')}
      </button>
    </p>
  )
}
