import type { CSSProperties } from 'react'

import { useT } from '../i18n/use-t.ts'
import { useApp, useStory } from '../session/session-context.tsx'
import type { LensId } from '../session/store/lenses.ts'
import { HAND, useMedia } from '../ui/kit/use-media.ts'
import { useWhy } from '../ui/kit/why-context.tsx'
import { useSubject } from '../ui/kit/story-subject.ts'
import { Subject } from '../ui/panels/LateSubject.tsx'
import { useHasStageFoot } from '../ui/stage/StageFoot.tsx'
import { useTimeUnseen } from '../ui/stage/use-time-unseen.ts'
import { Deck } from '../ui/timeline/Deck.tsx'
import { Tape } from './tape.ts'
import { Header } from './Header.tsx'
import { LensBody } from './LensBody.tsx'
import { OpeningHeader } from './OpeningHeader.tsx'
import { Separator } from './Separator.tsx'
import styles from './Shell.module.css'
import { StageBody } from './StageBody.tsx'
import { useIsCalm } from './story-signs.ts'
import { useAboveKeyboard } from './use-above-keyboard.ts'
import { useOwn } from './use-own.ts'
import { usePartSize, type Bounds } from './use-part-size.ts'
import { useViewport } from './use-viewport.ts'
import { kindOfStory, Words } from './Words.tsx'

/** A narrow screen: the lens is a sheet under the narration; on its side, beside the stage. */
export function PhoneGrid({ onHelp }: { readonly onHelp: () => void }) {
  const t = useT()
  const { height } = useViewport()
  const free = useAboveKeyboard()
  const why = useWhy()
  const told = useStory(kindOfStory)
  const sheet = usePartSize('sheet', sheetBounds(height))
  // An answer wants room to be read, a lens to show some rows under its controls; the reader's own size comes back with the lens.
  const hand = useMedia(HAND)
  const writes = useApp(({ view }) => view.selection?.kind === 'client') && hand
  const acts = useHasStageFoot() && hand
  const lens = useApp(({ view }) => view.lens)
  const isLed = useApp(({ view }) => view.opening?.over === null)
  const isCalm = useIsCalm()
  const subject = useSubject()
  useTimeUnseen(subject !== null || free !== null)
  const own = useOwn()
  const isOwn = own !== null && lens === 'guide'
  // A task that was sent is solved in the picture.
  const usual = own === 'received' && lens === 'log' ? 0 : (READ[lens] ?? 0.38)
  const reads = isOwn || why.target !== null || lens === 'console' ? 0.42 : usual
  const wish = reads > 0 ? height * reads : writes ? FORM_HEIGHT : acts ? ROW_HEIGHT : 0
  const shown = Math.max(sheet.value, Math.min(sheet.max, wish))
  return (
    <div
      className={styles.phone}
      // A calm exercise has the parts of a story: a picture, and words.
      data-told={isCalm ? 'story' : told}
      data-subject={subject !== null || undefined}
      data-opening={isLed ? 'led' : undefined}
      data-keyboard={free !== null || undefined}
      style={
        {
          '--sheet': `${shown}px`,
          ...(free !== null && { height: free.height, translate: `0 ${free.top}px` }),
        } as CSSProperties
      }
    >
      {isLed ? <OpeningHeader /> : <Header onHelp={onHelp} />}
      <main className={styles.stage} aria-label={t('shell.stage')}>
        {subject === null || subject.what === 'nothing' ? (
          <StageBody />
        ) : (
          <Subject shown={subject}>
            <StageBody />
          </Subject>
        )}
      </main>
      <section className={styles.narration} aria-label={t('shell.narration')}>
        <Words armed={!hand} />
      </section>
      {!isLed && !isCalm && told !== 'story' && (
        <aside className={styles.side} aria-label={t('shell.lens')}>
          <div className={styles.grab}>
            <Separator label={t('shell.sheet')} orientation="horizontal" {...sheet} />
          </div>
          <LensBody coverable events={sheet.value >= 320 && !isOwn} form={writes} foot={hand} />
        </aside>
      )}
      {!isLed && !isCalm && (
        <footer className={styles.time} aria-label={t('shell.tape')}>
          <div className={styles.tape}>
            <Tape />
          </div>
          <div className={styles.deck}>
            <Deck />
          </div>
        </footer>
      )}
    </div>
  )
}

function sheetBounds(height: number): Bounds {
  return { min: 0, max: Math.max(120, height - 48 - 200 - 160), usual: Math.round(height * 0.26) }
}

/** What a lens wants to be read, of the screen's height. The picture stays large over a log, and over the questions. */
const READ: Partial<Record<LensId, number>> = { log: 0, guide: 0.3 }

/** A row of actions for fingers. */
const ROW_HEIGHT = 46

/** Two rows of fields and what became of three requests, for fingers. */
const FORM_HEIGHT = 196
