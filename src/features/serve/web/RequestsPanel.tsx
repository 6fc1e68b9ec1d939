import { memo, useEffect, useRef, useState, type KeyboardEvent } from 'react'

import { formatSeconds } from '../../../base/text.ts'
import type { SimMicros } from '../../../model/position.ts'
import { useT } from '../../../web/ui/kit/use-t.ts'
import { useApp, useSession } from '../../../web/session/session-context.tsx'
import { BackgroundToggle } from './BackgroundToggle.tsx'
import kit from '../../../web/ui/kit/controls.module.css'
import { copyText } from '../../../web/ui/shared/links.ts'
import { MAX_LISTED_REQUESTS, type RemoteRequest, type RemoteRequestList } from '../model/remote-requests.ts'
import { useLiveStore } from './live-store.ts'
import styles from './RequestsPanel.module.css'
import { selectPlaybackMode } from '../../../web/session/modes/modes.ts'
import type { Session } from '../../../web/session/session.ts'

const REFRESH_MILLIS = 800
/** How long the rows stay in place after the pointer has moved over them. */
const HOLD_MILLIS = 2500
const COLUMNS = ['time', 'client', 'member', 'request', 'result', 'duration'] as const

/** The "Requests" panel: the latest requests of remote clients, or how to connect one. */
export function RequestsPanel() {
  const t = useT('serve')
  const [showsBackground, setShowsBackground] = useState(false)
  const list = useRequestList(showsBackground)
  const refused = useLiveStore((state) => state.refusedCalls)
  const isTooLong = useLiveStore((state) => state.isTooLong)
  const earliestAt = useApp(({ run }) => run.earliestAt)
  const isOpen = useLiveStore((state) => state.connection === 'open')
  return (
    <section className={styles.panel}>
      {list !== null && (list.background > 0 || showsBackground) && (
        <div className={styles.background}>
          <BackgroundToggle
            label={t('background', { n: list.background })}
            isOn={showsBackground}
            onChange={setShowsBackground}
          />
        </div>
      )}
      {list === null ? (
        <p className={styles.note}>{t('reading')}</p>
      ) : list.requests.length + list.background === 0 ? (
        isOpen && <ConnectHelp />
      ) : (
        <RequestTable latest={list} />
      )}
      {isTooLong && <p className={styles.note}>{t('outgrown')}</p>}
      {earliestAt > 0 && <p className={styles.note}>{t('rewindLimit', { time: formatClock(earliestAt) })}</p>}
      {refused > 0 && (
        <p className={styles.note} title={t('refusedHint')}>
          {t('refused', { n: refused })}
        </p>
      )}
    </section>
  )
}

/** Returns the list once the worker has collected it, and keeps it up to date with the run and the playhead. */
function useRequestList(showsBackground: boolean): RemoteRequestList | null {
  const session = useSession()
  const isReplaying = useLiveStore((state) => state.percent !== null)
  const [list, setList] = useState<RemoteRequestList | null>(null)
  useEffect(() => {
    if (isReplaying) return
    let isCurrent = true
    let timer: ReturnType<typeof setTimeout> | undefined
    const refresh = async (): Promise<void> => {
      const playhead = useLiveStore.getState().secondsBehind === 0 ? null : session.playhead()
      const response = await session.query({ kind: 'remote-requests', playhead, showsBackground })
      if (!isCurrent || !response.ok) return
      const { isComplete } = response.value
      if (isComplete) setList(response.value)
      timer = setTimeout(() => void refresh(), isComplete ? REFRESH_MILLIS : 0)
    }
    void refresh()
    return () => {
      isCurrent = false
      clearTimeout(timer)
    }
  }, [session, isReplaying, showsBackground])
  return list
}

function ConnectHelp() {
  const t = useT('serve')
  const endpoints = useLiveStore((state) => state.endpoints)
  const [isCopied, setCopied] = useState(false)
  const command = `etcdctl --endpoints=${endpoints} put city oslo`
  return (
    <div className={styles.help}>
      <h2>{t('connectTitle')}</h2>
      <p>{t('connectText')}</p>
      <div className={styles.command}>
        <code translate="no">{command.split(/(?<=[,=])/).flatMap((part, i) => [part, <wbr key={i} />])}</code>
        <button type="button" className={kit.button} onClick={() => void copyText(command).then(setCopied)}>
          <span role="status">{t(isCopied ? 'copied' : 'copy')}</span>
        </button>
      </div>
      <p>{t('endpoints')}</p>
      <ul>
        {endpoints.split(',').map((endpoint) => (
          <li key={endpoint}>
            <code translate="no">{endpoint}</code>
          </li>
        ))}
      </ul>
    </div>
  )
}

