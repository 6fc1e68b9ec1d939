/** Checks the cause of each failed or waiting request, against a state that is rebuilt from the trace alone. */
import type { TraceEvent, TraceEventOf } from '../../../src/model/events/trace.ts'
import type { RequestObstacle } from '../../../src/model/frames/request-cause.ts'
import type { MemberView } from '../../../src/model/frames/world.ts'
import type { SimInputOfKind } from '../../../src/model/input/input.ts'
import type { PageSample } from './random-play.tsx'

/** A message that takes longer than this is slow. */
const SLOW_FLIGHT_MICROS = 500_000

/** The voters from the entry at `index` on. `outgoing` is empty outside a joint configuration. */
interface VoterConfig {
  readonly index: number
  readonly voters: readonly string[]
  readonly outgoing: readonly string[]
}

/** The cluster and one request after an event, rebuilt from the trace alone. */
class ReplayedState {
  private readonly request: number
  readonly members = new Map<string, { status: MemberView['status']; leads: boolean; lead: string | null }>()
  readonly slowDisks = new Set<string>()
  /** The leaders that have committed an entry since their election. */
  readonly hasCommitted = new Set<string>()
  isLossy = false
  /** The member that the client has asked. */
  to = ''
  /** The latest message that carried the request to a leader. */
  forward: TraceEventOf<'sent'> | null = null
  /** The member to which the request itself was last passed on, as a lease request is. */
  relayedTo: string | undefined
  isDropped = false
  isRetried = false
  hasReachedLeader = false
  hasArrived = false
  /** Whether the latest ReadIndex request of the request's member, or its response, was dropped. */
  hasLostReadIndex = false
  isAnswered = false
  /** Whether the member was down at some time since the client turned to it. */
  hasFoundDown = false
  isClientStalled = false
  /** The members that have answered any client since they started. */
  readonly hasReplied = new Set<string>()
  /** The member of each defragmentation that has no reply yet, by request. */
  readonly defrags = new Map<number, string>()
  private client = ''
  private delivery = -1
  /** The entry's term, or null while no leader has appended it. */
  term: number | null = null
  /** The latest term in which a leader has committed. */
  committedTerm = 0
  private readonly configs: VoterConfig[] = [{ index: 0, voters: [], outgoing: [] }]
  /** Each member's applied index, which selects the configuration that it counts by. */
  private readonly applied = new Map<string, number>()
  /** How long each message in flight takes, by its number. */
  private readonly flightMicros = new Map<number, number>()
  private readonly pendingDelays: SimInputOfKind<'delay-next'>[] = []
  private groups: readonly (readonly string[])[] = []
  private readonly cuts = new Set<string>()

  constructor(request: number) {
    this.request = request
  }

  observe(event: TraceEvent): void {
    const member = 'member' in event ? this.members.get(event.member ?? '') : undefined
    this.observeVoters(event)
    this.observeFlights(event)
    this.observeClients(event)
    switch (event.kind) {
      case 'started':
        return void this.members.set(event.member, { status: 'running', leads: false, lead: null })
      case 'crashed':
      case 'stopped':
        return void this.members.set(event.member, { status: 'down', leads: false, lead: null })
      case 'paused':
      case 'resumed':
        return void (member!.status = event.kind === 'paused' ? 'paused' : 'running')
      case 'role':
        this.hasCommitted.delete(event.member)
        return void Object.assign(member ?? {}, { leads: event.to === 'leader', lead: event.lead })
      case 'lead':
        return void Object.assign(member ?? {}, { lead: event.lead })
      case 'partitioned':
        return void (this.groups = event.groups)
      case 'healed':
        this.groups = []
        return this.cuts.clear()
      case 'link-cut':
        return void this.cuts.add(`${event.from} ${event.to}`)
      case 'link-restored':
        return void this.cuts.delete(`${event.from} ${event.to}`)
      case 'committed':
        if (!event.leads) return
        this.committedTerm = event.term
        return void this.hasCommitted.add(event.member)
      case 'input': {
        const { input } = event
        if (input.kind === 'loss') this.isLossy = input.permille > 0
        // An fsync that is under way stays slow.
        if (input.kind === 'slow-disk' && input.micros > 10_000) this.slowDisks.add(input.member)
        return
      }
      default:
        return this.observeRequest(event)
    }
  }

