/** Chooses the view and the emphasis of a plain story's steps from their milestones. */
import type { Milestone } from '../../model/activities/activity.ts'
import { getMilestoneRow, type MilestoneName } from '../../model/activities/milestones.ts'
import type { FlightMessageType } from '../../model/events/network.ts'
import type { TraceEvent } from '../../model/events/trace.ts'
import type { Emphasis, FeaturedPart } from '../../model/frames/emphasis.ts'
import { STAGE_LAYERS } from '../../model/frames/layers.ts'
import { WORKLOAD_CLIENT_NAME } from '../../model/input/client-name.ts'
import { isReadOnlyRequest } from '../../model/input/client-request.ts'
import type { Name } from '../../model/name.ts'
import { getStoryInsideView, getStoryLogsView, type StorySideViewSpec } from '../../story/page/side-view.ts'

/** Something that a step can be about. */
interface Topic {
  readonly test: (milestone: Milestone) => boolean
  /** The parts that need room. All steps have them, so that the layout stays. */
  readonly room?: readonly FeaturedPart[]
  readonly messages?: readonly FlightMessageType[]
}

const is =
  (...names: readonly MilestoneName[]): Topic['test'] =>
  ({ name }) =>
    names.includes(name)

const APPENDS = ['MsgProp', 'MsgApp', 'MsgAppResp'] as const
const VOTES = ['MsgPreVote', 'MsgPreVoteResp', 'MsgVote', 'MsgVoteResp', 'MsgTimeoutNow'] as const

const CLUSTER_TOPICS = {
  election: { test: is('won', 'votes-requested'), messages: VOTES },
  failure: { test: is('crashed', 'paused', 'stopped', 'fatal-exit', 'quorum-lost'), room: ['quorum'] },
  partition: { test: is('partitioned') },
  cut: { test: is('link-cut'), room: ['cuts'] },
  membership: { test: is('change-sent'), messages: APPENDS },
  catchUp: {
    test: is('started', 'log-empty', 'append-rejected', 'truncated', 'snapshot-sent', 'snapshot-restored'),
    messages: ['MsgApp', 'MsgSnap'],
  },
  write: {
    test: ({ event }) => event.kind === 'client-sent' && !isReadOnlyRequest(event.what),
    messages: APPENDS,
  },
  read: {
    test: is('read-index'),
    messages: ['MsgReadIndex', 'MsgReadIndexResp', 'MsgHeartbeat', 'MsgHeartbeatResp'],
  },
} satisfies Record<string, Topic>

const isQuotaAlarm: Topic['test'] = ({ event }) => event.kind === 'alarm' && event.alarm === 'NOSPACE'

/** The topics inside a member, with the close-up that shows each. The first one in a step chooses its view. */
const STORAGE_TOPICS: readonly (Topic & { readonly view: string })[] = [
  { view: 'db', test: is('defragmenting', 'defragmented') },
  { view: 'db', test: isQuotaAlarm },
  { view: 'revisions', test: is('rows-compacted') },
  { view: 'wal', test: is('purged') },
  { view: 'wal', test: is('snapshot-saved', 'snapshot-saved-again') },
  { view: 'wal', test: is('wal-cut', 'wal-cut-again') },
]

/** In a story about the cluster, a step with fewer requests fills a WAL only by chance. */
const MIN_BURST = 5
/** More heartbeats than this per follower are hurried so much that they would only flicker. */
const MAX_HEARTBEATS = 8

export interface PlainStep {
  readonly milestones: readonly Milestone[]
  /** Has the heartbeats and the responses on streams, which are no milestones. */
  readonly events: readonly TraceEvent[]
  readonly sideView: StorySideViewSpec
  readonly isQuestion: boolean
  /** The leader at the end of the step. */
  readonly leader: Name | undefined
}