/** The table is one tab stop, with the arrow keys inside. Its rows stay in place while the pointer moves over it, or it has the keyboard's focus. */
function RequestTable({ latest }: { readonly latest: RemoteRequestList }) {
  const t = useT('serve')
  const [isHovered, setHovered] = useState(false)
  const release = useRef<ReturnType<typeof setTimeout>>(undefined)
  const hold = (): void => {
    setHovered(true)
    clearTimeout(release.current)
    release.current = setTimeout(() => setHovered(false), HOLD_MILLIS)
  }
  const [isFocused, setFocused] = useState(false)
  const [picked, setPicked] = useState<number | null>(null)
  const isPickShown = useApp(({ moment }) => moment?.world.cluster.picked !== undefined)
  // A full list would move the picked row out of view.
  const keepsPick = isPickShown && latest.requests.length === MAX_LISTED_REQUESTS
  const [shown, setShown] = useState({ ...latest, source: latest })
  if (shown.source !== latest) {
    const current = new Map(latest.requests.map((row) => [row.request, row]))
    const held = { ...shown, requests: shown.requests.map((row) => current.get(row.request) ?? row) }
    setShown({ ...(isHovered || isFocused || keepsPick ? held : latest), source: latest })
  }
  const scroller = useRef<HTMLDivElement>(null)
  useEffect(() => {
    if (picked === null) return
    // Going live returns to the newest requests.
    return useLiveStore.subscribe(({ secondsBehind }, before) => {
      if (secondsBehind > 0 || before.secondsBehind === 0) return
      scroller.current?.scrollTo(0, 0)
      setPicked(null)
    })
  }, [picked])
  const rows = shown.requests
  const tabStop = rows.find(({ request }) => request === picked) ?? rows[0]
  return (
    <>
      <p className={styles.note}>
        {t('pickHint')}{' '}
        {rows.length === MAX_LISTED_REQUESTS &&
          t(shown.isLatest ? 'latest' : 'nearPlayhead', { n: rows.length })}
      </p>
      <div
        className={styles.rows}
        ref={scroller}
        onPointerMove={hold}
        onPointerLeave={() => setHovered(false)}
        onFocus={({ target }) => setFocused(target.matches(':focus-visible'))}
        onBlur={() => setFocused(false)}
        onKeyDown={moveFocus}
      >
        <table>
          <thead>
            <tr>
              {COLUMNS.map((column) => (
                <th key={column} scope="col" className={styles[column]}>
                  {t(column)}
                </th>
              ))}
            </tr>
          </thead>
          <tbody>
            {rows.map((row) => (
              <Row
                key={row.request}
                {...row}
                isPicked={row.request === picked}
                isTabStop={row === tabStop}
                onPick={setPicked}
              />
            ))}
          </tbody>
        </table>
      </div>
    </>
  )
}

const Row = memo(function Row({
  isPicked,
  isTabStop,
  onPick,
  ...row
}: RemoteRequest & {
  readonly isPicked: boolean
  readonly isTabStop: boolean
  readonly onPick: (request: number) => void
}) {
  const t = useT('serve')
  const session = useSession()
  const { request, sentAt, client, member, command, state, error, doneAt } = row
  const pick = (): void => {
    onPick(request)
    void playRequest(session, row)
  }
  const hasFailed = doneAt !== null && state !== 'ok' && state !== 'canceled'
  return (
    <tr aria-current={isPicked || undefined} onClick={pick}>
      <td className={styles.time}>{formatClock(sentAt)}</td>
      <td title={client}>{client}</td>
      <td className={styles.member} translate="no">
        {member}
      </td>
      <td>
        <button type="button" tabIndex={isTabStop ? 0 : -1} title={command}>
          {command}
        </button>
      </td>
      <td data-failed={hasFailed || undefined} title={error ?? t(state)}>
        {error ?? t(state)}
      </td>
      <td className={styles.duration}>{doneAt !== null && formatElapsed(doneAt - sentAt)}</td>
    </tr>
  )
})

function formatElapsed(micros: SimMicros): string {
  return micros < 999_500 ? `${Math.round(micros / 1000)} ms` : `${formatSeconds(micros, 1)} s`
}

function moveFocus(event: KeyboardEvent): void {
  if (event.key !== 'ArrowDown' && event.key !== 'ArrowUp') return
  event.preventDefault()
  event.stopPropagation()
  const row = (event.target as Element).closest('tr')
  const next = event.key === 'ArrowDown' ? row?.nextElementSibling : row?.previousElementSibling
  next?.querySelector('button')?.focus()
}

/** The part that is played of a stream, such as a watch, or of a request without a response. */
const MAX_OPEN_MICROS: SimMicros = 300_000
/** Playback pauses this long after the end of a request. */
const TAIL_MICROS: SimMicros = 5000

const POLL_MILLIS = 50

let stopWatching = (): void => undefined

/** Seeks to a request, plays it in slow motion, and pauses on its result. */
async function playRequest(
  session: Session,
  { request, sentAt, doneAt, state }: RemoteRequest,
): Promise<void> {
  const { store, modes } = session
  stopWatching()
  useLiveStore.getState().controls?.leave()
  session.pause()
  const isStream = state === 'listening' || state === 'canceled'
  const endsAt = doneAt === null || isStream ? Math.min(doneAt ?? Infinity, sentAt + MAX_OPEN_MICROS) : doneAt
  void session.pickRequest({ request, sentAt, endsAt })
  session.chooseSpeed('auto')
  if (store.getState().view.motion === 'reduced') return
  await session.dispatch({ type: 'play' })
  stopWatching()
  const { epoch } = store.getState().run
  const timer = setInterval(() => {
    if (store.getState().run.epoch !== epoch || selectPlaybackMode(modes.getSnapshot()) !== 'playing')
      stopWatching()
    else if (session.playhead() >= endsAt + TAIL_MICROS) session.pause()
  }, POLL_MILLIS)
  stopWatching = () => clearInterval(timer)
}

/** Formats a simulated time as `00:12.462` (minutes, seconds, milliseconds), with hours in front if nonzero. */
export function formatClock(at: SimMicros): string {
  const millis = Math.floor(at / 1000)
  const two = (n: number): string => String(n).padStart(2, '0')
  const hours = Math.floor(millis / 3_600_000)
  const clock = `${two(Math.floor(millis / 60_000) % 60)}:${two(Math.floor(millis / 1000) % 60)}.${String(millis % 1000).padStart(3, '0')}`
  return hours === 0 ? clock : `${hours}:${clock}`
}
