import { useLayoutEffect, useRef, useState, type ClipboardEvent, type KeyboardEvent } from 'react'

import { useT } from '../../kit/use-t.ts'
import { useSession } from '../../../session/session-context.tsx'
import {
  type ConsoleView,
  type Endpoint,
  type TabCompletions,
  CTRL_D,
  CTRL_C,
  CTRL_Z,
} from '../../../../model/panels/console.ts'
import { focusRegion, onConsoleFocusRequest } from '../../kit/focus.ts'
import controls from '../../kit/controls.module.css'
import { usePlaybackHold } from '../../shared/session-hooks.ts'
import styles from './ConsolePanel.module.css'
import { Form } from '../../kit/Form.tsx'
import { toLatinKey } from '../../../session/keymap.ts'
import { splitLabCommands } from '../../../../story/script/lab-commands.ts'
import { describeTypographicQuote } from '../../../../story/script/unsupported-syntax.ts'

/** The prompt shows this many of the lines that wait to be sent, so that a long paste leaves room for the output. */
const MAX_HELD_LINES = 8

/**
 * The console's input line, with buttons for terminal keys. Playback is held while the user types a command.
 */
export function ConsolePrompt({
  consoleView,
  type,
  clear,
}: {
  readonly consoleView: ConsoleView
  readonly type: (text: string) => void
  readonly clear: () => void
}) {
  const t = useT('consolePanel')
  const session = useSession()
  const field = useRef<HTMLInputElement>(null)
  const [draft, setDraft] = useState('')
  /** The lines before the draft, which run together with it: an unfinished command, or the start of a paste. */
  const [held, setHeld] = useState<readonly string[]>([])
  const [historyOffset, setHistoryOffset] = useState(0)
  /** The line that was being typed when the user went back in the history. */
  const unsent = useRef('')
  const [choices, setChoices] = useState<readonly string[] | null>(null)
  const [typing, setTyping] = useState(false)
  const [endpointsToggle, setEndpointsToggle] = useState<boolean | null>(null)
  const { next, endpoints } = consoleView
  const showsEndpoints = endpoints.length > 0 && (endpointsToggle ?? mentionsEndpoints(consoleView, draft))
  const open = consoleView.lines.some(({ startedAt, endedAt }) => startedAt !== null && endedAt === null)
  usePlaybackHold(typing && (draft !== '' || held.length > 0) && next === 'command')
  useLayoutEffect(() => onConsoleFocusRequest(() => field.current?.focus()), [])

  const write = (text: string): void => {
    setDraft(text)
    setChoices(null)
  }
  /** Replaces all that is not sent yet. The field shows the last line. */
  const writeLines = (text: string): void => {
    const lines = text.split('\n')
    setHeld(lines.slice(0, -1))
    write(lines.at(-1) ?? '')
  }
  const afterHeld = (text: string): string => [...held, text].join('\n')
  const run = (line: string): void => {
    const text = afterHeld(line)
    writeLines('')
    setHistoryOffset(0)
    if (next === 'input') return type(text)
    const commands = splitLabCommands(text)
    const last = commands.at(-1)
    // A curly quote was meant to close the straight one, and the error says so.
    if (last?.isOpen === true && describeTypographicQuote(last.text) === null) return writeLines(`${text}\n`)
    // Handle `clear` here, because the screen belongs to the page and not to the simulated shell.
    const kept = commands.map((command) => command.text).filter((command) => command.trim() !== 'clear')
    if (kept.length < commands.length) clear()
    for (const command of kept) addToCommandHistory(command)
    const typed = kept.join('\n')
    if (typed.trim() !== '') type(typed)
  }
  const browseHistory = (step: number): void => {
    const at = Math.max(0, historyOffset + step)
    if (historyOffset === 0) unsent.current = afterHeld(draft)
    const line = at === 0 ? unsent.current : getCommandHistoryEntry(at)
    if (line === null) return
    setHistoryOffset(at)
    writeLines(line)
  }
  const complete = async (): Promise<void> => {
    const caret = field.current?.selectionStart ?? draft.length
    const response = await session.queryPanel({ about: 'completion', text: draft, caret })
    // The user may have typed on while the worker responded.
    if (!response.ok || field.current?.value !== draft) return
    const { line, at, choices: left } = applyTabCompletion(draft, caret, response.value.view.completion)
    setDraft(line)
    setChoices(left)
    requestAnimationFrame(() => field.current?.setSelectionRange(at, at))
  }
  const choose = (word: string): void => {
    const caret = field.current?.selectionStart ?? draft.length
    const begun = choices === null ? 0 : overlap(draft.slice(0, caret), word)
    write(`${draft.slice(0, caret - begun)}${word}${word.endsWith('=') ? '' : ' '}${draft.slice(caret)}`)
    field.current?.focus()
  }
  const writeEndpoint = (address: string): void => {
    const { line, at } = insertEndpointAtCaret(draft, field.current?.selectionStart ?? draft.length, address)
    write(line)
    field.current?.focus()
    requestAnimationFrame(() => field.current?.setSelectionRange(at, at))
  }
  const handleKeyDown = (event: KeyboardEvent<HTMLInputElement>): void => {
    const handler = keyHandler(event)
    if (handler === null) return
    event.preventDefault()
    event.stopPropagation()
    handler()
  }
  const keyHandler = (event: KeyboardEvent<HTMLInputElement>): (() => void) | null => {
    if (event.altKey || event.metaKey) return null
    if (event.ctrlKey) return controlKey(toLatinKey(event).toLowerCase())
    switch (event.key) {
      case 'Enter':
        return () => run(draft)
      case 'ArrowUp':
        return () => browseHistory(1)
      case 'ArrowDown':
        return () => browseHistory(-1)
      case 'Tab':
        // With nothing to complete, Tab moves the focus as usual.
        return event.shiftKey || draft.trim() === '' ? null : () => void complete()
      case 'Escape':
        return () => (choices === null ? leavePrompt(field.current) : setChoices(null))
      default:
        return null
    }
  }
  /** Discards what is not sent yet. Unless lines were held, it also interrupts the running command. */
  const interrupt = (): void => {
    writeLines('')
    if (open && held.length === 0) type(CTRL_C)
  }
  const controlKey = (key: string): (() => void) | null => {
    if (key === 'c' && !hasTextSelection(field.current)) {
      return interrupt
    }
    if (key === 'd' && draft === '') return () => (next === 'input' ? type(CTRL_D) : undefined)
    return key === 'l' ? clear : null
  }
  /** Runs a paste that ends with a line break. One that does not waits for Enter, with its last line in the field. */
  const handlePaste = (event: ClipboardEvent<HTMLInputElement>): void => {
    const text = event.clipboardData.getData('text').replace(/\r\n?/g, '\n')
    if (!text.includes('\n')) return
    event.preventDefault()
    const { selectionStart, selectionEnd } = event.currentTarget
    const combined = `${draft.slice(0, selectionStart ?? 0)}${text}${draft.slice(selectionEnd ?? draft.length)}`
    if (combined.endsWith('\n')) run(combined.slice(0, -1))
    else writeLines(afterHeld(combined))
  }

  const idleHint =
    next === 'input' ? t('placeholderInput') : next === 'waits' ? t('placeholderWaits') : t('placeholder')
  const hint = held.length > 0 ? t('placeholderHeld') : idleHint
  return (
    <Form className={styles.prompt} onSubmit={() => run(draft)}>
      {choices !== null && (
        <div className={styles.choices} role="group" aria-label={t('choices')}>
          {choices.length === 0 && <span role="status">{t('noCompletion')}</span>}
          {choices.map((word) => (
            <button
              key={word}
              type="button"
              className={styles.choice}
              translate="no"
              onClick={() => choose(word)}
            >
              {tabCompletionLabel(word, endpoints)}
            </button>
          ))}
        </div>
      )}
      {showsEndpoints && <EndpointList endpoints={endpoints} onInsert={writeEndpoint} />}
      {held.length > 0 && (
        <div role="status" className={styles.held}>
          <pre translate="no">
            {[...(held.length > MAX_HELD_LINES ? ['…'] : []), ...held.slice(-MAX_HELD_LINES)].join('\n')}
          </pre>
          {t('held')}
        </div>
      )}
      <div className={styles.row}>
        <span className={styles.sign} aria-hidden>
          {next === 'input' || held.length > 0 ? '>' : '$'}
        </span>
        <input
          ref={field}
          className={styles.field}
          data-prompt=""
          aria-label={next === 'input' ? t('promptInput') : t('prompt')}
          placeholder={hint}
          value={draft}
          onChange={(event) => write(event.target.value)}
          onKeyDown={handleKeyDown}
          onPaste={handlePaste}
          onFocus={() => setTyping(true)}
          onBlur={() => setTyping(false)}
          autoComplete="off"
          autoCapitalize="off"
          autoCorrect="off"
          spellCheck={false}
          enterKeyHint="send"
        />
        <button type="submit" className={controls.button}>
          {t('run')}
        </button>
      </div>
      <div className={styles.keys}>
        {consoleView.foreground !== null && (
          <button type="button" className={controls.quiet} onClick={() => type(CTRL_Z)}>
            {t('behind')}
          </button>
        )}
        {(open || held.length > 0) && (
          <button
            type="button"
            className={controls.quiet}
            onClick={held.length > 0 ? interrupt : () => type(CTRL_C)}
          >
            {t('stop')}
          </button>
        )}
        <button type="button" className={controls.quiet} onClick={() => void complete()}>
          {t('complete')}
        </button>
        <button type="button" className={controls.quiet} onClick={() => browseHistory(1)}>
          {t('earlier')}
        </button>
        {endpoints.length > 0 && (
          <button
            type="button"
            className={controls.quiet}
            aria-expanded={showsEndpoints}
            onClick={() => setEndpointsToggle(!showsEndpoints)}
          >
            {t('endpoints')}
          </button>
        )}
        <button type="button" className={controls.quiet} onClick={clear}>
          {t('clear')}
        </button>
        {next === 'input' && (
          <button type="button" className={controls.quiet} onClick={() => type(CTRL_D)}>
            {t('endInput')}
          </button>
        )}
      </div>
    </Form>
  )
}

