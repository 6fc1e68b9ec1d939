import { memo, useState } from 'react'

import { useT } from '../../kit/use-t.ts'
import { useShortNames, useApp, useSession } from '../../../session/session-context.tsx'
import { type ConsoleLine, type RequestLifecycleStep, CTRL_C } from '../../../../model/panels/console.ts'
import { type SimMicros, formatSimTime, formatPos, comparePos } from '../../../../model/position.ts'
import { copyText } from '../../shared/links.ts'
import controls from '../../kit/controls.module.css'
import styles from './ConsolePanel.module.css'
import { formatSeconds } from '../../../../base/text.ts'
import { usePanelQuery } from '../use-panel-query.ts'
import type { CatalogTranslator } from '../../../../i18n/catalog.ts'

/** Output wider than this many columns may need scrolling, so it is made keyboard-focusable. */
const WIDE_OUTPUT_COLUMNS = 56

/** One console command with its output. When selected, it also shows the request's lifecycle. */
export const ConsoleCommandBlock = memo(function ConsoleCommandBlock({
  line,
  isSelected,
  onSelect,
  type,
}: {
  readonly line: ConsoleLine
  readonly isSelected: boolean
  readonly onSelect: () => void
  readonly type: ((text: string) => void) | null
}) {
  const t = useShortNames(useT('consolePanel'))
  const { text, pieces, number, state } = line
  const open = state !== 'ended' && state !== 'queues'
  const at = formatPos(line.startedAt ?? line.typedAt)
  return (
    <li className={styles.line} data-chosen={isSelected || undefined} data-phase={state}>
      <div className={styles.head}>
        <Command line={line} isSelected={isSelected} onSelect={onSelect} title={t('typedAt', { at })} />
        {line.target !== null && <span className={styles.state}>{t('asked', { name: line.target })}</span>}
        <CommandStatus line={line} />
        {type !== null && open && (
          <button
            type="button"
            className={styles.small}
            aria-label={t('stopLine', { line: text })}
            onClick={() => type(`${CTRL_C}${number}`)}
          >
            <PathIcon path="M3 3h8v8h-8z" />
          </button>
        )}
        <CopyButton line={line} />
      </div>
      {pieces.length > 0 && (
        <pre
          translate="no"
          className={styles.output}
          data-table={isTable(pieces) || undefined}
          {...(isWide(pieces) && { tabIndex: 0 })}
        >
          {pieces.map((piece, i) => (
            <span key={i} data-to={piece.to}>
              {piece.to === 'err' && <span className={controls.srOnly}>{t('errors')}: </span>}
              {piece.text}
            </span>
          ))}
        </pre>
      )}
      {isSelected && <RequestLifecycle line={line} />}
    </li>
  )
})

/** The command text. Selecting it pauses and seeks to the step at which its request was sent. */
function Command({
  line,
  isSelected,
  onSelect,
  title,
}: {
  readonly line: ConsoleLine
  readonly isSelected: boolean
  readonly onSelect: () => void
  readonly title: string
}) {
  const t = useT('consolePanel')
  const session = useSession()
  const { text, sendsRequest, startedAt } = line
  const shown = (
    <>
      <span className={styles.sign} aria-hidden>
        ${' '}
      </span>
      {text}
    </>
  )
  if (!sendsRequest || startedAt === null)
    return (
      <code translate="no" className={styles.command}>
        {shown}
      </code>
    )
  return (
    <button
      type="button"
      className={styles.command}
      aria-pressed={isSelected}
      translate="no"
      aria-label={t('choose', { line: text })}
      title={title}
      onClick={() => {
        onSelect()
        if (isSelected) return
        session.pause()
        // The first request is sent one step after the command starts.
        void session.seek({ at: startedAt.at, seq: startedAt.seq + 1 })
      }}
    >
      {shown}
    </button>
  )
}

function CommandStatus({ line }: { readonly line: ConsoleLine }) {
  const t = useT('consolePanel')
  const { state, exit, startedAt } = line
  if (state === 'ended')
    return exit === 0 ? null : <span className={styles.state}>{t('exit', { code: exit ?? 0 })}</span>
  if (state === 'queues' || startedAt === null) return <span className={styles.state}>{t('queues')}</span>
  return <ElapsedStatus does={state} since={startedAt.at} />
}

