import { useEffect, useRef, useState, type ReactNode } from 'react'

import { captionValueParts } from '../../i18n/prose-parts.ts'
import { getLanguagePack } from '../../i18n/translator.ts'
import type { RichTextPart } from '../../i18n/text-part.ts'
import { useT } from '../../i18n/use-t.ts'
import { type StageLayer, STAGE_LAYERS } from '../../../model/protocol/view/layers.ts'
import { useApp, useSession } from '../../session/session-context.tsx'
import controls from '../kit/controls.module.css'
import { RichText } from '../kit/RichText.tsx'
import { selectSeenTourSteps, selectTourStep } from './tour-context.ts'
import styles from './TourStrip.module.css'
import { selectTourKeyToWrite, TourPlayer } from './tour-player.ts'
import { COUNTED_STEPS, type TourStep } from './tour-steps.ts'
import type { TourCaptionKey } from './tour-texts.ts'
import { TourExitLinks } from './TourExitLinks.tsx'

/**
 * Caption strip of the first-visit tour: what is happening now and one suggested action. `children` are shown after the
 * tour.
 */
export function TourStrip({ children }: { readonly children: ReactNode }) {
  const t = useT('tour')
  const session = useSession()
  const over = useApp(({ view }) => view.tour?.endedAtAction !== null)
  const [player] = useState(() => new TourPlayer(session))
  const hasMovedOn = useApp(({ view, run }) => over && run.userActions.length !== view.tour?.endedAtAction)
  const step = useApp((state) => (hasMovedOn ? null : selectTourStep(state)))
  const [isBusy, setBusy] = useState(false)
  useTourLayers(over ? null : step)
  useTourView(over ? null : step)
  useTourInteraction(player)
  useEffect(() => (over ? undefined : player.start()), [player, over])
  if (hasMovedOn) return children
  if (step === null) return <section className={styles.strip} aria-label={t('name')} />
  if (over && step.id !== 'whole') return children
  return (
    <section
      className={styles.strip}
      aria-label={t('name')}
      data-tour={step.captionKey}
      data-over={over || undefined}
      aria-busy={isBusy || undefined}
    >
      {!over && <TourProgress step={step} />}
      <div className={styles.content}>
        <TourCaption step={step} />
        {step.id === 'write' && <p className={styles.note}>{t('note')}</p>}
        {over && (
          <p className={styles.nextLinks}>
            {t('orElse')} <TourExitLinks className={controls.link} />
          </p>
        )}
      </div>
      {step.id !== 'whole' && <TourAction step={step} player={player} onBusy={setBusy} />}
    </section>
  )
}

/** Shows one dot per step, filled up to the furthest step reached. A detour never moves it back. */
function TourProgress({ step }: { readonly step: TourStep }) {
  const t = useT('tour')
  const current = useApp((state) =>
    Math.max(...[step.id, ...selectSeenTourSteps(state)].map((id) => COUNTED_STEPS.indexOf(id) + 1)),
  )
  const [reached, setReached] = useState(1)
  if (current > reached) setReached(current)
  return (
    <div
      className={styles.progress}
      role="progressbar"
      aria-label={t('name')}
      aria-valuemin={0}
      aria-valuemax={COUNTED_STEPS.length}
      aria-valuenow={reached}
      aria-valuetext={t('progress', { step: reached, of: COUNTED_STEPS.length })}
    >
      {COUNTED_STEPS.map((id, i) => (
        <span key={id} data-reached={i < reached || undefined} />
      ))}
    </div>
  )
}

/** Renders a tour caption with its bold lead on the first line and the rest below. */
function TourCaption({ step: { captionKey, facts } }: { readonly step: TourStep }) {
  const { lang } = useT()
  const parts = getLanguagePack(lang).tourCaptions[captionKey]((name, options) =>
    captionValueParts(name, facts, lang, options?.capitalize),
  )
  const end = parts.findIndex(({ strong }) => !strong)
  const rest = parts
    .slice(end)
    .map((part, i): RichTextPart => (i === 0 ? { ...part, text: part.text.trimStart() } : part))
  return (
    <p className={styles.caption} aria-live="polite" data-narration="">
      <span key={captionKey}>
        <RichText parts={parts.slice(0, end)} />
        <br />
        <RichText parts={rest} />
      </span>
    </p>
  )
}

/** Adds the layers that a tour step introduces to the stage, and labels the newest. */
function useTourLayers(step: TourStep | null): void {
  const session = useSession()
  const introduced = step?.introduces.join(' ') ?? null
  useEffect(() => {
    if (introduced === null) return
    const fresh = introduced === '' ? [] : (introduced.split(' ') as readonly StageLayer[])
    const { layers: known } = session.store.getState().view.detail
    const layers = STAGE_LAYERS.filter((layer) => known.includes(layer) || fresh.includes(layer))
    session.setView({ detail: { layers, named: fresh[0] ?? null } })
  }, [session, introduced])
}

