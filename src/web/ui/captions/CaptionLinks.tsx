import type { Name } from '../../../model/name.ts'
import { useT } from '../kit/use-t.ts'
import {
  useShortNames,
  useApp,
  useIsLive,
  useSession,
  useCoarseWorld,
  useCapabilities,
} from '../../session/session-context.tsx'
import type { AppState } from '../../session/store/app-state.ts'
import controls from '../kit/controls.module.css'
import { useHasActionBar, useStageControls } from '../stage/controls/use-stage-controls.ts'
import { playOffer } from '../shared/session-actions.ts'
import styles from './CaptionBar.module.css'
import type { TraceEvent } from '../../../model/events/trace.ts'
import { selectStorage } from '../../session/inside-member.ts'
import type { Session } from '../../session/session.ts'
import { findClusterCondition } from '../../../model/frames/cluster-condition.ts'
import { findCompactedNeed, findLogLag, isLeftBehind } from '../../../model/frames/log-lag.ts'
import { MAX_COMPACTING_WRITES } from '../../../model/steps/plan.ts'
import { isRemovedMember, termAtIndex, type MemberView } from '../../../model/frames/world.ts'
import { findRequestObstacle } from '../../../model/frames/request-obstacle.ts'
import { USER_CLIENT_NAME, WORKLOAD_CLIENT_NAME } from '../../../model/input/client-name.ts'
import { entryIndexTermKey } from '../../session/store/entry-store.ts'
import { summarizeCluster } from '../../../model/frames/cluster-status.ts'
import { createPowerInput, isNetworkFaulty } from '../../session/fault-inputs.ts'
import type { Input } from '../../../model/input/input.ts'
import { findReplayView, replayEvent, type ReplayView } from '../../session/steps/replay-event.ts'
import { useVoteOffer } from '../shared/use-vote-offer.ts'
import {
  DISK_FAULT_ACTIONS,
  type DiskFaultAction,
  findCaptionedDisk,
  listDiskFaultActions,
  selectFsyncMicros,
} from './disk-fault-actions.ts'
import type { FrameCaption } from './frame-caption.ts'
import { passFocusToMember } from '../kit/focus.ts'

interface CaptionLink {
  readonly label: string
  readonly onClick: () => void
}

/** Shows the links that belong to the caption's subject, the most useful first, but no more than `room`. */
export function CaptionLinks({ caption, room }: { readonly caption: FrameCaption; readonly room: number }) {
  const { event } = caption
  const follow = useFollowLink(event)
  const isEntrySelected = useApp(({ view }) => view.selection?.kind === 'entry')
  // A refused addition has two remedies, and both are always offered.
  const repairs = useRepairLinks(event)
  const links = [
    useOwnCopyLink(caption),
    ...repairs,
    ...useDiskFaultLinks(caption),
    useSnapshotLink(caption),
    useDefragmentLink(caption),
    useRotationLink(caption),
    useReplayLink(event),
    useAskForVotesLink(caption),
    useBytesLink(event ?? undefined),
  ]
  return (isEntrySelected ? [follow, ...links] : [...links, follow])
    .filter((link) => link !== null)
    .slice(0, repairs.length > 1 ? repairs.length : room)
    .map(({ label, onClick }) => (
      <button key={label} type="button" className={`${controls.link} ${styles.why}`} onClick={onClick}>
        {label}
      </button>
    ))
}

/** Offers to send a read that cannot finish again as a serializable one, under its caption or that of the fault in its way. */
function useOwnCopyLink({ event }: FrameCaption): CaptionLink | null {
  const t = useShortNames(useT('stage'))
  const session = useSession()
  const [hasActions, hidesHints, read] = [
    useHasActionBar(),
    useCapabilities().hidesHints,
    useApp(selectBlockedRead),
  ]
  if (read === null || !hasActions || hidesHints) return null
  const { request, what, to } = read
  if (event !== null && !('request' in event && event.request === request)) return null
  const input: Input = {
    kind: 'client',
    client: USER_CLIENT_NAME,
    request: { ...what, serializable: true },
    to: [to],
  }
  return {
    label: t('readOwnCopyOf', { name: to }),
    onClick: () => {
      passFocusToMember(to)
      playOffer(session, () => session.act(input))
    },
  }
}

