import { RotateCcw } from 'lucide-react'

import { titleOf } from '../../i18n/story-texts.ts'
import { useT } from '../../i18n/use-t.ts'
import { isWhole } from '../../../model/protocol/view/signs.ts'
import { asks, type StoryState } from '../../session/machines/story-machine.ts'
import { anotherOf, nextOf, stopOf } from '../../session/machines/story-state.ts'
import { useApp, useSession } from '../../session/session-context.tsx'
import type { Guide } from '../../../model/story/guide.ts'
import { PLAYED_FOR_REAL } from '../../../model/story/played-for-real.ts'
import { pageName, sourceOf } from '../../../model/story/source.ts'
import controls from '../kit/controls.module.css'
import { GUIDE } from '../kit/guide-texts.ts'
import { SaidFigure } from './Figure.tsx'
import { askAnother } from './go-on.ts'
import { More } from './More.tsx'
import styles from './StoryStrip.module.css'

/** Beside the sentence: the count that it speaks of, and what else can be done at this stop. */
export function Beside({ now, guide }: { readonly now: StoryState; readonly guide: Guide | null }) {
  const t = useT(GUIDE)
  const session = useSession()
  const still = useApp(({ view }) => view.motion === 'reduced')
  const isFramed = useApp(({ view }) => view.embed !== null)
  // It has colours and words that a calm lesson has not brought.
  const hasFigure = useApp(({ view }) => isWhole(view.shown))
  const { context } = now
  const { source, story, answer, replied, drawn } = context
  if (source === null || story === null || !now.matches('here')) return null
  const isEnd = drawn === null && nextOf(context) === null
  const versions = isEnd ? PLAYED_FOR_REAL[pageName(source)] : undefined
  const exercise = isEnd ? story.next.map(sourceOf).find(({ kind }) => kind === 'exercise') : undefined
  const wasPlayed = (answer !== null || replied !== null) && stopOf(context).from !== null
  return (
    <div className={styles.beside}>
      {exercise === undefined && hasFigure && <SaidFigure context={context} />}
      {!isFramed && versions !== undefined && (
        <small className={styles.real}>{t('playedForReal', { versions })}</small>
      )}
      {!isFramed && !asks(now) && (
        <div className={styles.more}>
          {wasPlayed && !still && !isEnd && (
            <button
              type="button"
              className={controls.button}
              onClick={() => session.story.send({ type: 'REPLAY' })}
            >
              <RotateCcw size={15} aria-hidden="true" /> {t('replay')}
            </button>
          )}
          <More context={context} />
          {isEnd && anotherOf(context) !== null && (
            <button type="button" className={controls.button} onClick={() => askAnother(session.story)}>
              {t('another')}
            </button>
          )}
          {exercise !== undefined && (
            <button
              type="button"
              className={controls.button}
              title={titleOf(exercise, guide)}
              onClick={() => session.openStory(exercise)}
            >
              {t('exercise')}
            </button>
          )}
        </div>
      )}
    </div>
  )
}
