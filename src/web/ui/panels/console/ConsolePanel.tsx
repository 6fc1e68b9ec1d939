import { useLayoutEffect, useMemo, useRef, useState, type PointerEvent, type ReactNode } from 'react'

import { selectPlaybackMode } from '../../../session/modes/modes.ts'
import { useApp, useUiModeSelector, useCapabilities } from '../../../session/session-context.tsx'
import { useLiveMode } from '../../kit/use-live-mode.ts'
import { useT } from '../../kit/use-t.ts'
import type { ConsoleLine, ConsoleView } from '../../../../model/panels/console.ts'
import { requestConsoleFocus } from '../../kit/focus.ts'
import controls from '../../kit/controls.module.css'
import { useRetainedState } from '../../shared/session-hooks.ts'
import { usePanelQuery } from '../use-panel-query.ts'
import styles from './ConsolePanel.module.css'
import { ConsoleCommandBlock } from './ConsoleCommandBlock.tsx'
import { ConsolePrompt } from './ConsolePrompt.tsx'
import { useSubmitConsoleInput } from './use-console-input.ts'

const EMPTY_CONSOLE: ConsoleView = { lines: [], next: 'command', foreground: null, endpoints: [] }
const CONSOLE_QUERY = { about: 'console' } as const

/** Identifies a line. Its number alone does not, because another run or branch uses the same numbers. */
function lineKey({ number, typedAt, text }: ConsoleLine): string {
  return `${number} ${typedAt.at} ${text}`
}

/** The "Console" panel: the user's terminal at the playhead. */
export function ConsolePanel() {
  const t = useT()
  const response = usePanelQuery(CONSOLE_QUERY)
  const consoleView = useStableView(
    response === null || typeof response === 'string' ? null : response.view.console,
  )
  const locked = !useCapabilities().canAct
  const type = useSubmitConsoleInput(response)
  const [lastCleared, setLastCleared] = useRetainedState<string | null>('console.lastCleared', null)
  const [chosen, setChosen] = useState<number | null>(null)
  const shown = consoleView ?? EMPTY_CONSOLE
  const hidden = shown.lines.findIndex((line) => lineKey(line) === lastCleared) + 1
  // Once the line is gone, forget it, so that the same command does not vanish if it is entered again.
  if (consoleView !== null && hidden === 0 && lastCleared !== null) setLastCleared(null)
  const lines = shown.lines.slice(hidden)
  const last = lines.at(-1)
  const body = useStickToBottom(last === undefined ? null : lineKey(last))
  /** Hides the lines before the first unfinished one, so that running and queued commands stay visible. */
  const clear = (): void => {
    const unfinished = lines.findIndex(({ endedAt }) => endedAt === null)
    const line = unfinished < 0 ? last : lines[unfinished - 1]
    if (line !== undefined) setLastCleared(lineKey(line))
  }
  return (
    <section className={styles.panel} aria-label={t('panel.console')} onPointerUp={focusPromptOnClick}>
      <div className={styles.body} ref={body}>
        {hidden > 0 && <ShowClearedButton n={hidden} show={() => setLastCleared(null)} />}
        {consoleView !== null && lines.length === 0 && <EmptyConsole type={type} locked={locked} />}
        {lines.length > 0 && (
          <Transcript lines={lines} chosen={chosen} choose={setChosen} type={locked ? null : type} />
        )}
        {typeof response === 'string' && <p role="alert">{response}</p>}
      </div>
      {!locked && <ConsolePrompt consoleView={shown} type={type} clear={clear} />}
    </section>
  )
}

/** Focuses the prompt on a mouse click in the console, unless the click selected text or hit a control. */
function focusPromptOnClick({ pointerType, target }: PointerEvent): void {
  const hasSelection = getSelection()?.isCollapsed === false
  const isControl = target instanceof Element && target.closest('button, a, input, summary') !== null
  if (pointerType === 'mouse' && !hasSelection && !isControl) requestConsoleFocus()
}

function Transcript({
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
  const t = useT('consolePanel')
  const live = useLiveMode()
  const scrubbing = useUiModeSelector(selectPlaybackMode) === 'scrubbing'
  return (
    <div role="log" aria-label={t('transcript')} aria-live={scrubbing ? 'off' : live}>
      <ol className={styles.lines}>
        {lines.map((line) => (
          <ConsoleCommandBlock
            key={line.number}
            line={line}
            isSelected={line.number === chosen}
            onSelect={() => choose(line.number === chosen ? null : line.number)}
            type={type}
          />
        ))}
      </ol>
    </div>
  )
}

function ShowClearedButton({ n, show }: { readonly n: number; readonly show: () => void }) {
  const t = useT('consolePanel')
  return (
    <button type="button" className={controls.link} onClick={show}>
      {t('showAll', { n })}
    </button>
  )
}

const SUGGESTED_COMMANDS = ['endpoint status -w table', 'put tea hot', 'watch tea &', 'get tea -w json']

function EmptyConsole({ type, locked }: { readonly type: (text: string) => void; readonly locked: boolean }) {
  const t = useT('consolePanel')
  const [name = '', ...others] = useApp(({ moment }) => moment?.world.members.map((one) => one.name) ?? [])
  if (locked) return <p className={styles.note}>{keepFlagsUnbroken(t('empty'))}</p>
  return (
    <div className={styles.note}>
      <p>{keepFlagsUnbroken(t('empty'))}</p>

      <p>
        <span className={styles.keyboard}>{t('emptyKeys')} </span>
        {t('emptyAlso', { name, others: others.join(' ') })}
      </p>
      <p className={styles.suggestions}>
        {t('tryThis')}{' '}
        {SUGGESTED_COMMANDS.map((line) => (
          <button
            key={line}
            type="button"
            lang="en"
            className={styles.choice}
            translate="no"
            onClick={() => type(line)}
          >
            {line}
          </button>
        ))}
      </p>
    </div>
  )
}

/** Returns the same object for as long as its content is equal, so that memoized components do not re-render. */
function useStableView(consoleView: ConsoleView | null): ConsoleView | null {
  const text = JSON.stringify(consoleView)
  return useMemo(() => JSON.parse(text) as ConsoleView | null, [text])
}

/**
 * Keeps an element scrolled to its end as it or its transcript changes size. Scrolling up stops that, until the user scrolls
 * back or the latest `command` changes.
 */
function useStickToBottom(command: string | null) {
  const body = useRef<HTMLDivElement>(null)
  useLayoutEffect(() => {
    const element = body.current
    const transcript = element?.querySelector('[role=log]')
    if (element === null || transcript == null) return
    let [follows, top] = [true, 0]
    const follow = (): void => {
      if (follows) element.scrollTop = element.scrollHeight
      top = element.scrollTop
    }
    const handleScroll = (): void => {
      // Output may have grown since the scroll that this event reports.
      const isAtEnd = element.scrollHeight - element.scrollTop - element.clientHeight < 24
      follows = isAtEnd || (follows && element.scrollTop >= top)
    }
    follow()
    const observer = new ResizeObserver(follow)
    for (const box of [element, transcript]) observer.observe(box)
    element.addEventListener('scroll', handleScroll, { passive: true })
    return () => {
      observer.disconnect()
      element.removeEventListener('scroll', handleScroll)
    }
  }, [command])
  return body
}

/** Wraps command-line flags in `<code>`, so that the text does not break at their hyphens. */
function keepFlagsUnbroken(text: string): ReactNode {
  return text.split(/(--[a-z-]+)/).map((part, i) =>
    i % 2 === 0 ? (
      part
    ) : (
      <code translate="no" key={i}>
        {part}
      </code>
    ),
  )
}