  statusOf(name: string | undefined): MemberView['status'] {
    return this.members.get(name ?? '')?.status ?? 'down'
  }

  listRunning(): readonly string[] {
    return [...this.members.keys()].filter((name) => this.statusOf(name) === 'running')
  }

  listLeaders(): readonly string[] {
    return this.listRunning().filter((name) => this.members.get(name)!.leads)
  }

  canSend(from: string, to: string): boolean {
    const [here, there] = [from, to].map((name) => this.groups.find((group) => group.includes(name)))
    return !this.cuts.has(`${from} ${to}`) && (here === there || here === undefined || there === undefined)
  }

  lacksMajority(name: string): boolean {
    const reached = this.listRunning().filter((peer) => this.canSend(name, peer) && this.canSend(peer, name))
    const { voters, outgoing } = this.configs.findLast(({ index }) => index <= (this.applied.get(name) ?? 0))!
    return [voters, outgoing].some(
      (list) => list.length > 0 && list.filter((one) => reached.includes(one)).length * 2 <= list.length,
    )
  }

  isVoter(name: string): boolean {
    return this.configs.at(-1)!.voters.includes(name)
  }

  hasSlowFlight(): boolean {
    return [...this.flightMicros.values()].some((micros) => micros > SLOW_FLIGHT_MICROS)
  }

  private observeClients(event: TraceEvent): void {
    if (this.to !== '' && this.statusOf(this.to) === 'down') this.hasFoundDown = true
    if (event.kind === 'started') this.hasReplied.delete(event.member)
    if (event.kind === 'client-sent' && event.request === this.request) this.client = event.client
    if (event.kind === 'client-sent' && event.what.verb === 'defragment')
      this.defrags.set(event.request, event.to)
    if (event.kind === 'input' && event.input.kind === 'stall' && event.input.client === this.client)
      this.isClientStalled = event.input.stalled
    if (event.kind === 'received' && event.msg === this.delivery) this.hasArrived = true
    if (event.kind === 'sent' || event.kind === 'dropped') {
      const asker = { MsgReadIndex: event.from, MsgReadIndexResp: event.to }[event.type as string]
      if (asker === this.to) this.hasLostReadIndex = event.kind === 'dropped'
    }
    if (event.kind !== 'sent') return
    if (event.type === 'ClientReply') {
      this.hasReplied.add(event.from)
      this.defrags.delete(event.request)
    }
    if (event.request !== this.request) return
    if (event.type === 'ClientReply') this.isAnswered = true
    if (event.type === 'ClientRequest' && event.from === this.client)
      [this.delivery, this.hasArrived, this.isAnswered] = [event.msg, false, false]
  }

  private observeVoters(event: TraceEvent): void {
    const latest = this.configs.at(-1)!
    if (event.kind === 'started') {
      if (event.at === 0)
        this.configs[0] = { ...latest, voters: [...new Set([...latest.voters, event.member])] }
      // A member that starts replays its log up to its commit index.
      this.applied.set(event.member, event.commit)
    }
    if (event.kind === 'applied' || event.kind === 'snapshot-restored')
      this.applied.set(event.member, event.index)
    if (event.kind === 'joint') this.configs.push(event)
    if (event.kind !== 'configured') return
    const { index, change, subject } = event
    const others = latest.voters.filter((name) => name !== subject)
    if (change === 'removed') this.configs.push({ ...latest, index, voters: others })
    if (change === 'added' || change === 'promoted')
      this.configs.push({ ...latest, index, voters: [...others, subject] })
  }

