import { useEffect, useMemo, useState, type ReactNode } from 'react'

import { ok } from '../../base/result.ts'
import { BESIDE, halfWords, type HalfWords } from '../i18n/beside-words.ts'
import { useT } from '../i18n/use-t.ts'
import { SessionProvider, useApp, useSession, useStory } from '../session/session-context.tsx'
import type { Session } from '../session/session.ts'
import type { Beside } from '../../model/story/beside.ts'
import { useSecondRun } from '../ui/compare/use-second-run.ts'
import { BrokenSign } from '../ui/kit/BrokenSign.tsx'
import controls from '../ui/kit/controls.module.css'
import { useSize } from '../ui/kit/use-size.ts'
import { Stage } from '../ui/stage/Stage.tsx'
import styles from './TwoPictures.module.css'

/** With less width than this, in px, there is room for one picture at a time. */
const FOR_BOTH = 640

/** A story's run, and beside it the same one with one difference: one clock, and under each what came of it. */
export function TwoPictures({ beside }: { readonly beside: Beside }) {
  const t = useT(BESIDE)
  const own = useApp(({ run }) => run.recording?.config ?? null)
  const second = useToldBeside(beside)
  const { ref, size } = useSize<HTMLDivElement>()
  // The sentence that brings the second run speaks of it.
  const [chosen, choose] = useState(1)
  const isNarrow = size.width > 0 && size.width < FOR_BOTH
  const halves = own === null ? [] : halfWords(own, beside, t.lang)
  return (
    <div ref={ref} className={styles.pair} data-pair={isNarrow ? 'one' : 'both'}>
      {isNarrow && (
        <div className={`${controls.segments} ${styles.which}`} role="group" aria-label={t('which')}>
          {halves.map(({ name, note }, side) => (
            <button
              key={side}
              type="button"
              className={controls.segment}
              aria-pressed={side === chosen}
              onClick={() => choose(side)}
            >
              {name} <small>{note}</small>
            </button>
          ))}
        </div>
      )}
      {halves.map((words, side) => (
        <Half key={side} words={words} isHidden={isNarrow && side !== chosen}>
          {side === 0 ? (
            <Stage isHalf />
          ) : (
            second !== null && (
              <SessionProvider session={second}>
                <Stage isHalf />
              </SessionProvider>
            )
          )}
        </Half>
      ))}
    </div>
  )
}

function Half({
  words: { name, note, isBroken, rows },
  isHidden,
  children,
}: {
  readonly words: HalfWords
  /** It keeps up with the other one all the same. */
  readonly isHidden: boolean
  readonly children: ReactNode
}) {
  const t = useT(BESIDE)
  // What is written under the picture is true of the stop, not of the way to the next one.
  const isHere = useStory((now) => now.matches('here'))
  return (
    <section className={styles.half} aria-label={name} inert={isHidden}>
      <h2>
        {name} <small>{note}</small>
      </h2>
      <div className={styles.picture}>{children}</div>
      <div className={styles.outcome} data-past={!isHere || undefined}>
        {isBroken && (
          <span role="img" aria-label={t('broken')} title={t('broken')}>
            <BrokenSign size={24} />
          </span>
        )}
        <dl>
          {rows.map(({ about, is }, i) => (
            <div key={i}>
              <dt>{about}</dt>
              <dd>{is}</dd>
            </div>
          ))}
        </dl>
      </div>
    </section>
  )
}

/** The second run as a stage needs it: told by the same story, and drawn with the same signs. null until it has begun. */
function useToldBeside({ recording: { config } }: Beside): Session | null {
  const { story } = useSession()
  const { session } = useSecondRun((own) => ok({ ...own, config }))
  const [shown, present, motion] = useApp(({ view }) => [view.shown, view.present, view.motion])
  useEffect(() => session?.show({ shown, present, motion }), [session, shown, present, motion])
  return useMemo(() => (session === null ? null : { ...session, story }), [session, story])
}