/** Opens the member that a step is about. A narrow stage shows the log until the write has its revision. */
function useTourView(step: TourStep | null): void {
  const session = useSession()
  const inside = step?.inside
  const half = step?.id === 'revision' ? 'store' : null
  useEffect(() => {
    if (inside !== undefined) session.setView({ inside, focus: null, half })
  }, [session, inside, half])
}

/**
 * Stops the tour from acting automatically once the user clicks a member or presses Tab. Pointer movement only restarts
 * the reading time.
 */
function useTourInteraction(player: TourPlayer): void {
  useEffect(() => {
    const move = (): void => player.restartReadingTime()
    const press = ({ target }: Event): void => {
      if (target instanceof Element && target.closest('[data-member]') !== null) player.stopAutoActions()
    }
    const key = ({ key }: KeyboardEvent): void => (key === 'Tab' ? player.stopAutoActions() : undefined)
    addEventListener('keydown', key)
    addEventListener('pointermove', move, { passive: true })
    addEventListener('click', press)
    return () => {
      removeEventListener('pointermove', move)
      removeEventListener('keydown', key)
      removeEventListener('click', press)
    }
  }, [player])
}

const PROMPT_KEYS = {
  write: 'writeOn',
  storedSoon: 'ifItFails',
  stored: 'ifItFails',
  wrote: 'ifMoreFail',
  votes: 'enough',
  inside: 'oneMore',
} as const satisfies Partial<Record<TourCaptionKey, string>>

const BUTTON_KEYS = {
  storedSoon: 'crashIt',
  stored: 'crashIt',
  one: 'crashAnother',
  oneSoon: 'crashAnother',
  wrote: 'crashMore',
  silent: 'startOne',
} as const satisfies Partial<Record<TourCaptionKey, string>>

function lookUp<T extends Partial<Record<TourCaptionKey, unknown>>>(
  table: T,
  captionKey: TourCaptionKey,
): T[keyof T] | undefined {
  return (table as Partial<Record<TourCaptionKey, T[keyof T]>>)[captionKey]
}

interface TourActionProps {
  readonly step: TourStep
  readonly player: TourPlayer
  /** Reports whether the tour is still seeking to the next step. */
  readonly onBusy: (isBusy: boolean) => void
}

/**
 * The tour's prompt, key input and action button. The same button is used for every step so that it keeps the focus.
 */
function TourAction({ step, player, onBusy }: TourActionProps) {
  const t = useT('tour')
  const leader = useApp(({ moment }) => moment?.world.cluster.leader ?? null)
  const offered = useApp(selectTourKeyToWrite)
  const [typed, setTyped] = useState<string | null>(null)
  const button = useRef<HTMLButtonElement>(null)
  useEffect(() => {
    const press = ({ key, target }: KeyboardEvent): void => {
      if (key === 'Enter' && target === document.body) button.current?.click()
    }
    addEventListener('keydown', press)
    return () => removeEventListener('keydown', press)
  }, [])
  const { id, captionKey, action } = step
  const name = leader ?? ''
  const question = lookUp(PROMPT_KEYS, captionKey)
  const prompt = id === 'log' ? t('doesItWrite', { name }) : question && t(question)
  const writes = action.kind === 'write'
  const word = typed ?? offered
  const press = async (): Promise<void> => {
    // Move the focus to close a phone's keyboard, which would hide the write in flight.
    if (document.activeElement instanceof HTMLInputElement) button.current?.focus()
    onBusy(true)
    await player.press(step, word.trim()).finally(() => onBusy(false))
    if (writes) setTyped(null)
  }
  return (
    <form
      className={styles.prompt}
      onSubmit={(event) => {
        event.preventDefault()
        void press()
      }}
    >
      {prompt !== undefined && <span>{prompt}</span>}
      {writes && (
        <input
          value={word}
          maxLength={14}
          spellCheck="false"
          autoComplete="off"
          autoCapitalize="none"
          enterKeyHint="send"
          aria-label={t('field')}
          onFocus={() => player.markTyping()}
          onChange={(event) => {
            player.markTyping()
            setTyped(event.target.value)
          }}
        />
      )}
      <button
        ref={button}
        type="submit"
        className={`${controls.button} ${controls.solid}`}
        disabled={writes && word.trim() === ''}
      >
        {t(writes ? 'write' : (lookUp(BUTTON_KEYS, captionKey) ?? 'continue'))}
      </button>
    </form>
  )
}
