import { ArrowLeft, ArrowRight } from 'lucide-react'
import { useEffect, useRef, type ReactNode } from 'react'

import { titleOf } from '../../i18n/story-texts.ts'
import { useT } from '../../i18n/use-t.ts'
import { useApp, useSession } from '../../session/session-context.tsx'
import { asks, type StoryState } from '../../session/machines/story-machine.ts'
import { nextOf } from '../../session/machines/story-state.ts'
import type { Guide } from '../../../model/story/guide.ts'
import { ENOUGH } from '../../../model/story/questions/names.ts'
import { isShelf, type StorySource } from '../../../model/story/source.ts'
import controls from '../kit/controls.module.css'
import { GUIDE } from '../kit/guide-texts.ts'
import { following, goBack, goOn, storyBefore } from './go-on.ts'
import styles from './StoryStrip.module.css'

/** Back and Next. Next keeps its place from the first step of a story to the first step of the one after it. */
export function Ways({
  now,
  source,
  guide,
  children,
}: {
  readonly now: StoryState
  readonly source: StorySource
  /** null where there is this story, and no other. */
  readonly guide: Guide | null
  /** What stands under them in the place of the small print. */
  readonly children: ReactNode
}) {
  const t = useT(GUIDE)
  const session = useSession()
  const next = useRef<HTMLButtonElement>(null)
  const { story, step, answer, streak, drawn } = now.context
  const isDrawn = drawn !== null
  const ready = now.context.said !== null || now.matches('failed')
  const isFramed = useApp(({ view }) => view.embed !== null)
  const after = isDrawn ? null : following(source, guide)
  const before = storyBefore(now.context, guide)
  const isLast =
    story !== null && story.beforeTask !== true && nextOf(now.context) === null && !now.matches('away')
  // Whoever walks through by keyboard finds it under the finger from the first step on.
  useEffect(() => {
    if (!isFramed && ready) next.current?.focus({ preventScroll: true })
  }, [source, isFramed, ready])
  const label =
    now.matches('failed') || (isFramed && isLast)
      ? t('again')
      : now.matches('coming')
        ? t('showEnd')
        : now.matches('away')
          ? t(source.kind === 'lesson' ? 'returnLesson' : 'returnScene')
          : !isLast
            ? t('next')
            : isDrawn
              ? t(streak < ENOUGH ? 'another' : 'returnLesson')
              : t(wayTo(after))
  return (
    <div className={styles.ways}>
      <button
        type="button"
        className={`${controls.button} ${styles.back}`}
        aria-label={t('back')}
        title={t('back')}
        aria-keyshortcuts="ArrowLeft"
        disabled={story === null || (step === 0 && answer === null && !isDrawn && before === null)}
        onClick={() => goBack(session, now, guide)}
      >
        <ArrowLeft size={24} aria-hidden="true" />
      </button>
      <button
        ref={next}
        type="button"
        className={`${controls.button} ${ready ? controls.solid : ''} ${styles.next}`}
        aria-keyshortcuts="ArrowRight"
        disabled={!ready}
        onClick={() =>
          isFramed && isLast ? session.story.send({ type: 'GO', step: 0 }) : goOn(session, now, guide)
        }
      >
        {label}
        {label === t('next') && <ArrowRight size={22} strokeWidth={2.2} aria-hidden="true" />}
      </button>
      {!isFramed && (asks(now) || (isLast && after !== null)) && (
        <small className={styles.under}>
          {asks(now) ? children || t('showsIt') : after !== null && titleOf(after, guide)}
        </small>
      )}
    </div>
  )
}

function wayTo(after: StorySource | null): 'toGuide' | 'toShelf' | 'nextLesson' | 'nextScene' {
  if (after === null) return 'toGuide'
  return isShelf(after) ? 'toShelf' : after.kind === 'lesson' ? 'nextLesson' : 'nextScene'
}