/** Returns the user's last request if it is a linearizable read that its running member cannot finish, even after a timeout. */
function selectBlockedRead({ moment }: AppState) {
  const last = moment?.world.clients.find(({ name }) => name === USER_CLIENT_NAME)?.requests.at(-1)
  if (moment === null || last?.what.verb !== 'get' || last.what.serializable || last.state === 'ok')
    return null
  const { transit: _, ...sent } = last
  const obstacle = findRequestObstacle(
    last.state === 'waiting' ? last : { ...sent, state: 'waiting' },
    moment.world,
  )
  if (obstacle === null || obstacle.kind === 'down' || obstacle.kind === 'paused') return null
  return { request: last.request, what: last.what, to: last.to }
}

/** Offers a step toward a lost quorum, to resume a paused member, or to restart or remove the member because of which etcd has refused a new one. */
export function useRepairLinks(event: TraceEvent | null = null): readonly CaptionLink[] {
  const t = useShortNames(useT())
  const session = useSession()
  const [hasActions, hidesHints, isLive] = [useHasActionBar(), useCapabilities().hidesHints, useIsLive()]
  const [blocking, world] = [useApp(selectBlockingMember), useCoarseWorld()]
  const link = (label: string, member: Name | null, act: () => Promise<void>): CaptionLink => ({
    label,
    onClick: () => {
      passFocusToMember(member)
      playOffer(session, act)
    },
  })
  if (!hasActions || hidesHints || world === null) return []
  const isOfAddition =
    event === null ||
    event.kind === 'member-change-rejected' ||
    (event.kind === 'client-done' && event.what.verb === 'member-add')
  if (blocking !== null && isOfAddition)
    return [
      ...(isLive || !world.members.some((one) => one.name === blocking && canBringBack(one))
        ? []
        : [
            link(t('why.bringBackAndRetry', { name: blocking }), blocking, () =>
              session.addMember({ restarts: blocking }),
            ),
          ]),
      link(t('actions.removeMember', { name: blocking }), blocking, () => session.removeMember(blocking)),
    ]
  const { status, sets } = summarizeCluster(world)
  const paused = world.members.find((one) => one.status === 'paused')
  // A paused member has no power button that would bring it back.
  if (status !== 'no-quorum')
    return paused !== undefined && (event === null || event.kind === 'paused' || event.kind === 'election')
      ? [
          link(t('why.resume', paused), paused.name, () =>
            session.act({ kind: 'resume', member: paused.name }),
          ),
        ]
      : []
  if (sets.every(({ up, quorum }) => up.length >= quorum))
    return isNetworkFaulty(world)
      ? [link(t('why.reconnect'), world.cluster.leader, () => session.act({ kind: 'heal' }))]
      : []
  const stopped = world.members.findLast(
    (one) => canBringBack(one) && sets.some(({ names }) => names.includes(one.name)),
  )
  if (stopped === undefined) return []
  const input: Input =
    stopped.status === 'paused' ? { kind: 'resume', member: stopped.name } : createPowerInput(stopped)
  return [link(t('why.bringBack', stopped), stopped.name, () => session.act(input))]
}

/** Returns whether a member is stopped and would keep running. One whose data is lost or damaged must be replaced instead. */
function canBringBack({ status, unstarted, disk, needsRepair }: MemberView): boolean {
  if (
    status === 'down' &&
    (disk.isFull === true || disk.corruptSegment !== undefined || needsRepair === true)
  )
    return false
  return status === 'paused' || (status === 'down' && (unstarted || disk.segments.length > 0))
}

/** Offers the next steps for the disk fault that the caption is about. */
export function useDiskFaultLinks(caption: Pick<FrameCaption, 'subject' | 'event'>): readonly CaptionLink[] {
  const t = useShortNames(useT('why'))
  const session = useSession()
  const [hasActions, hidesHints] = [useHasActionBar(), useCapabilities().hidesHints]
  const [name, ...actions] = useApp((state): readonly [Name | null, ...DiskFaultAction[]] => {
    const { moment } = state
    const disk = moment && findCaptionedDisk(caption, moment.world)
    return moment && disk
      ? [disk.member, ...listDiskFaultActions(disk, moment.world, selectFsyncMicros(state))]
      : [null]
  })
  if (name === null || !hasActions || hidesHints) return []
  return actions.map((action) => ({
    label: t(`disk.${action}`, { name }),
    onClick: () => {
      passFocusToMember(name)
      playOffer(session, () => DISK_FAULT_ACTIONS[action](session, name))
    },
  }))
}

