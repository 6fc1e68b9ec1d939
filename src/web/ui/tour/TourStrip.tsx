import { Pause, Play } from 'lucide-react'
import { useRef, useState } from 'react'

import { useT } from '../kit/use-t.ts'
import { selectPlaybackMode } from '../../session/modes/modes.ts'
import { isAtLastStep, selectTourPrompt } from '../../session/steps/step-machine.ts'
import { useApp, useSession, useStepSelector, useUiModeSelector } from '../../session/session-context.tsx'
import controls from '../kit/controls.module.css'
import { StepStrip } from '../steps/StepStrip.tsx'
import styles from './TourStrip.module.css'
import { KEYMAP } from '../../session/keymap.ts'
import { useShortcuts } from '../shared/use-shortcuts.ts'

const SUGGESTED_WORD = 'bread'
/** A longer word would not fit in a log entry on the stage. */
const MAX_WORD_LENGTH = 14

/** Shows the tour's caption and controls, and what it waits for the reader to do. */
export function TourStrip() {
  const t = useT()
  const session = useSession()
  const caption = useStepSelector(({ context }) => context.sequence?.steps[context.index]?.caption?.kind)
  const prompt = useStepSelector(selectTourPrompt)
  const isAtEnd = useStepSelector(({ context }) => isAtLastStep(context)) && prompt === null
  const isMotionReduced = useApp(({ view }) => view.motion === 'reduced')
  const isPlaying = useUiModeSelector(selectPlaybackMode) === 'playing'
  const [Icon, label] = isPlaying ? [Pause, t('timeline.pause')] : [Play, t('timeline.play')]
  if (caption === undefined) return null
  return (
    <div className={styles.tour} data-tour-step={caption}>
      <StepStrip
        label={t('tour.name')}
        className={styles.strip}
        prompt={prompt !== null && <TourPrompt prompt={prompt} />}
      >
        {!isMotionReduced && (
          <button
            type="button"
            className={`${controls.button} ${styles.pause}`}
            aria-label={label}
            title={label}
            onClick={() => session.toggle()}
          >
            <Icon size={15} fill="currentColor" aria-hidden />
          </button>
        )}
        <button
          type="button"
          className={
            isAtEnd
              ? `${controls.button} ${controls.solid} ${styles.skip}`
              : `${controls.quiet} ${styles.skip}`
          }
          aria-keyshortcuts="e"
          title={`${t('tour.skipHint')} ( E )`}
          onClick={() => void session.skipTour()}
        >
          {t(isAtEnd ? 'tour.finish' : 'tour.skip')}
        </button>
      </StepStrip>
    </div>
  )
}

/** The form with which the reader writes a word or crashes the leader. Enter submits it from anywhere outside a control. */
function TourPrompt({ prompt }: { readonly prompt: 'write' | 'crash' }) {
  const t = useT('tour')
  const session = useSession()
  const leader = useApp(({ moment }) => moment?.world.cluster.leader ?? '')
  const [word, setWord] = useState(SUGGESTED_WORD)
  const form = useRef<HTMLFormElement>(null)
  useShortcuts(KEYMAP, ({ target }) => ({
    answerTour: target === document.body && (() => form.current?.requestSubmit()),
  }))
  const writes = prompt === 'write'
  return (
    <form
      ref={form}
      className={styles.prompt}
      onSubmit={(event) => {
        event.preventDefault()
        void session.answerTour(writes ? word.trim() : undefined)
      }}
    >
      {writes && (
        <label>
          <span>{t('field')}</span>
          <input
            value={word}
            maxLength={MAX_WORD_LENGTH}
            spellCheck="false"
            autoComplete="off"
            autoCapitalize="none"
            enterKeyHint="send"
            onFocus={(event) => event.target.select()}
            onChange={(event) => setWord(event.target.value)}
          />
        </label>
      )}
      <button type="submit" className={`${controls.button} ${controls.solid}`} disabled={word.trim() === ''}>
        {writes ? t('write') : t('crash', { name: leader })}
      </button>
    </form>
  )
}