/** Gives each step of a story without `show` lines a view in which its events can be seen. */
export function chooseViews<Step extends PlainStep>(steps: readonly Step[]): readonly Step[] {
  const all = steps.flatMap(({ milestones }) => milestones)
  const { election, partition, membership } = CLUSTER_TOPICS
  const needsRing = all.some(partition.test) || all.some(membership.test)
  const isAboutLogs = !needsRing && all.some(is('snapshot-sent'))

  const restarted = findMember(all.find(is('replayed')))
  const isAboutCluster =
    needsRing ||
    isAboutLogs ||
    all.some((one) => election.test(one) || (one.name === 'crashed' && findMember(one) !== restarted))
  // The writes that fill a db also rotate the WAL, which is then beside the point.
  const topics = STORAGE_TOPICS.filter(({ view }) => view !== 'wal' || !all.some(isQuotaAlarm))
  const preferred = restarted ?? steps[0]?.leader
  const views = steps.map(({ events, milestones }): StorySideViewSpec | undefined => {
    // A member that catches up only repeats what the others have done.
    if (milestones.some(CLUSTER_TOPICS.catchUp.test) && listRequests(events).length === 0) return undefined
    const topic = topics.find(({ test }) => milestones.some(test))
    if (topic === undefined) return undefined
    const isBurst = listRequests(events).length >= MIN_BURST
    if (isAboutCluster && topic.view === 'wal' && (!isBurst || isAboutLogs || milestones.some(election.test)))
      return undefined
    const members = milestones.filter(topic.test).map(findMember)
    return { view: topic.view, args: [members.find((name) => name === preferred) ?? members[0] ?? ''] }
  })
  return steps.map((step, i) => {
    // A story about storage stays inside, where its other steps lead up to an event or follow from it.
    const nearest = isAboutCluster
      ? views[steps.slice(0, i + 1).findLastIndex(({ events }) => events.length > 0)]
      : (views.slice(0, i + 1).findLast(Boolean) ?? views.find(Boolean))
    return { ...step, sideView: nearest ?? (isAboutLogs ? { view: 'logs', args: [] } : step.sideView) }
  })
}

/** Returns the emphasis of one of a story's steps. */
export function chooseEmphasis(step: PlainStep, steps: readonly PlainStep[]): Partial<Emphasis> {
  const { sideView } = step
  const index = steps.indexOf(step)
  // A step in which nothing happens comments on the picture before it.
  const shown = steps.slice(0, index + 1).findLast((one) => one.events.length > 0) ?? step
  const { events, milestones } = shown
  const all = steps.flatMap((one) => (one.sideView.view === sideView.view ? one.milestones : []))
  const opened = getStoryInsideView(sideView)
  const isElectionNext =
    !step.isQuestion && step.leader === undefined && steps.slice(index + 1, index + 2).some(isAboutTimers)
  const chosen =
    opened === null ? emphasizeCluster(sideView, shown, all, isElectionNext) : emphasizeMember(events)
  const isAboutStorage = steps.some((one) => getStoryInsideView(one.sideView) !== null)
  // Campaigns that cannot win would distract from a request.
  const hidesVotes =
    opened === null && listRequests(events).length > 0 && !milestones.some(CLUSTER_TOPICS.election.test)
  const hidden = [!isAboutStorage && 'wal', hidesVotes && 'votes'].filter(Boolean)
  return {
    mode: 'spotlight',
    ...(hidden.length > 0 && { layers: STAGE_LAYERS.filter((layer) => !hidden.includes(layer)) }),
    requests: listRequests(events),
    ...chosen,
    ...(sideView.parts && { parts: sideView.parts }),
  }
}

/** A close-up finds its own parts. Of the messages, it keeps only a client's, if a step has a result to show. */
function emphasizeMember(events: readonly TraceEvent[]): Partial<Emphasis> {
  const hasAnswer = events.some(
    (event) => event.kind === 'client-done' && (event.status !== 'ok' || event.what.verb === 'get'),
  )
  return { messages: hasAnswer ? ['ClientRequest'] : [] }
}

