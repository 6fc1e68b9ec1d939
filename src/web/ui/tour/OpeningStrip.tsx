import { useEffect, useMemo, useRef, useState, type ReactNode } from 'react'

import { guideSentence } from '../../i18n/guide-sentence.ts'
import type { Part } from '../../i18n/part.ts'
import { useT } from '../../i18n/use-t.ts'
import type { Sign } from '../../../model/protocol/view/signs.ts'
import { SIGNS } from '../../../model/protocol/view/signs.ts'
import { useApp, useSession } from '../../session/session-context.tsx'
import controls from '../kit/controls.module.css'
import { Parts } from '../kit/Parts.tsx'
import { nowOf } from './now.ts'
import styles from './OpeningStrip.module.css'
import { offeredWord, OpeningPlayer, toldIn } from './player.ts'
import { tell, type Telling } from './telling.ts'
import { OPENING, SAID, type OpeningSentence } from './texts.ts'
import { WaysOn } from './WaysOn.tsx'

/** The first minute: what is true now, and one thing to do, always in the same place. `children`: what stands there after it. */
export function OpeningStrip({ children }: { readonly children: ReactNode }) {
  const t = useT(OPENING)
  const session = useSession()
  const over = useApp(({ view }) => view.opening?.over !== null)
  const [player] = useState(() => new OpeningPlayer(session))
  // A telling is small, and made anew at every moment.
  const json = useApp((state) => {
    const now = nowOf(state)
    return now === null ? null : JSON.stringify(tell(now, toldIn(state)))
  })
  const telling = useMemo(() => (json === null ? null : (JSON.parse(json) as Telling)), [json])
  const [isBusy, setBusy] = useState(false)
  useSigns(over ? null : telling)
  useHands(player)
  useEffect(() => (over ? undefined : player.start()), [player, over])
  const isLeft = useApp(({ view, run }) => over && run.acts.length !== view.opening?.over)
  if (telling === null) return <section className={styles.strip} aria-label={t('name')} />
  if (isLeft || (over && telling.id !== 'whole')) return children
  return (
    <section
      className={styles.strip}
      aria-label={t('name')}
      data-opening={telling.sentence}
      data-over={over || undefined}
      aria-busy={isBusy || undefined}
    >
      <div className={styles.words}>
        <Said telling={telling} />
        {telling.id === 'write' && <p className={styles.note}>{t('note')}</p>}
        {over && (
          <p className={styles.waysOn}>
            {t('orElse')} <WaysOn className={controls.link} />
          </p>
        )}
      </div>
      <Ask telling={telling} player={player} onBusy={setBusy} />
    </section>
  )
}

/** The head on its first line, the rest under it. */
function Said({ telling: { sentence, facts } }: { readonly telling: Telling }) {
  const t = useT(SAID)
  const parts = guideSentence(t(sentence), facts, t.lang)
  const end = parts.findIndex(({ strong }) => !strong)
  const rest = parts
    .slice(end)
    .map((part, i): Part => (i === 0 ? { ...part, text: part.text.trimStart() } : part))
  return (
    <p className={styles.sentence} aria-live="polite">
      <span key={sentence}>
        <Parts parts={parts.slice(0, end)} />
        <br />
        <Parts parts={rest} />
      </span>
    </p>
  )
}

/** Shows what was introduced, and names what is new. */
function useSigns(telling: Telling | null): void {
  const session = useSession()
  const brings = telling?.brings.join(' ') ?? null
  useEffect(() => {
    if (brings === null) return
    const fresh = brings === '' ? [] : (brings.split(' ') as readonly Sign[])
    const { signs: known } = session.store.getState().view.shown
    const signs = SIGNS.filter((sign) => known.includes(sign) || fresh.includes(sign))
    session.show({ shown: { signs, named: fresh[0] ?? null } })
  }, [session, brings])
}

/** Whoever touches a server has plans, and whoever goes round with Tab needs time; whoever only moves is still reading. */
function useHands(player: OpeningPlayer): void {
  useEffect(() => {
    const move = (): void => player.stay()
    const press = ({ target }: Event): void => {
      if (target instanceof Element && target.closest('[data-member]') !== null) player.leave()
    }
    const key = ({ key }: KeyboardEvent): void => (key === 'Tab' ? player.leave() : undefined)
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

const ASKS = {
  write: 'writeOn',
  storedSoon: 'ifItFails',
  stored: 'ifItFails',
  wrote: 'ifMoreFail',
  votes: 'enough',
  term: 'theRest',
  whole: 'example',
} as const satisfies Partial<Record<OpeningSentence, string>>

const BUTTONS = {
  storedSoon: 'crashIt',
  stored: 'crashIt',
  one: 'crashAnother',
  oneSoon: 'crashAnother',
  wrote: 'crashMore',
  silent: 'startOne',
} as const satisfies Partial<Record<OpeningSentence, string>>

function textOf<T extends Partial<Record<OpeningSentence, unknown>>>(
  table: T,
  sentence: OpeningSentence,
): T[keyof T] | undefined {
  return (table as Partial<Record<OpeningSentence, T[keyof T]>>)[sentence]
}

interface AskProps {
  readonly telling: Telling
  readonly player: OpeningPlayer
  /** Whether the next picture is still being looked for. */
  readonly onBusy: (isBusy: boolean) => void
}

/** One button from the first sentence to the last, so that it keeps the focus; before it a question, and a field where a word is wanted. */
function Ask({ telling, player, onBusy }: AskProps) {
  const t = useT(OPENING)
  const session = useSession()
  const leader = useApp(({ moment }) => moment?.world.cluster.leader ?? null)
  const offered = useApp(offeredWord)
  const [typed, setTyped] = useState<string | null>(null)
  const button = useRef<HTMLButtonElement>(null)
  useEffect(() => {
    const press = ({ key, target }: KeyboardEvent): void => {
      if (key === 'Enter' && target === document.body) button.current?.click()
    }
    addEventListener('keydown', press)
    return () => removeEventListener('keydown', press)
  }, [])
  const { id, sentence, next } = telling
  if (id === 'whole' && leader === null) return null
  const name = leader ?? ''
  const question = textOf(ASKS, sentence)
  const ask = id === 'log' ? t('doesItWrite', { name }) : question && t(question)
  const writes = next.does === 'write'
  const word = typed ?? offered
  const press = async (): Promise<void> => {
    // The keyboard of a phone goes, too: it would hide the word's flight.
    if (document.activeElement instanceof HTMLInputElement) button.current?.focus()
    if (id === 'whole') {
      session.play()
      return session.act({ kind: 'crash', member: name })
    }
    onBusy(true)
    await player.press(telling, word.trim()).finally(() => onBusy(false))
    if (writes) setTyped(null)
  }
  return (
    <form
      className={styles.ask}
      onSubmit={(event) => {
        event.preventDefault()
        void press()
      }}
    >
      {ask !== undefined && <span>{ask}</span>}
      {writes && (
        <input
          value={word}
          maxLength={14}
          spellCheck="false"
          autoComplete="off"
          autoCapitalize="none"
          enterKeyHint="send"
          aria-label={t('field')}
          onFocus={() => player.type()}
          onChange={(event) => {
            player.type()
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
        {id === 'whole'
          ? t('crashToo', { name })
          : t(writes ? 'write' : (textOf(BUTTONS, sentence) ?? 'goOn'))}
      </button>
    </form>
  )
}
