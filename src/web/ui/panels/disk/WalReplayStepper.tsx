import { useEffect, useRef, useState } from 'react'

import { useT } from '../../../i18n/use-t.ts'
import type { WalReplayEffect, WalReplayView, WalReplayStep } from '../../../../model/protocol/view/disk.ts'
import { formatSimTime } from '../../../../model/position-text.ts'
import { walRecordTitle } from '../../bytes/bytes-texts.ts'
import controls from '../../kit/controls.module.css'
import { termColorStyle } from '../../kit/term-colors.ts'
import { usePanelQuery } from '../use-panel-query.ts'
import type { DiskPanelTranslator } from './disk-texts.ts'
import styles from './WalReplayStepper.module.css'

/** Number of WAL records fetched and listed at a time. */
const PAGE_SIZE = 50

/**
 * Steps through the WAL records that a member reads on startup: those of its last start, or those that the next start
 * would find.
 */
export function WalReplayStepper({ member }: { readonly member: string }) {
  const t = useT('disk')
  const [open, setOpen] = useState(false)
  if (!open) {
    return (
      <p className={styles.open}>
        <button type="button" className={controls.button} onClick={() => setOpen(true)}>
          {t('replayOpen')}
        </button>
      </p>
    )
  }
  return (
    <section className={styles.replay} aria-label={t('replay')}>
      <OpenReplay member={member} onClose={() => setOpen(false)} />
    </section>
  )
}

function OpenReplay({ member, onClose }: { readonly member: string; readonly onClose: () => void }) {
  const t = useT('disk')
  const [at, setAt] = useState(0)
  const from = at - (at % PAGE_SIZE)
  const response = usePanelQuery({ about: 'replay', member, from, count: PAGE_SIZE })
  const replay = response === null || typeof response === 'string' ? null : response.view.replay
  const total = replay?.total ?? 0
  const index = Math.min(at, Math.max(0, total - 1))
  const { playing, setPlaying } = useAutoAdvance(index, total, setAt)
  const close = (
    <button type="button" className={controls.button} onClick={onClose}>
      {t('replayClose')}
    </button>
  )
  if (response === null) return close
  if (replay === null)
    return (
      <p>
        {t('replayNone')} {close}
      </p>
    )
  return (
    <>
      <div className={styles.head}>
        <strong>{replayHeading(replay, t)}</strong>
        <ReplayControls
          index={index}
          total={total}
          playing={playing}
          onGo={(to) => {
            setPlaying(false)
            setAt(Math.max(0, Math.min(total - 1, to)))
          }}
          onPlay={() => setPlaying(!playing)}
        />
        {close}
      </div>
      <Steps replay={replay} index={index} onGo={setAt} />
      {index === total - 1 && <ReplayOutcome replay={replay} />}
    </>
  )
}

const RECORD_MS = 250

/**
 * Auto-advances by one WAL record every 250 ms until the last one. The playhead does not move, because all records
 * belong to one startup.
 */
function useAutoAdvance(index: number, total: number, setAt: (to: number) => void) {
  const [wanted, setPlaying] = useState(false)
  const playing = wanted && index < total - 1
  useEffect(() => {
    if (!playing) return
    const timer = setTimeout(() => setAt(index + 1), RECORD_MS)
    return () => clearTimeout(timer)
  }, [playing, index, setAt])
  return { playing, setPlaying }
}

function replayHeading({ before, total }: WalReplayView, t: DiskPanelTranslator): string {
  return before === null
    ? t('replayWould', { total })
    : t('replayDid', { total, time: formatSimTime(before.at - (before.at % 1000)) })
}

interface ReplayControlsProps {
  readonly index: number
  readonly total: number
  readonly playing: boolean
  readonly onGo: (to: number) => void
  readonly onPlay: () => void
}

