import type { Name } from '../../../model/name.ts'
import { useT } from '../kit/use-t.ts'
import { useApp, useSession } from '../../session/session-context.tsx'
import type { AppState } from '../../session/store/app-state.ts'
import controls from '../kit/controls.module.css'
import { useHasActionBar, useStageControls } from '../stage/controls/use-stage-controls.ts'
import { playAction } from '../shared/session-actions.ts'
import styles from './CaptionBar.module.css'
import type { TraceEvent } from '../../../model/events/trace.ts'
import { listRecentSubjects } from '../../../renderer/inside/subject.ts'
import { selectStorage } from '../../session/inside-member.ts'
import type { Session } from '../../session/session.ts'
import { termAtIndex } from '../../../model/frames/world.ts'
import { WORKLOAD_CLIENT_NAME } from '../../../model/input/client-name.ts'
import { entryIndexTermKey } from '../../session/store/entry-store.ts'
import { followWrite } from '../../session/steps/followed-write.ts'

/** After etcd has refused a new member because another is down, offers to remove that one. Stays until the next input. */
export function RemoveMemberButton() {
  const t = useT('actions')
  const session = useSession()
  const hasActions = useHasActionBar()
  const name = useApp(selectBlockingMember)
  if (name === null || !hasActions) return null
  return (
    <button
      type="button"
      className={`${controls.button} ${controls.solid} ${styles.followUp}`}
      onClick={() => playAction(session, () => session.removeMember(name))}
    >
      {t('removeMember', { name })}
    </button>
  )
}

function selectBlockingMember({ moment, route }: AppState): Name | null {
  // Without a quorum, a removal cannot be committed either. In an exercise, the button would give away the solution.
  if (moment === null || route.page !== 'playground' || !moment.world.cluster.leaderHasQuorum) return null
  const { voters, running } = moment.world.cluster
  if (running === voters) return null
  const last = moment.events.findLast(({ kind }) => kind === 'member-change-rejected' || kind === 'input')
  if (last?.kind !== 'member-change-rejected' || last.what.verb !== 'member-add') return null
  return (
    moment.world.members.find(({ name, status }) => status === 'down' && last.missing.includes(name))?.name ??
    null
  )
}

/** In the inside view, opens Details at the bytes of the selection, or else of the caption's `event`. */
export function ShowBytesLink({ event }: { readonly event: TraceEvent | undefined }) {
  const t = useT('stage')
  const session = useSession()
  // The storage arrives after the view has opened. Until then, a click could not select a record.
  const hasStorage = useApp((state) => selectStorage(state) !== null)
  if (!useStageControls().hasDetails || !hasStorage) return null
  return (
    <button
      type="button"
      className={`${controls.link} ${styles.why}`}
      onClick={() => session.setView(findBytes(session.store.getState(), event))}
    >
      {t('showBytes')}
    </button>
  )
}

/** Returns the view that shows the bytes. Without a selection or a caption, they are those of the newest WAL record. */
function findBytes(state: AppState, event: TraceEvent | undefined): Parameters<Session['setView']>[0] {
  const { selection } = state.view
  const kind = selection?.kind
  const storage = selectStorage(state)
  if (storage === null) return { panel: 'disk' }
  const { member, wal, snapshot } = storage
  const openFile = (path: string, offset: number | null) =>
    ({ panel: 'disk', selection: { kind: 'file', member, path: `member/${path}`, offset } }) as const
  if (kind === 'key' || (selection?.kind === 'entry' && selection.revision !== undefined))
    return openFile('snap/db', null)
  if (kind === 'entry' || kind === 'file') return { panel: 'disk' }
  if (event?.kind.startsWith('snapshot-') === true && snapshot !== null)
    return openFile(`snap/${snapshot.name}`, null)
  const subject = event && listRecentSubjects(state.run.segments, event.at).find(({ at }) => at === event.at)
  const part = subject?.parts.at(-1)
  if (part === 'index' || part === 'db') return openFile('snap/db', null)
  if (event?.kind === 'wal-cut') return openFile(`wal/${wal.segments.at(-1)?.name}`, null)
  const records = wal.segments.flatMap(({ name, records: own }) => own.map((record) => ({ name, ...record })))
  const named = event !== undefined && 'index' in event ? event.index : null
  const record = records.findLast(({ index }) => index === named) ?? records.at(-1)
  if (record === undefined) return { panel: 'disk' }
  const { type, name, offset, index, term } = record
  return type === 'entry'
    ? { panel: 'disk', selection: { kind: 'entry', member, index, term } }
    : openFile(`wal/${name}`, offset)
}

/** Offers to follow the selected entry, or else the write that the captioned event is about. Renders nothing if there is none. */
export function FollowWriteLink({ event }: { readonly event: TraceEvent | null }) {
  const t = useT('why')
  const session = useSession()
  const request = useApp((state) => selectWriteRequest(state, event))
  if (request === null) return null
  return (
    <button
      type="button"
      className={`${controls.link} ${styles.why}`}
      onClick={() => void followWrite(session, request)}
    >
      {t('follow')}
    </button>
  )
}

const WRITES: ReadonlySet<string> = new Set(['put', 'del', 'delete', 'txn'])
/** The number of entries up to a captioned one among which the user's write is looked for. */
const MAX_BATCH = 4

/** Returns the number of the request to offer for following, or null. Only the playground lets the user seek freely. */
function selectWriteRequest({ view, run, moment, route }: AppState, event: TraceEvent | null): number | null {
  if (view.embed?.playground !== undefined) return null
  if (route.page !== 'playground' || view.embed?.lock === 'seek' || view.embed?.lock === 'all') return null
  const requestAt = (index: number, term: number) => {
    const entry = run.entries.get(entryIndexTermKey(index, term))
    return entry !== undefined && WRITES.has(entry.kind) ? entry.asked : undefined
  }
  const { selection } = view
  if (selection?.kind === 'entry') return requestAt(selection.index, selection.term)?.request ?? null
  if (event?.kind === 'client-sent' || event?.kind === 'client-done')
    return event.client !== WORKLOAD_CLIENT_NAME && WRITES.has(event.what.verb) ? event.request : null
  const last = event === null ? null : lastEntryOf(event)
  const member = moment?.world.members.find(({ name }) => name === last?.member)
  if (last === null || member === undefined) return null
  for (let index = last.index; index > last.index - (event?.kind === 'applied' ? 1 : MAX_BATCH); index--) {
    const asked = requestAt(index, termAtIndex(member, index))
    if (asked !== undefined && asked.client !== WORKLOAD_CLIENT_NAME) return asked.request
  }
  return null
}

function lastEntryOf(event: TraceEvent): { readonly member: string; readonly index: number } | null {
  switch (event.kind) {
    case 'appended':
    case 'written':
      return { member: event.member, index: event.last }
    case 'synced':
      return { member: event.member, index: event.durable }
    case 'committed':
      return { member: event.member, index: event.to }
    case 'applied':
    case 'db-committed':
      return event
    default:
      return null
  }
}