function ElapsedStatus({
  does,
  since,
}: {
  readonly does: 'waits' | 'listens' | 'reads'
  readonly since: SimMicros
}) {
  const t = useT('consolePanel')
  const hundredths = useApp(({ moment }) =>
    Math.max(0, Math.floor(((moment?.pos.at ?? since) - since) / 10_000)),
  )
  const time = `${(hundredths / 100).toFixed(2)} s`
  return (
    <span className={styles.state} data-open aria-live="off" title={t('since', { at: formatSimTime(since) })}>
      {t(does, { time })}
    </span>
  )
}

function CopyButton({ line }: { readonly line: ConsoleLine }) {
  const t = useT('consolePanel')
  const session = useSession()
  const [copied, setCopied] = useState(false)
  const copy = async (): Promise<void> => {
    const output = line.pieces.map(({ text }) => text).join('')
    if (await copyText(`$ ${line.text}\n${output}`)) setCopied(true)
    else session.showNotice('error', t('notCopied'))
  }
  return (
    <button
      type="button"
      className={styles.small}
      aria-label={t('copyLine', { line: line.text })}
      onClick={() => void copy()}
      onBlur={() => setCopied(false)}
    >
      <PathIcon path="M5 5h7v7h-7zM9 5v-3h-7v7h3" />
      {copied && <span role="status">{t('copied')}</span>}
    </button>
  )
}

function PathIcon({ path }: { readonly path: string }) {
  return (
    <svg className={styles.icon} viewBox="0 0 14 14" aria-hidden>
      <path d={path} />
    </svg>
  )
}

function isTable(pieces: ConsoleLine['pieces']): boolean {
  return pieces.some(({ text }) => /^[+┌]/.test(text))
}

function isWide(pieces: ConsoleLine['pieces']): boolean {
  return pieces.some(({ text }) => text.split('\n').some((row) => row.length > WIDE_OUTPUT_COLUMNS))
}

/**
 * Lists the steps that a console command's request took through the cluster. Clicking a step seeks to it. Steps after
 * the playhead are listed if they have been played before.
 */
function RequestLifecycle({ line }: { readonly line: ConsoleLine }) {
  const t = useT('consolePanel')
  const session = useSession()
  const until = useApp(({ run }) => run.seenTo)
  const pos = useApp(({ moment }) => moment?.pos ?? null)
  const response = usePanelQuery({ about: 'lifecycle', line: line.number, until })
  if (response === null) return null
  const steps = typeof response === 'string' ? [] : response.view.steps
  const first = steps[0]
  if (first === undefined) return <p className={styles.state}>{t('noLife')}</p>
  const seekToStep = (step: RequestLifecycleStep): void => {
    session.pause()
    void session.seek(step.pos)
    if (step.message > 0) session.select({ kind: 'message', id: step.message })
  }
  return (
    <ol className={styles.lifecycle} aria-label={t('lifecycle', { line: line.text })}>
      {steps.map((step, i) => {
        const isHere = pos !== null && comparePos(step.pos, pos) === 0
        const isAhead = pos !== null && comparePos(step.pos, pos) > 0
        return (
          <li key={i}>
            <button
              type="button"
              className={styles.step}
              data-ahead={isAhead || undefined}
              aria-current={isHere ? 'step' : undefined}
              onClick={() => seekToStep(step)}
            >
              <span>{lifecycleStepText(t, step)}</span>
              <time>{i === 0 ? `${formatSeconds(step.pos.at, 3)} s` : formatElapsed(step, first)}</time>
            </button>
          </li>
        )
      })}
    </ol>
  )
}

function formatElapsed({ pos }: RequestLifecycleStep, first: RequestLifecycleStep): string {
  const ms = (pos.at - first.pos.at) / 1000
  return ms < 1000 ? `+${ms.toFixed(1)} ms` : `+${(ms / 1000).toFixed(3)} s`
}

function lifecycleStepText(
  t: CatalogTranslator<'consolePanel'>,
  { stage, at, other, index }: RequestLifecycleStep,
): string {
  switch (stage) {
    case 'sent':
    case 'lost':
    case 'forwarded':
    case 'answered':
      return t(stage, { at, other })
    case 'appended':
      return t(stage, { at, index })
    case 'committed':
      return t(stage, { index })
    case 'read-asked':
      return t('readAsked', { at })
    case 'read-confirmed':
      return t('readConfirmed', { at })
    case 'unknown':
      return t(stage)
    default:
      return t(stage, { at })
  }
}