/** Returns the length of the longest prefix of `word` that `text` ends with. */
function overlap(text: string, word: string): number {
  for (let n = Math.min(word.length, text.length); n > 0; n--) if (text.endsWith(word.slice(0, n))) return n
  return 0
}

/**
 * Returns whether text is selected in the field or elsewhere on the page, in which case Ctrl-C copies instead of
 * interrupting.
 */
function hasTextSelection(field: HTMLInputElement | null): boolean {
  if (field !== null && field.selectionStart !== field.selectionEnd) return true
  return (getSelection()?.toString() ?? '') !== ''
}

/**
 * Lists each member's client address, because etcdctl uses addresses while the stage shows names. A click inserts the
 * address into the prompt.
 */
function EndpointList({
  endpoints,
  onInsert,
}: {
  readonly endpoints: readonly Endpoint[]
  readonly onInsert: (address: string) => void
}) {
  const t = useT('consolePanel')
  return (
    <div className={styles.endpoints} role="group" aria-label={t('endpoints')}>
      {endpoints.map((endpoint) => (
        <button
          key={endpoint.address}
          type="button"
          className={styles.choice}
          translate="no"
          title={t('writeEndpoint', endpoint)}
          onClick={() => onInsert(endpoint.address)}
        >
          {formatEndpoint(endpoint)}
        </button>
      ))}
    </div>
  )
}

