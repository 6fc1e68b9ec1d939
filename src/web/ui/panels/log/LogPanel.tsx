import { useEffect, useRef, useState, type RefObject, type UIEvent } from 'react'

import { MemberName } from '../../shared/MemberName.tsx'
import { useT } from '../../kit/use-t.ts'
import { useApp, useSession } from '../../../session/session-context.tsx'
import type { MemberView } from '../../../../model/frames/world.ts'
import type { Name } from '../../../../model/name.ts'
import { formatLogFields } from '../../../../model/events/run-events.ts'
import { formatSimTime, comparePos, type Pos } from '../../../../model/position.ts'
import controls from '../../kit/controls.module.css'
import styles from './LogPanel.module.css'
import type { ServerLogLine } from '../../../../model/frames/server-log.ts'

const MAX_LINES = 300

/** The "Server log" panel: the lines that one member, or all of them, have logged up to the playhead. */
export function LogPanel() {
  const t = useT('panel')
  const [moment, member, serverLogLines] = useApp(
    (state) => [state.moment, state.view.serverLog, state.run.serverLogLines] as const,
  )
  const [names, setNames] = useState(false)
  const members = moment?.world.members ?? []
  const lines = moment === null ? [] : serverLogUpTo(serverLogLines, moment.pos, member)
  const { scrollerRef, onScroll } = useStickToBottom(`${member} ${lines.at(-1)?.id}`)
  return (
    <section className={styles.panel} aria-label={t('server-log')}>
      <ServerLogFilter members={members} member={member} names={names} onNames={setNames} />
      <div className={styles.log} ref={scrollerRef} onScroll={onScroll}>
        <ServerLog members={members} lines={lines} member={member} names={names} />
      </div>
    </section>
  )
}

/** Keeps a container scrolled to the bottom whenever `newest` changes, unless the user has scrolled up. */
function useStickToBottom(newest: string): {
  readonly scrollerRef: RefObject<HTMLDivElement | null>
  readonly onScroll: (event: UIEvent<HTMLElement>) => void
} {
  const scrollerRef = useRef<HTMLDivElement>(null)
  const follows = useRef(true)
  useEffect(() => {
    const box = scrollerRef.current
    if (box !== null && follows.current) box.scrollTop = box.scrollHeight
  }, [newest])
  return {
    scrollerRef,
    onScroll: ({ currentTarget: box }) => {
      follows.current = box.scrollHeight - box.scrollTop - box.clientHeight < 24
    },
  }
}

/** Shows the members' server logs as etcd prints them. Clicking a line's time seeks to it. */
function ServerLog({
  members,
  lines,
  member,
  names,
}: {
  readonly members: readonly MemberView[]
  /** Log lines, oldest first. Only the most recent ones are rendered. */
  readonly lines: readonly ServerLogLine[]
  /** The member whose log is shown, or null for all members. */
  readonly member: Name | null
  readonly names: boolean
}) {
  const m = useT('serverLog')
  if (lines.length === 0) return <p className={styles.none}>{m('noLines')}</p>
  const replaceIds = names ? createMemberIdReplacer(members) : null
  return (
    <ol
      className={styles.lines}
      aria-label={member === null ? m('serverLogs') : m('logOf', { name: member })}
    >
      {lines.slice(-MAX_LINES).map((line) => (
        <Line key={line.id} line={line} showsMember={member === null} replaceIds={replaceIds} />
      ))}
    </ol>
  )
}

/** Controls for choosing whose server log to show, and whether to replace member IDs with names. */
function ServerLogFilter({
  members,
  member,
  names,
  onNames,
}: {
  readonly members: readonly MemberView[]
  readonly member: Name | null
  readonly names: boolean
  readonly onNames: (names: boolean) => void
}) {
  const m = useT('serverLog')
  const session = useSession()
  return (
    <div className={styles.filter}>
      <label>
        {m('whose')}{' '}
        <select
          className={controls.select}
          value={member ?? ''}
          onChange={({ target }) => session.setView({ serverLog: target.value === '' ? null : target.value })}
        >
          <option value="">{m('allMembers')}</option>
          {members.map(({ name }) => (
            <option key={name} value={name}>
              <MemberName name={name} />
            </option>
          ))}
        </select>
      </label>
      <button type="button" className={controls.button} aria-pressed={names} onClick={() => onNames(!names)}>
        {m('namesForIds')}
      </button>
    </div>
  )
}

function Line({
  line,
  showsMember,
  replaceIds,
}: {
  readonly line: ServerLogLine
  readonly showsMember: boolean
  readonly replaceIds: ((text: string) => string) | null
}) {
  const t = useT()
  const session = useSession()
  const formatText = replaceIds ?? ((text: string) => text)
  const time = formatSimTime(line.at - (line.at % 1000))
  const isCurrent = useApp(({ moment }) => moment?.pos.at === line.at && moment.pos.seq >= line.seq)
  return (
    <li className={styles.line} data-level={line.level} data-here={isCurrent || undefined}>
      <button
        type="button"
        className={styles.time}
        aria-label={t('why.goThere', { time })}
        onClick={() => void session.seek({ at: line.at, seq: line.seq })}
      >
        {time}
      </button>
      {showsMember && (
        <b>
          <MemberName name={line.member} />
        </b>
      )}
      <span>{line.level === 'INFO' ? 'I' : line.level === 'WARN' ? 'W' : 'E'}</span>
      <code translate="no">
        {formatText(line.text)}
        {line.fields !== undefined && line.fields.length > 0 && (
          <i>{formatText(` ${formatLogFields(line.fields)}`)}</i>
        )}
      </code>
    </li>
  )
}

/** Returns the server log lines up to `pos`, oldest first, for one member or (with null) for all. */
export function serverLogUpTo(
  serverLogLines: readonly ServerLogLine[],
  pos: Pos,
  member: Name | null,
): readonly ServerLogLine[] {
  return serverLogLines.filter(
    (event) => (member === null || event.member === member) && comparePos(event, pos) <= 0,
  )
}

/**
 * Returns a function that replaces member IDs in a log line with names. etcd prints IDs in hex, and in decimal inside
 * configurations.
 */
export function createMemberIdReplacer(
  members: readonly Pick<MemberView, 'id' | 'name'>[],
): (text: string) => string {
  const names = new Map<string, Name>()
  for (const { id, name } of members) {
    const hex = id.replace(/^0+/, '')
    names.set(hex, name)
    names.set(BigInt(`0x${hex === '' ? '0' : hex}`).toString(), name)
  }
  return (text) => text.replace(/[0-9a-f]{8,20}/g, (id) => names.get(id) ?? id)
}