  private observeFlights(event: TraceEvent): void {
    const { flightMicros, pendingDelays } = this
    if (event.kind === 'received' || event.kind === 'dropped') flightMicros.delete(event.msg)
    if (event.kind === 'sent') {
      const i = pendingDelays.findIndex(
        ({ type, from, to }) =>
          event.why === null && type === event.type && from === event.from && to === event.to,
      )
      const delay = i < 0 ? 0 : pendingDelays.splice(i, 1)[0]!.micros
      flightMicros.set(event.msg, event.arrivesAt - event.at + delay)
    }
    if (event.kind !== 'input') return
    const { input } = event
    if (input.kind === 'delay-next') pendingDelays.push(input)
    if (input.kind === 'delay' && flightMicros.has(input.message))
      flightMicros.set(input.message, flightMicros.get(input.message)! + input.micros)
  }

  private observeRequest(event: TraceEvent): void {
    if (event.kind === 'dropped' && event.sent === this.forward?.id) this.isDropped = true
    if (event.kind === 'received' && event.sent === this.forward?.id)
      this.hasReachedLeader = this.listLeaders().includes(this.forward.to)
    if (event.kind === 'appended' && event.own)
      this.term = event.entries.find(({ asked }) => asked?.request === this.request)?.term ?? this.term
    if (!('request' in event) || event.request !== this.request) return
    if (event.kind === 'client-sent' || event.kind === 'client-retry') this.to = event.to ?? this.to
    if (event.kind === 'client-retry') [this.isDropped, this.isRetried] = [false, true]
    if (event.kind === 'sent' && event.type === 'ClientRequest' && this.members.has(event.from))
      this.relayedTo = event.to
    if (event.kind === 'proposed') this.hasReachedLeader = event.outcome === 'appended'
    if (event.kind === 'proposal-dropped') this.isDropped = true
    if (event.kind === 'sent' && (event.type === 'MsgProp' || event.type === 'MsgReadIndex'))
      [this.forward, this.isDropped] = [event, false]
  }
}

/** What the words of each obstacle claim. */
const OBSTACLE_CLAIMS: Readonly<
  Record<
    RequestObstacle['kind'],
    (state: ReplayedState, obstacle: { member: string; peer?: string }) => boolean
  >
> = {
  down: (state) => state.statusOf(state.to) === 'down',
  paused: (state) => state.statusOf(state.to) === 'paused',
  'peer-paused': (state, { peer }) =>
    state.statusOf(peer) === 'paused' &&
    [state.forward?.to, state.relayedTo, state.members.get(state.to)?.lead].includes(peer),
  'no-majority': (state) => state.lacksMajority(state.to),
  deaf: (state) => state.listRunning().every((peer) => peer === state.to || !state.canSend(peer, state.to)),
  'leader-unheard': (state) => state.listLeaders().some((leader) => !state.canSend(leader, state.to)),
  'leader-unreachable': (state) => state.listLeaders().some((leader) => !state.canSend(state.to, leader)),
  'stuck-leader': (state, { member }) => state.listLeaders().includes(member) && state.lacksMajority(member),
  'no-leader': (state) => !hasWorkingLeader(state),
  'leader-changed': (state) => state.term !== null && !hasWorkingLeader(state),
  'slow-disk': (state, { member }) => state.slowDisks.has(member),
  overwritten: ({ term, committedTerm }) => term !== null && committedTerm > term,
  'proposal-lost': ({ isDropped, isRetried, term, committedTerm }) =>
    isDropped && (term === null || (isRetried && committedTerm > term)),
  'awaits-retry': ({ isDropped, term, committedTerm }) =>
    isDropped || (term !== null && committedTerm > term),
  'change-ignored': ({ hasReachedLeader, isDropped, term }) =>
    hasReachedLeader && !isDropped && term === null,
  'read-index-lost': ({ hasLostReadIndex }) => hasLostReadIndex,
  'read-deferred': (state, { peer = '' }) =>
    state.listLeaders().includes(peer) && !state.hasCommitted.has(peer),
  'slow-network': (state) => state.hasSlowFlight(),
  'message-loss': ({ isLossy }) => isLossy,
  'client-stalled': ({ isClientStalled }) => isClientStalled,
  connection: ({ hasFoundDown }) => hasFoundDown,
  'connection-lost': (state) => state.statusOf(state.to) === 'down',
  startup: (state) => !state.hasReplied.has(state.to),
  defrag: (state, { member }) => [...state.defrags.values()].includes(member),
  learner: (state) => !state.isVoter(state.to),
  delivery: ({ hasArrived }) => !hasArrived,
  reply: ({ isAnswered }) => isAnswered,
  forward: ({ forward, relayedTo }, { peer }) => [forward?.to, relayedTo].includes(peer),
  commit: ({ term }) => term !== null,
  'credentials-dropped': ({ relayedTo }) => relayedTo !== undefined,
  apply: isInServer,
  fsync: isInServer,
  leader: isInServer,
  'read-index': isInServer,
  alarm: isInServer,
  lease: isInServer,
  compaction: isInServer,
  transfer: isInServer,
}