/** Returns the label of a tab completion. An endpoint address is prefixed with its member's name. */
export function tabCompletionLabel(word: string, endpoints: readonly Endpoint[]): string {
  const known = endpoints.find(({ address }) => address === word)
  return known === undefined ? word : formatEndpoint(known)
}

function formatEndpoint({ member, address }: Endpoint): string {
  return `${member} = ${address}`
}

/** Returns whether an endpoint address appears in the console transcript, or the draft contains `--endpoints`. */
export function mentionsEndpoints({ lines, endpoints }: ConsoleView, draft: string): boolean {
  const containsAddress = (text: string): boolean => endpoints.some(({ address }) => text.includes(address))
  return (
    draft.includes('--endpoints') ||
    lines.some(
      ({ text, pieces }) => containsAddress(text) || pieces.some((piece) => containsAddress(piece.text)),
    )
  )
}

/**
 * Inserts an address into the draft at the caret, adding `--endpoints=` unless the caret is already in that flag's
 * value.
 */
export function insertEndpointAtCaret(
  draft: string,
  caret: number,
  address: string,
): { readonly line: string; readonly at: number } {
  const before = draft.slice(0, caret)
  const flag = before === '' ? 'etcdctl --endpoints=' : /\s$/.test(before) ? '--endpoints=' : ' --endpoints='
  const isValue = /(?<!\S)--endpoints(=|\s+)(\S*,)?$/.test(before)
  const word = isValue ? address : `${flag}${address} `
  return { line: `${before}${word}${draft.slice(caret)}`, at: caret + word.length }
}

/** Commands that the user has run since the page loaded, oldest first. */
const commandHistory: string[] = []
const MAX_HISTORY = 500

export function addToCommandHistory(line: string): void {
  if (line.trim() === '' || commandHistory.at(-1) === line) return
  commandHistory.push(line)
  if (commandHistory.length > MAX_HISTORY) commandHistory.shift()
}

/** Returns the command from `back` entries ago (1 is the latest), or null past the oldest. */
export function getCommandHistoryEntry(back: number): string | null {
  return commandHistory.at(-back) ?? null
}

export interface TabCompletionResult {
  readonly line: string
  /** Caret position after the completion. */
  readonly at: number
  /** Candidates left to choose from: null after a unique match, and empty if nothing matched. */
  readonly choices: readonly string[] | null
}

/** Applies tab completion to a line: inserts the candidates' common prefix, or the whole word if there is only one. */
export function applyTabCompletion(
  text: string,
  caret: number,
  { from, words }: TabCompletions,
): TabCompletionResult {
  const [only] = words
  if (only === undefined) return { line: text, at: caret, choices: [] }
  const shared = words.reduce(commonPrefix)
  const end = words.length === 1 && !only.endsWith('=') ? ' ' : ''
  const begun = shared.length >= caret - from ? shared : text.slice(from, caret)
  const line = `${text.slice(0, from)}${begun}${end}${text.slice(caret)}`
  return { line, at: from + begun.length + end.length, choices: words.length === 1 ? null : words }
}

function commonPrefix(a: string, b: string): string {
  let n = 0
  while (n < a.length && a.charAt(n) === b.charAt(n)) n++
  return a.slice(0, n)
}

/** Moves the focus to the surrounding panel, where the shortcuts work again. */
function leavePrompt(field: HTMLElement | null): void {
  const panel = field?.closest('aside')
  if (panel == null) field?.blur()
  else focusRegion(panel, { preventScroll: true })
}
