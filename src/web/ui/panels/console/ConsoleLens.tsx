import { useEffect, useMemo, useRef, useState, type PointerEvent, type ReactNode } from 'react'

import { playbackOf } from '../../../session/machines/modes.ts'
import { useApp, useMode } from '../../../session/session-context.tsx'
import { useT } from '../../../i18n/use-t.ts'
import type { ConsoleView } from '../../../../model/protocol/view/console.ts'
import { wantConsole } from '../../kit/console-focus.ts'
import controls from '../../kit/controls.module.css'
import { useLensAnswer } from '../use-lens-answer.ts'
import styles from './ConsoleLens.module.css'
import { PrintedBlock } from './PrintedBlock.tsx'
import { Prompt } from './Prompt.tsx'
import { consoleTexts } from './console-texts.ts'
import { useTyping } from './use-typing.ts'

const NOTHING: ConsoleView = { lines: [], next: 'command', front: null, endpoints: [] }
const QUESTION = { about: 'console' } as const
/** Lines up to which the reader has cleared the screen, for the visit. */
let clearedTo = 0

/** What still runs, and what waits behind it, stays on the screen. */
function endOfEnded(lines: ConsoleView['lines']): number {
  return lines.find(({ endedAt }) => endedAt === null)?.number ?? (lines.at(-1)?.number ?? -1) + 1
}

/** Region "Console": The reader's terminal at the moment shown. `note`: what else is said of it before anything is typed. */
export function ConsoleLens({ note = null }: { readonly note?: ReactNode }) {
  const t = useT()
  const looked = useLensAnswer(QUESTION)
  const look = useStable(looked === null || typeof looked === 'string' ? null : looked.view.console)
  const locked = useApp(({ view: { embed } }) => embed?.lock === 'act' || embed?.lock === 'all')
  const type = useTyping(looked)
  const [cleared, setCleared] = useState(clearedTo)
  const [chosen, setChosen] = useState<number | null>(null)
  const shown = look ?? NOTHING
  // On call a colleague's terminal is not the reader's.
  const covered = useApp(({ view }) => view.drill?.covered === true)
  const own = covered ? shown.lines.filter(({ apart }) => !apart) : shown.lines
  const lines = own.filter(({ number }) => number >= cleared)
  const hidden = own.length - lines.length
  const last = lines.at(-1)
  const body = useAtEnd(`${last?.number ?? ''} ${last?.pieces.length ?? 0} ${last?.exit ?? ''}`)
  const clear = (to: number): void => setCleared((clearedTo = to))
  return (
    <section className={styles.lens} aria-label={t('lens.console')} onPointerUp={writeOn}>
      <div className={styles.body} ref={body}>
        {hidden > 0 && <Hidden n={hidden} show={() => clear(0)} />}
        {look !== null && lines.length === 0 && <Empty type={type} locked={locked} note={note} />}
        {lines.length > 0 && (
          <Lines lines={lines} chosen={chosen} choose={setChosen} type={locked ? null : type} />
        )}
        {typeof looked === 'string' && <p role="alert">{looked}</p>}
      </div>
      {!locked && <Prompt look={shown} type={type} clear={() => clear(endOfEnded(shown.lines))} />}
    </section>
  )
}

/** As in any terminal: who clicks beside the prompt, and marks nothing, writes there. */
function writeOn({ pointerType, target }: PointerEvent): void {
  const marks = getSelection()?.isCollapsed === false
  const isControl = target instanceof Element && target.closest('button, a, input, summary') !== null
  if (pointerType === 'mouse' && !marks && !isControl) wantConsole()
}

function Lines({
  lines,
  chosen,
  choose,
  type,
}: {
  readonly lines: ConsoleView['lines']
  readonly chosen: number | null
  readonly choose: (number: number | null) => void
  readonly type: ((text: string) => void) | null
}) {
  const t = useT(consoleTexts)
  const scrubbing = useMode(playbackOf) === 'scrubbing'
  return (
    <div role="log" aria-label={t('transcript')} aria-live={scrubbing ? 'off' : 'polite'}>
      <ol className={styles.lines}>
        {lines.map((line) => (
          <PrintedBlock
            key={line.number}
            line={line}
            chosen={line.number === chosen}
            onChoose={() => choose(line.number === chosen ? null : line.number)}
            type={type}
          />
        ))}
      </ol>
    </div>
  )
}

function Hidden({ n, show }: { readonly n: number; readonly show: () => void }) {
  const t = useT(consoleTexts)
  return (
    <button type="button" className={controls.link} onClick={show}>
      {t('showAll', { n })}
    </button>
  )
}

const FIRST_LINES = ['endpoint status -w table', 'put color red', 'watch color &', 'get color -w json']
/** Nobody writes colours into a cluster that has just rung. */
const FIRST_QUESTIONS = ['endpoint health', 'endpoint status -w table', 'member list', 'alarm list']

function Empty({
  type,
  locked,
  note,
}: {
  readonly type: (text: string) => void
  readonly locked: boolean
  readonly note: ReactNode
}) {
  const t = useT(consoleTexts)
  // Much of what they name is out of reach on call.
  const covered = useApp(({ view }) => view.drill?.covered === true)
  if (locked) return <p className={styles.note}>{unbroken(t('empty'))}</p>
  return (
    <div className={styles.note}>
      <p>{unbroken(t('empty'))}</p>
      {!covered && (
        <p>
          <span className={styles.keyboard}>{t('emptyKeys')} </span>
          {t('emptyAlso')}
        </p>
      )}
      {note}
      <p className={styles.tries}>
        {t('tryThis')}{' '}
        {(covered ? FIRST_QUESTIONS : FIRST_LINES).map((line) => (
          <button key={line} type="button" className={styles.choice} onClick={() => type(line)}>
            {line}
          </button>
        ))}
      </p>
    </div>
  )
}

/** The same object as long as it says the same: what is drawn of it is not drawn again. */
function useStable(look: ConsoleView | null): ConsoleView | null {
  const text = JSON.stringify(look)
  return useMemo(() => JSON.parse(text) as ConsoleView | null, [text])
}

/** Stays at the end while the reader is there. */
function useAtEnd(content: string) {
  const body = useRef<HTMLDivElement>(null)
  const atEnd = useRef(true)
  useEffect(() => {
    const element = body.current
    if (element === null) return
    const told = (): void => {
      atEnd.current = element.scrollHeight - element.scrollTop - element.clientHeight < 24
    }
    element.addEventListener('scroll', told, { passive: true })
    return () => element.removeEventListener('scroll', told)
  }, [])
  useEffect(() => {
    if (atEnd.current && body.current !== null) body.current.scrollTop = body.current.scrollHeight
  }, [content])
  return body
}

/** No line ends within a flag, as it would behind each of its hyphens. */
function unbroken(text: string): ReactNode {
  return text.split(/(--[a-z-]+)/).map((part, i) => (i % 2 === 0 ? part : <code key={i}>{part}</code>))
}