/** The trace does not show in which queue a member holds a request, only that it has it. */
function isInServer({ hasArrived, isAnswered }: ReplayedState): boolean {
  return hasArrived && !isAnswered
}

/** Returns whether the request's member follows, or is, a running leader that reaches it and a majority. */
function hasWorkingLeader(state: ReplayedState): boolean {
  const lead = state.members.get(state.to)?.lead ?? ''
  return state.listLeaders().includes(lead) && state.canSend(lead, state.to) && !state.lacksMajority(lead)
}

/** The obstacles that say where a request's message went, which the world does not show. */
const FATES: readonly RequestObstacle['kind'][] = [
  'peer-paused',
  'proposal-lost',
  'awaits-retry',
  'change-ignored',
  'read-index-lost',
  'slow-network',
  'connection',
  'defrag',
]

/** Returns whether the history so far bears out what a waiting request's obstacle says of its message. */
export function isFateTrue(
  request: number,
  obstacle: RequestObstacle,
  listHistory: PageSample['listHistory'],
): boolean {
  if (!FATES.includes(obstacle.kind)) return true
  const state = new ReplayedState(request)
  for (const event of listHistory()) state.observe(event)
  return OBSTACLE_CLAIMS[obstacle.kind](state, obstacle)
}

/** Returns whether an obstacle held at some time between the sending of a request and its end. */
export function hasObstacleHeld(
  request: number,
  obstacle: RequestObstacle,
  history: readonly TraceEvent[],
): boolean {
  const state = new ReplayedState(request)
  const isOfPeer = ['stuck-leader', 'slow-disk', 'proposal-lost'].includes(obstacle.kind)
  for (const [i, event] of history.entries()) {
    state.observe(event)
    const isEnd = event.kind === 'client-done' && event.request === request
    // Halfway through a step, the state is incomplete.
    const isSettled = isEnd || history[i + 1]?.at !== event.at || history[i + 1]?.seq !== event.seq
    const isNamed = isOfPeer ? state.to !== '' : state.to === obstacle.member
    if (isSettled && isNamed && OBSTACLE_CLAIMS[obstacle.kind](state, obstacle)) return true
    if (isEnd) break
  }
  return false
}

/**
 * Returns the user's requests that got no reply, and have no cause or a false one. An error is its own cause.
 * @param checked The requests that earlier samples of the run have shown. It is added to.
 */
export function listFalseCauses({ world, listHistory }: PageSample, checked: Set<string>): readonly string[] {
  return world.clients
    .flatMap(({ requests }) => requests)
    .filter(({ isForeground, state }) => isForeground && ['timeout', 'lost', 'unavailable'].includes(state))
    .flatMap(({ request, what, to, state, sentAt, doneAt, status }) => {
      const obstacle = status !== undefined && 'obstacle' in status ? status.obstacle : null
      const text = `${what.verb} ${request} to ${to}, from ${sentAt} to ${doneAt}: ${state}, cause ${JSON.stringify(obstacle)}`
      if (checked.has(text)) return []
      checked.add(text)
      return obstacle !== null && hasObstacleHeld(request, obstacle, listHistory()) ? [] : [text]
    })
}