function selectBlockingMember({ moment, route }: AppState): Name | null {
  // Without a quorum, a removal cannot be committed either.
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

/** Offers *Ask for votes* for the member that is furthest behind. Every member that is behind also has it in its card. */
function useAskForVotesLink({ subject, event }: FrameCaption): CaptionLink | null {
  const t = useShortNames(useT('stage'))
  const session = useSession()
  const [hasActions, offer] = [useHasActionBar(), useVoteOffer()]
  const isCloseUp = useApp(({ view }) => view.stage.member !== null)
  // A member falls behind through faults and the writes that it misses.
  const isRelated = event === null ? subject !== 'request' : event.kind === 'crashed' || isWriteSuccess(event)
  if (offer === null || isCloseUp || !hasActions || !isRelated) return null
  const { name } = offer
  return {
    label: t('askForVotes', offer),
    onClick: () => {
      passFocusToMember(name)
      playOffer(session, () => session.askForVotes(name))
    },
  }
}

/** Offers the next step toward a snapshot's transfer, under the caption of a crashed member or of further writes that it misses. */
export function useSnapshotLink({
  subject,
  event,
}: Pick<FrameCaption, 'subject' | 'event'>): CaptionLink | null {
  const t = useShortNames(useT('why'))
  const session = useSession()
  const [hasActions, hidesHints, isLive] = [useHasActionBar(), useCapabilities().hidesHints, useIsLive()]
  const [name, next, lacksSeveral, isCompacted] = useApp(selectMissedEntry)
  const isRelated =
    subject === 'fault' || (lacksSeveral && (isWriteSuccess(event) || event?.kind === 'snapshot-saved'))
  if (!isRelated || name === null || !hasActions || hidesHints || isLive) return null
  return {
    label: t(isCompacted ? 'bringBack' : 'writeUntilSnapshot', { name }),
    onClick: () => {
      passFocusToMember(name)
      playOffer(session, () =>
        isCompacted ? session.act({ kind: 'restart', member: name }) : session.compactEntry(next),
      )
    },
  }
}

/** Returns a crashed member whose next entry the leader has compacted, or would after a burst of writes. */
function selectMissedEntry({
  moment,
}: AppState): readonly [member: Name | null, index: number, lacksSeveral: boolean, isCompacted: boolean] {
  const none = [null, 0, false, false] as const
  if (moment === null) return none
  const { world } = moment
  if (findClusterCondition(world).state !== 'down') return none
  const member = world.members.find(
    (one) => one.status === 'down' && !isRemovedMember(one) && canBringBack(one) && isLeftBehind(one, world),
  )
  if (member === undefined) return none
  const isCompacted = findCompactedNeed(member, world) !== null
  if (!isCompacted && world.cluster.maxLogEntries >= MAX_COMPACTING_WRITES) return none
  return [member.name, member.last.index + 1, findLogLag(member, world)?.committed !== 1, isCompacted]
}

function isWriteSuccess(event: TraceEvent | null): boolean {
  return event?.kind === 'client-done' && event.status === 'ok' && WRITES.has(event.what.verb)
}

/** Offers to defragment the opened member in the db view, under a compaction's captions, and then while it has free pages. */
export function useDefragmentLink({ event }: Pick<FrameCaption, 'event'>): CaptionLink | null {
  const t = useT('actions')
  const session = useSession()
  const { hasTabs } = useStageControls()
  const [hasActions, hidesHints] = [useHasActionBar(), useCapabilities().hidesHints]
  const [name, isFragmented] = useApp(selectFragmentation)
  const isRelated =
    event?.kind === 'rows-compacted' ||
    (event?.kind === 'client-done' && event.what.verb === 'compaction') ||
    (isFragmented && (event === null || event.kind === 'db-committed'))
  if (name === null || !isRelated || !hasActions || hidesHints) return null
  const input: Input = {
    kind: 'client',
    client: USER_CLIENT_NAME,
    request: { verb: 'defragment' },
    to: [name],
  }
  return {
    label: t('defragment'),
    onClick: () => {
      passFocusToMember(name)
      if (hasTabs) session.switchView('db', name)
      playOffer(session, () => session.act(input))
    },
  }
}

/** Commits copy the pages that they change, so even a new db file has this many free. */
const MIN_FREE_PAGES = 2

/** Returns the opened member if it can defragment, and whether its db has been compacted and has pages to return. */
function selectFragmentation(state: AppState): readonly [member: Name | null, isFragmented: boolean] {
  const { member: name, db } = selectStorage(state) ?? {}
  const member = state.moment?.world.members.find((one) => one.name === name)
  if (member?.status !== 'running' || member.isLearner || db == null) return [null, false]
  return [member.name, db.compacted > 0 && db.pages.freeCount > MIN_FREE_PAGES]
}

/** Offers to play the caption's event again, in the view that shows it best. */
function useReplayLink(event: TraceEvent | null): CaptionLink | null {
  const t = useT('why')
  const session = useSession()
  const { hasTabs } = useStageControls()
  const { offersReplays } = useCapabilities()
  const shown = useApp(({ view }) => view.stage.kind)
  const view = event && findReplayView(event)
  if (event === null || view === null || view === shown || !hasTabs || !offersReplays) return null
  return { label: t(`replay.${view}`), onClick: () => replay(session, event, view) }
}

/** Replays an event. Its link then goes, so the focus moves to the stage. */
function replay(session: Session, event: TraceEvent, view: ReplayView): void {
  passFocusToMember('member' in event ? event.member : null)
  void replayEvent(session, event, view)
}

/** Offers to replay a WAL rotation under the success of the writes that caused it, or under the WAL's own hint. */
function useRotationLink({ subject, event, text }: FrameCaption): CaptionLink | null {
  const t = useT('why')
  const session = useSession()
  const { hasTabs } = useStageControls()
  const { offersReplays } = useCapabilities()
  const rotation = useApp(selectRecentRotation)
  const isWalOpen = useApp(({ view }) => view.stage.kind === 'wal')
  const isWalHint = isWalOpen && subject === 'hint' && text !== ''
  if (rotation === null || !hasTabs || !offersReplays || !(isWriteSuccess(event) || isWalHint)) return null
  return { label: t('replayRotation'), onClick: () => replay(session, rotation, 'wal') }
}

/** Returns the latest rotation since the last action began: that of the member whose WAL is shown, or in the cluster anyone's. */
function selectRecentRotation(state: AppState): TraceEvent | null {
  const { kind, member } = state.view.stage
  if (member !== null && kind !== 'wal') return null
  const { pos, events = [] } = state.moment ?? {}
  const action = state.run.userActions.findLast((one) => one.pos.at <= (pos?.at ?? 0))
  const since = events.filter(({ at }) => at >= (action?.pos.at ?? Infinity))
  return since.findLast((one) => one.kind === 'wal-cut' && (member === null || one.member === member)) ?? null
}

/** In the inside view, opens Details at the bytes of the selection, or else of the caption's `event`. */
function useBytesLink(event: TraceEvent | undefined): CaptionLink | null {
  const t = useT('stage')
  const session = useSession()
  // The storage arrives after the view has opened. Until then, a click could not select a record.
  const hasStorage = useApp((state) => selectStorage(state) !== null)
  // The stage already spells out a selected row's key, which the Disk panel would take away.
  const hasRowKey = useApp(({ view }) => view.stage.kind === 'revisions' && view.selection?.kind === 'entry')
  if (!useStageControls().hasDetails || !hasStorage || hasRowKey) return null
  return { label: t('showBytes'), onClick: () => session.setView(findBytes(session.store.getState(), event)) }
}

/** The events whose bytes are in the db. */
const DB_EVENTS: ReadonlySet<TraceEvent['kind']> = new Set([
  'applied',
  'db-committed',
  'read-served',
  'rows-compacted',
  'defragmented',
  'leaf-split',
  'watch-notified',
])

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
  if (event !== undefined && DB_EVENTS.has(event.kind)) return openFile('snap/db', null)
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

/** Offers to follow the selected entry, or else the write that the captioned event is about. */
function useFollowLink(event: TraceEvent | null): CaptionLink | null {
  const t = useT('why')
  const session = useSession()
  const { offersReplays } = useCapabilities()
  const request = useApp((state) => (offersReplays ? selectWriteRequest(state, event) : null))
  return request === null ? null : { label: t('follow'), onClick: () => void session.followWrite(request) }
}

const WRITES: ReadonlySet<string> = new Set(['put', 'del', 'delete', 'txn'])
/** The number of entries up to a captioned one among which the user's write is looked for. */
const MAX_BATCH = 4

/** Returns the number of the request to offer for following, or null. */
function selectWriteRequest({ view, run, moment }: AppState, event: TraceEvent | null): number | null {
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
