/** Chooses the view and the emphasis of a plain story's steps from the events in them. */
import type { FlightMessageType } from '../../model/events/network.ts'
import type { TraceEvent } from '../../model/events/trace.ts'
import type { Emphasis, FeaturedPart } from '../../model/frames/emphasis.ts'
import { WORKLOAD_CLIENT_NAME } from '../../model/input/client-name.ts'
import type { Name } from '../../model/name.ts'
import { getStoryInsideView, getStoryLogsView, type StorySideViewSpec } from '../../story/page/side-view.ts'

/** Something that a step can be about. */
interface Topic {
  readonly test: (event: TraceEvent) => boolean
  /** The parts that are featured in this step. */
  readonly parts?: readonly FeaturedPart[]
  /** The parts that need room. All steps have them, so that the layout stays. */
  readonly room?: readonly FeaturedPart[]
  readonly messages?: readonly FlightMessageType[]
}

const is =
  (...kinds: readonly TraceEvent['kind'][]): Topic['test'] =>
  ({ kind }) =>
    kinds.includes(kind)

const APPENDS = ['MsgProp', 'MsgApp', 'MsgAppResp'] as const
const VOTES = ['MsgPreVote', 'MsgPreVoteResp', 'MsgVote', 'MsgVoteResp', 'MsgTimeoutNow'] as const

const CLUSTER_TOPICS = {
  election: { test: is('campaign', 'election'), parts: ['votes'], messages: [...VOTES, 'MsgHeartbeat'] },
  failure: { test: is('crashed', 'paused'), room: ['quorum'] },
  lostQuorum: { test: is('quorum-lost'), messages: ['MsgHeartbeat'] },
  partition: { test: is('partitioned', 'link-cut') },
  membership: { test: is('configured', 'member-change-rejected'), room: ['quorum'], messages: APPENDS },
  catchUp: {
    test: is('started', 'append-rejected', 'truncated', 'snapshot-sent', 'snapshot-restored'),
    messages: ['MsgApp', 'MsgSnap'],
  },
  write: { test: (event) => event.kind === 'proposed' || isClientEntry(event), messages: APPENDS },
  read: {
    test: is('read-index'),
    messages: ['MsgReadIndex', 'MsgReadIndexResp', 'MsgHeartbeat', 'MsgHeartbeatResp'],
  },
} satisfies Record<string, Topic>

/** The topics inside a member, with the close-up that shows each. The first one in a step chooses its view. */
const STORAGE_TOPICS: readonly (Topic & { readonly view: string })[] = [
  { view: 'db', test: is('defragmented') },
  { view: 'revisions', test: is('rows-compacted') },
  { view: 'wal', test: (event) => event.kind === 'purged' && event.path.endsWith('.wal'), room: ['purge'] },
  { view: 'wal', test: is('snapshot-saved'), room: ['snapshot'] },
  { view: 'wal', test: is('wal-cut'), room: ['rotation'] },
]
const REPLAY: Topic = { test: is('memory-lost', 'replayed'), room: ['replay'] }

/** In a story about the cluster, a step with fewer requests fills a WAL only by chance. */
const MIN_BURST = 5

export interface PlainStep {
  readonly events: readonly TraceEvent[]
  readonly sideView: StorySideViewSpec
  /** The leader at the end of the step. */
  readonly leader: Name | undefined
}

/** Gives each step of a story without `show` lines a view in which its events can be seen. */
export function chooseViews<Step extends PlainStep>(steps: readonly Step[]): readonly Step[] {
  const all = steps.flatMap(({ events }) => events)
  const { election, partition, membership } = CLUSTER_TOPICS
  const needsRing = all.some(partition.test) || all.some(membership.test)
  if (!needsRing && all.some(is('snapshot-sent')))
    return steps.map((step) => ({ ...step, sideView: { view: 'log', args: [] } }))

  const restarted = all.find((event) => event.kind === 'replayed')?.member
  const isAboutCluster =
    needsRing ||
    all.some((event) => election.test(event) || (event.kind === 'crashed' && event.member !== restarted))
  const preferred = restarted ?? steps[0]?.leader
  const views = steps.map(({ events }): StorySideViewSpec | undefined => {
    const topic = STORAGE_TOPICS.find(({ test }) => events.some(test))
    if (topic === undefined) return undefined
    const isBurst = listRequests(events).length >= MIN_BURST
    if (isAboutCluster && topic.view === 'wal' && (!isBurst || events.some(election.test))) return undefined
    const members = events.flatMap((event) => (topic.test(event) && 'member' in event ? event.member : []))
    return { view: topic.view, args: [members.find((name) => name === preferred) ?? members[0] ?? ''] }
  })
  return steps.map((step, i) => {
    // A story about storage stays inside, where its other steps lead up to an event or follow from it.
    const nearest = isAboutCluster
      ? views[i]
      : (views.slice(0, i + 1).findLast(Boolean) ?? views.find(Boolean))
    return { ...step, sideView: nearest ?? step.sideView }
  })
}