/** `all` are the milestones of every step in this view. */
function emphasizeCluster(
  sideView: StorySideViewSpec,
  step: PlainStep,
  all: readonly Milestone[],
  isElectionNext: boolean,
): Partial<Emphasis> {
  const { events, milestones } = step
  const { election, partition, cut, membership } = CLUSTER_TOPICS
  const topics = Object.values<Topic>(CLUSTER_TOPICS)
  const heartbeats = events.flatMap((event) =>
    event.kind === 'received' && event.type === 'MsgHeartbeat' ? event.to : [],
  )
  const hidesHeartbeats =
    getStoryLogsView(sideView) !== null || heartbeats.length > MAX_HEARTBEATS * new Set(heartbeats).size
  // Each side of a partition has a count of its own, and a figure takes the room beside the ring.
  // A membership change shows its own quorum when it happens.
  const hasSeats = sideView.view === 'cluster' && ![partition, membership].some(({ test }) => all.some(test))
  const room = listRoom(topics, all).filter((part) => hasSeats || part !== 'quorum')
  // The old leader would show the votes of its own election: beside a rival, or against voters that have since changed.
  const votes = [partition, cut, membership].some(({ test }) => all.some(test)) ? [] : (['votes'] as const)
  if (!isAboutEntries(step))
    return {
      parts: isElectionNext || isAboutTimers(step) ? [...room, 'timers', ...votes] : room,
      messages: ['ClientRequest', ...VOTES, ...(hidesHeartbeats ? [] : (['MsgHeartbeat'] as const))],
    }
  const count = listRequests(events).length
  const messages = topics.flatMap((topic) => (milestones.some(topic.test) ? (topic.messages ?? []) : []))
  const behind = new Set(milestones.flatMap(findMemberBehind))
  const [subject] = behind.size === 1 && count === 0 && !milestones.some(election.test) ? behind : []
  return {
    parts: room,
    // The responses to a burst would only flicker.
    messages: [...new Set(['ClientRequest', 'ClientReply', ...messages] as const)].filter(
      (type) => count < MIN_BURST || (type !== 'ClientReply' && type !== 'MsgAppResp'),
    ),
    ...(subject !== undefined && { subject }),
  }
}

function isAboutEntries({ events, milestones }: PlainStep): boolean {
  const { catchUp, membership, write } = CLUSTER_TOPICS
  return (
    listRequests(events).length > 0 || [catchUp, membership, write].some(({ test }) => milestones.some(test))
  )
}

function isAboutTimers(step: PlainStep): boolean {
  const elections = step.milestones
    .filter((one) => getMilestoneRow(one).kind === 'election')
    .map(({ event }) => event)
  const isTransfer = elections.some((event) => event.kind === 'campaign' && event.type === 'transfer')
  return (
    elections.some(({ kind }) => kind === 'campaign' || kind === 'election') &&
    !isTransfer &&
    !isAboutEntries(step)
  )
}

function listRoom(topics: readonly Topic[], milestones: readonly Milestone[]): readonly FeaturedPart[] {
  return [...new Set(topics.flatMap(({ test, room = [] }) => (milestones.some(test) ? room : [])))]
}

/** Returns the requests that these events send or decide, without the background traffic. */
function listRequests(events: readonly TraceEvent[]): readonly number[] {
  const kinds = ['client-sent', 'client-done', 'stream-response', 'write-lost', 'write-committed']
  const requests = events.flatMap((event) =>
    kinds.includes(event.kind) &&
    'request' in event &&
    !('client' in event && event.client === WORKLOAD_CLIENT_NAME)
      ? event.request
      : [],
  )
  return [...new Set(requests)]
}

function findMember(milestone: Milestone | undefined): Name | undefined {
  return milestone !== undefined && 'member' in milestone.event ? milestone.event.member : undefined
}

function findMemberBehind(milestone: Milestone): Name | readonly Name[] {
  if (milestone.event.kind === 'snapshot-sent') return milestone.event.to
  return CLUSTER_TOPICS.catchUp.test(milestone) ? (findMember(milestone) ?? []) : []
}
