import { useState, type CSSProperties } from 'react'

import { useT } from '../i18n/use-t.ts'
import { useApp, useStory } from '../session/session-context.tsx'
import { spreads } from '../session/store/lenses.ts'
import { LOW, useMedia } from '../ui/kit/use-media.ts'
import { useSubject, useSubjectTab } from '../ui/kit/story-subject.ts'
import { Subject } from '../ui/panels/LateSubject.tsx'
import { Deck } from '../ui/timeline/Deck.tsx'
import { Tape } from './tape.ts'
import { TimeLine } from '../ui/timeline/TimeLine.tsx'
import { Header } from './Header.tsx'
import { LensBody } from './LensBody.tsx'
import { OpeningHeader } from './OpeningHeader.tsx'
import { Separator } from './Separator.tsx'
import styles from './Shell.module.css'
import { kindOfStory, Words } from './Words.tsx'
import { StageBody } from './StageBody.tsx'
import { useIsCalm } from './story-signs.ts'
import { useOwn } from './use-own.ts'
import { usePartSize, type Bounds } from './use-part-size.ts'
import { useViewport } from './use-viewport.ts'

/** A wide screen: the lens beside the stage, time under both, as the tape or as one line; then the words have the whole width. */
export function DeskGrid({ onHelp }: { readonly onHelp: () => void }) {
  const t = useT()
  const low = useMedia(LOW)
  const { width } = useViewport()
  const tape = useApp(({ view }) => view.tape)
  const told = useStory(kindOfStory)
  const isLed = useApp(({ view }) => view.opening?.over === null)
  const [wasLed, setLed] = useState(isLed)
  if (isLed && !wasLed) setLed(true)
  const isCalm = useIsCalm()
  const subject = useSubject()
  const [, isSubject] = useSubjectTab()
  const hasSide = !isLed && subject?.what !== 'nothing' && (!isCalm || subject !== null)
  const own = useOwn()
  const wide =
    useApp(({ view }) => spreads(view.lens) || (view.lens === 'guide' && own === 'grades')) && !isSubject
  const usual = usePartSize('lens', lensBounds(width, false))
  const lens = usePartSize(wide ? 'lens-wide' : 'lens', lensBounds(width, wide))
  return (
    <div
      className={`${styles.desk} ${low ? styles.low : ''}`}
      data-tape={tape ? 'open' : 'folded'}
      data-told={told}
      data-calm={isCalm || undefined}
      data-alone={(!isLed && !hasSide) || undefined}
      data-opening={isLed ? 'led' : undefined}
      data-arrives={(wasLed && !isLed) || undefined}
      style={{ '--lens': `${lens.value}px`, '--tabs': `${usual.value}px` } as CSSProperties}
    >
      {isLed ? <OpeningHeader /> : <Header onHelp={onHelp} />}
      <main className={styles.stage} aria-label={t('shell.stage')}>
        <StageBody />
      </main>
      <section className={styles.narration} aria-label={t('shell.narration')}>
        <Words />
      </section>
      {hasSide && (
        <aside className={styles.side} aria-label={t('shell.lens')}>
          <Separator label={t('shell.split')} orientation="vertical" {...lens} />
          {isCalm && subject !== null ? (
            <Subject shown={subject} />
          ) : (
            <LensBody coverable={low} events={told !== 'story' && own === null} />
          )}
        </aside>
      )}
      {!isLed && !isCalm && (
        <footer className={styles.time} aria-label={t('shell.tape')}>
          {tape ? (
            <>
              <div className={styles.deck}>
                <Deck />
              </div>
              <div className={styles.tape}>
                <Tape />
              </div>
            </>
          ) : (
            <TimeLine />
          )}
        </footer>
      )}
    </div>
  )
}

/** The stage keeps 560 px on wide screens and less below; the lens asks for 520. */
function lensBounds(width: number, wide: boolean): Bounds {
  const stage = width >= 1440 ? 560 : width >= 1366 ? 520 : 400
  const max = Math.max(320, Math.min(864, width - stage))
  const min = Math.min(width >= 1180 ? 520 : 400, max)
  const usual = width >= 1440 ? 600 : width >= 1366 ? 620 : width >= 1180 ? 536 : 440
  return { min, max, usual: wide && width >= 1180 ? max : usual }
}
