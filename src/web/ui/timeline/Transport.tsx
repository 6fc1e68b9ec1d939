import { Pause, Play, SkipBack, SkipForward, StepBack, StepForward } from 'lucide-react'
import type { ReactNode } from 'react'

import { useT } from '../../i18n/use-t.ts'
import { playbackOf } from '../../session/machines/modes.ts'
import { useApp, useMode, useSession, useStory } from '../../session/session-context.tsx'
import { asks } from '../../session/machines/story-machine.ts'
import { START, endOf } from '../../../model/position.ts'
import type { StepUnit } from '../../../model/events/telling.ts'
import styles from './Deck.module.css'

/** How a sign of the transport is drawn. */
export const SIGN = { size: 16, fill: 'currentColor', 'aria-hidden': true } as const

/** Step back, play or pause, step; `whole`: to the start and the end of what was seen too. */
export function Transport({
  unit = 'sentence',
  whole = false,
}: {
  readonly unit?: StepUnit
  readonly whole?: boolean
}) {
  const t = useT()
  const session = useSession()
  const plays = useMode(playbackOf) === 'playing'
  // Behind a question lies its answer.
  const asked = useStory(asks)
  const locked = useApp(({ view }) => view.embed?.lock === 'seek' || view.embed?.lock === 'all') || asked
  const toEnd = (): void => {
    void session.seek(endOf(Math.max(session.playhead(), session.store.getState().run.seenTo)))
  }
  return (
    <div className={styles.transport}>
      {whole && (
        <Key edge name={t('tape.toStart')} off={locked} press={() => void session.seek(START)}>
          <SkipBack {...SIGN} />
        </Key>
      )}
      <Key name={t('tape.stepBack')} off={locked} press={() => void session.step(-1, unit)}>
        <StepBack {...SIGN} />
      </Key>
      <Key name={t(plays ? 'tape.pause' : 'tape.play')} solid off={asked} press={() => session.toggle()}>
        {plays ? <Pause {...SIGN} /> : <Play {...SIGN} />}
      </Key>
      <Key name={t('tape.step')} off={locked} press={() => void session.step(1, unit)}>
        <StepForward {...SIGN} />
      </Key>
      {whole && (
        <Key edge name={t('tape.toEnd')} off={locked} press={toEnd}>
          <SkipForward {...SIGN} />
        </Key>
      )}
    </div>
  )
}

function Key({
  name,
  solid = false,
  off = false,
  edge = false,
  press,
  children,
}: {
  readonly name: string
  readonly edge?: boolean
  readonly solid?: boolean
  readonly off?: boolean
  readonly press: () => void
  readonly children: ReactNode
}) {
  return (
    <button
      type="button"
      className={[styles.key, solid ? styles.solid : '', edge ? styles.edge : ''].join(' ')}
      aria-label={name}
      title={name}
      data-plays={solid || undefined}
      disabled={off}
      onClick={press}
    >
      {children}
    </button>
  )
}