/** Returns the emphasis of one of a story's steps. */
export function chooseEmphasis(step: PlainStep, steps: readonly PlainStep[]): Partial<Emphasis> {
  const { sideView } = step
  // A step in which nothing happens comments on the picture before it.
  const { events } = steps.slice(0, steps.indexOf(step) + 1).findLast((one) => one.events.length > 0) ?? step
  const all = steps.flatMap((one) => (one.sideView.view === sideView.view ? one.events : []))
  const requests = listRequests(events)
  const opened = getStoryInsideView(sideView)
  if (opened !== null) {
    const own = all.filter((event) => 'member' in event && event.member === opened.member)
    const parts: readonly FeaturedPart[] =
      opened.focus === 'revisions' ? ['history', 'db-rows'] : listRoom([...STORAGE_TOPICS, REPLAY], own)
    const hasFailure = events.some((event) => event.kind === 'client-done' && event.status !== 'ok')
    return {
      mode: 'spotlight',
      parts: sideView.parts ?? parts,
      messages: hasFailure ? ['ClientRequest'] : [],
      requests,
    }
  }

  const { election, partition, membership, catchUp, write } = CLUSTER_TOPICS
  const topics = Object.values<Topic>(CLUSTER_TOPICS).filter(({ test }) => events.some(test))
  const messages = topics.flatMap((topic) => topic.messages ?? [])
  const isRing = getStoryLogsView(sideView) === null
  // Each side of a partition has a count of its own, and a figure has taken the room beside the ring.
  const hasRoom = sideView.view === 'nothing' && (all.some(membership.test) || !all.some(partition.test))
  const isLeaderless = topics.includes(election) || step.leader === undefined
  const isAboutLogs = requests.length > 0 || topics.includes(catchUp) || topics.includes(write)
  const behind = new Set(events.flatMap(findMemberBehind))
  const [subject] = behind.size === 1 && requests.length === 0 && !topics.includes(election) ? behind : []
  return {
    mode: 'spotlight',
    parts: [
      'cuts',
      ...(sideView.parts ?? []),
      ...topics.flatMap((topic) => topic.parts ?? []),
      ...(hasRoom ? listRoom(Object.values(CLUSTER_TOPICS), all) : []),
      ...(isLeaderless && !isAboutLogs ? (['timers'] as const) : []),
    ],
    messages: [
      ...new Set(messages.length + requests.length === 0 && isRing ? (['MsgHeartbeat'] as const) : messages),
      'ClientRequest',
      'ClientReply',
    ],
    requests,
    ...(subject !== undefined && { subject }),
  }
}

function listRoom(topics: readonly Topic[], events: readonly TraceEvent[]): readonly FeaturedPart[] {
  return [...new Set(topics.flatMap(({ test, room = [] }) => (events.some(test) ? room : [])))]
}

/** Returns the requests that these events send or decide, without the background traffic. */
function listRequests(events: readonly TraceEvent[]): readonly number[] {
  const concerns = is('client-sent', 'client-done', 'stream-response', 'write-lost', 'write-committed')
  const requests = events.flatMap((event) =>
    concerns(event) && 'request' in event && !('client' in event && event.client === WORKLOAD_CLIENT_NAME)
      ? event.request
      : [],
  )
  return [...new Set(requests)]
}

function isClientEntry(event: TraceEvent): boolean {
  return event.kind === 'applied' && event.change !== undefined
}

function findMemberBehind(event: TraceEvent): readonly Name[] {
  if (event.kind === 'snapshot-sent') return [event.to]
  return CLUSTER_TOPICS.catchUp.test(event) && 'member' in event ? [event.member] : []
}