function ReplayControls({ index, total, playing, onGo, onPlay }: ReplayControlsProps) {
  const t = useT('disk')
  const move = (label: string, icon: string, to: number, disabled: boolean) => (
    <button
      type="button"
      className={controls.quiet}
      aria-label={label}
      disabled={disabled}
      onClick={() => onGo(to)}
    >
      {icon}
    </button>
  )
  const atEnd = index >= total - 1
  return (
    <div className={styles.transport}>
      {move(t('first'), '⇤', 0, index === 0)}
      {move(t('back'), '←', index - 1, index === 0)}
      <button type="button" className={controls.button} disabled={atEnd && !playing} onClick={onPlay}>
        {t(playing ? 'pauseReplay' : 'playReplay')}
      </button>
      {move(t('forward'), '→', index + 1, atEnd)}
      {move(t('last'), '⇥', total - 1, atEnd)}
      <span>{t('step', { n: index + 1, total })}</span>
    </div>
  )
}

interface StepsProps {
  readonly replay: WalReplayView
  readonly index: number
  readonly onGo: (to: number) => void
}

/** Lists the page of WAL records that contains the current one. Later records are shown as unread. */
function Steps({ replay, index, onGo }: StepsProps) {
  const t = useT('disk')
  const { steps, from } = replay
  const row = useRef<HTMLTableRowElement>(null)
  useEffect(() => {
    row.current?.scrollIntoView({ block: 'nearest' })
  }, [index, steps.length])
  return (
    <div className={styles.scroller}>
      <table className={styles.table}>
        <thead>
          <tr>
            <th scope="col">#</th>
            <th scope="col">{t('columns')}</th>
            <th scope="col">{t('columnEffect')}</th>
            <th scope="col">{t('columnLast')}</th>
            <th scope="col">{t('columnTerm')}</th>
            <th scope="col">{t('columnVote')}</th>
            <th scope="col">{t('columnCommit')}</th>
          </tr>
        </thead>
        <tbody>
          {steps.map((step, i) => {
            const n = from + i
            return (
              <StepRow
                key={n}
                n={n}
                step={step}
                state={n < index ? 'read' : n === index ? 'now' : 'unread'}
                rowRef={n === index ? row : undefined}
                onGo={() => onGo(n)}
              />
            )
          })}
        </tbody>
      </table>
    </div>
  )
}

interface StepRowProps {
  readonly n: number
  readonly step: WalReplayStep
  readonly state: 'read' | 'now' | 'unread'
  readonly rowRef: React.RefObject<HTMLTableRowElement | null> | undefined
  readonly onGo: () => void
}

function StepRow({ n, step, state, rowRef, onGo }: StepRowProps) {
  const t = useT('disk')
  const b = useT('walRecords')
  const { item, effect, last, term, vote, commit } = step
  const shown = state !== 'unread'
  return (
    <tr
      ref={rowRef}
      data-state={state}
      aria-current={state === 'now' ? 'step' : undefined}
      style={termColorStyle(item.entry?.term ?? 0)}
    >
      <td>
        <button type="button" className={styles.number} onClick={onGo} aria-label={`${n + 1}`}>
          {n + 1}
        </button>
      </td>
      <td data-kind={item.kind}>
        {walRecordTitle(item, b)}
        {item.entry !== null && item.entry.key !== '' && (
          <code className={styles.key}>
            {' '}
            {item.entry.key}
            {item.entry.kind === 'put' ? `=${item.entry.value}` : ''}
          </code>
        )}
      </td>
      <td>{effectText(effect, t)}</td>
      <td>{shown ? last.index : ''}</td>
      <td>{shown ? term : ''}</td>
      <td>{shown ? (vote ?? '–') : ''}</td>
      <td>{shown ? commit : ''}</td>
    </tr>
  )
}

function effectText(effect: WalReplayEffect, t: DiskPanelTranslator): string {
  switch (effect.kind) {
    case 'replace':
      return t('replace', effect)
    case 'snapshot':
      return t(effect.used ? 'snapshotUsed' : 'snapshotNamed')
    default:
      return t(effect.kind)
  }
}

function ReplayOutcome({ replay }: { readonly replay: WalReplayView }) {
  const t = useT('disk')
  const { end } = replay
  return (
    <p className={styles.verdict} role="status">
      {end.kind === 'dies' ? (
        <>
          {t('verdictDies')} <code>{end.text}</code>
        </>
      ) : (
        <>
          {t('verdictRuns', end)}
          {end.repaired && t('verdictRepaired')}
        </>
      )}
    </p>
  )
}
