import type { Id64 } from '../../../src/base/id64.ts'
import type { LogPoint } from '../../../src/model/pb/raft-state.ts'
import type { Name } from '../../../src/model/input/input.ts'
import type { SimMicros } from '../../../src/model/position.ts'
import type { EntryFacts, TraceEvent, TraceOf } from '../../../src/model/events/trace.ts'
import { Disk } from '../../../src/etcd/disk/disk.ts'
import type { RaftStatus } from '../../../src/etcd/raft/status.ts'
import { CommittedLog } from '../../../src/sim/cluster/checkers/committed-log.ts'
import type { MemberStatus } from '../../../src/sim/cluster/member.ts'
import type { Simulation } from '../../../src/sim/cluster/simulation.ts'

/** A run right after one of its steps: what a claim about that step is held against. */
export interface Seen {
  readonly sim: Simulation
  /** What was committed so far, by whichever leader. */
  readonly committed: CommittedLog
  /** The highest index that was ever committed, also where that is lost. */
  readonly everCommitted: number
  /** What a member was before the step. */
  readonly before: (member: Name) => Was
  /** A member's Raft state now if it leads, or else at the end of the last step in which it led. */
  asLeader(member: Name): RaftStatus | undefined
  /** When a leader's election timer last restarted before this step. That begins its CheckQuorum interval. */
  timerStartedAt(member: Name): SimMicros
  /** Whether a lone voter applied this entry before it was on its disk (etcd's issue 14370). */
  wasAppliedUnsaved(entry: LogPoint): boolean
  /** How a client's request began. */
  asked(request: number): TraceOf<'client-sent'> | undefined
  /** The member that had a client's request before the step. */
  readonly hadRequest: (request: number) => Name | undefined
  /** When the server was to end it, as it stood before the step. */
  deadlineOf(request: number): SimMicros
  /** What was committed when a read began; what is read may not be older. */
  knownWhenRead(request: number): number
  /** The entry that a leader had made of a client's request by then. */
  entryOf(request: number): LogPoint | null
  /** Who let a client's write fall last. */
  droppedBy(request: number): TraceOf<'proposal-dropped'> | undefined
  /** Who last had a client's write without appending it, where it sent it, and whether that message died. */
  passedOn(request: number): Passed | undefined
  /** Who led a term; null for a term before the run. */
  leaderOf(term: number): Name | null
  /** Two leaders of one term have each made an entry at this index. */
  hasTwin(entry: LogPoint): boolean
  /** Whether that leader made an entry. null stands for one before the run, or for either of two that led its term. */
  isMaker(leader: Name | null, entry: LogPoint): boolean
  /** The revision at which the members stood when they had applied an entry. */
  revisionOf(index: number): number | undefined
  /** False when members have applied an entry, and none stood at this revision then. Where histories have forked they differ. */
  stoodAt(index: number, revision: number): boolean
  /** Of an entry that was committed, before something else was without it: who committed that. null for any other. */
  lostTo(index: number, term: number): By | null
  /** The run when it was over: for what is said of later. */
  readonly end: Seen
  /** The entry that a leader once made with this index and term; where a term had two leaders, the one that `member` got. */
  written(index: number, term: number, member?: Name): EntryFacts | undefined
  /** Whether somebody has applied an entry that removes it. Where histories have forked, others may still count it. */
  wasRemoved(member: Name): boolean
}

interface Passed {
  readonly member: Name
  readonly to: Name | null
  readonly lost: boolean
  /** The number of the message that carries it. */
  readonly msg?: number
}

export interface By {
  readonly leader: Name
  readonly term: number
}

export interface Was {
  readonly status: MemberStatus
  /** null for a process that did not run. */
  readonly raft: RaftStatus | null
  /** Where its log in memory begins. */
  readonly firstIndex: number
  /** Index of its last snapshot. */
  readonly snapshot: number
  /** Bytes of its file db. */
  readonly db: number
  /** Its disk as it was. */
  readonly disk: Disk
}

const NOTHING: Was = {
  status: 'down',
  raft: null,
  firstIndex: 0,
  snapshot: 0,
  db: 0,
  disk: new Disk(),
}

/** Stands beside a run from its first step on, and remembers what the simulation itself forgets. */
export class Witness implements Seen {
  readonly committed = new CommittedLog()
  everCommitted = 0
  private readonly members = new Map<Name, Was>()
  private readonly requests = new Map<number, TraceOf<'client-sent'>>()
  private readonly reads = new Map<number, number>()
  private readonly holders = new Map<number, Name>()
  private readonly entries = new Map<string, EntryFacts>()
  private readonly writes = new Map<number, LogPoint>()
  private readonly leaders = new Map<number, readonly Name[]>()
  private readonly revisions = new Map<number, readonly number[]>()
  /** The term of what a member has applied, by index and member: its log forgets that. */
  private readonly appliedTerms = new Map<string, number>()
  /** From whom each got its last snapshot. */
  private readonly senders = new Map<Name, Name>()
  private readonly lost = new Map<string, By>()
  private readonly deadlines = new Map<number, SimMicros>()
  private readonly dropped = new Map<number, TraceOf<'proposal-dropped'>>()
  private readonly passed = new Map<number, Passed>()
  private readonly removed = new Set<Id64>()
  private readonly leaderStates = new Map<Name, RaftStatus>()
  private readonly timerStarts = new Map<Name, SimMicros>()
  private readonly appliedUnsaved = new Set<string>()
  private traced = 0

  /** `ending`: who watched the same run to its end. */
  constructor(
    public sim: Simulation,
    private readonly ending: Seen | null = null,
  ) {
    for (const { name } of sim.members) this.look(name)
  }

  /**
   * Looks at the step that `sim` just did. `each` is called with its events, while `before` still means before it; who leaves it
   * out only wants to know how the run ends.
   */
  observe(sim: Simulation, each?: (events: readonly TraceEvent[]) => void): void {
    this.sim = sim
    const events = sim.trace.since(this.traced)
    this.traced = sim.trace.length
    for (const event of events) {
      const mayForget = sim.tampered || sim.config.rulesOff.length > 0
      const anew =
        event.kind === 'committed' && event.leads && mayForget ? this.contradicted(event) : undefined
      if (anew !== undefined && event.kind === 'committed')
        this.forgetFrom(anew, { leader: event.member, term: event.term })
      this.committed.learn(event, sim, (member, index) => this.appliedTerms.get(`${index} ${member}`) ?? 0)
      this.remember(event)
    }
    if (each === undefined) return
    each(events)
    for (const event of events)
      if (event.kind === 'client-sent' || event.kind === 'client-again') {
        const { request, client } = event
        this.holders.set(request, event.to ?? this.holders.get(request) ?? '')
        const asked = sim.clients.find(({ name }) => name === client)?.requests
        this.deadlines.set(request, asked?.find((one) => one.request === request)?.deadline ?? 0)
      }
    for (const { name } of sim.members) if (events.some((event) => touches(event, name))) this.look(name)
    this.rememberLeaders()
  }

  readonly before = (member: Name): Was => this.members.get(member) ?? NOTHING

  asLeader(member: Name): RaftStatus | undefined {
    const raft = this.sim.member(member).server?.node.status()
    return raft?.role === 'leader' ? raft : this.leaderStates.get(member)
  }

  timerStartedAt(member: Name): SimMicros {
    return this.timerStarts.get(member) ?? 0
  }

  wasAppliedUnsaved({ index, term }: LogPoint): boolean {
    return this.appliedUnsaved.has(`${index} ${term}`)
  }

  asked(request: number): TraceOf<'client-sent'> | undefined {
    return this.requests.get(request)
  }

  readonly hadRequest = (request: number): Name | undefined => this.holders.get(request)

  deadlineOf(request: number): SimMicros {
    return this.deadlines.get(request) ?? 0
  }

  knownWhenRead(request: number): number {
    return this.reads.get(request) ?? 0
  }

  written(index: number, term: number, member: Name = ''): EntryFacts | undefined {
    return this.entries.get(`${index} ${term} ${member}`) ?? this.entries.get(`${index} ${term}`)
  }

  wasRemoved(member: Name): boolean {
    return this.removed.has(this.sim.member(member).id)
  }

  lostTo(index: number, term: number): By | null {
    return this.lost.get(`${index} ${term}`) ?? null
  }

  get end(): Seen {
    return this.ending ?? this
  }

  entryOf(request: number): LogPoint | null {
    return this.writes.get(request) ?? null
  }

  droppedBy(request: number): TraceOf<'proposal-dropped'> | undefined {
    return this.dropped.get(request)
  }

  passedOn(request: number): Passed | undefined {
    return this.passed.get(request)
  }

  leaderOf(term: number): Name | null {
    return this.leaders.get(term)?.at(-1) ?? null
  }

  hasTwin(entry: LogPoint): boolean {
    return (this.leaders.get(entry.term) ?? []).filter((leader) => this.isMaker(leader, entry)).length > 1
  }

  isMaker(leader: Name | null, { index, term }: LogPoint): boolean {
    if ((this.leaders.get(term)?.length ?? 0) < 2) return leader === this.leaderOf(term)
    return leader === null || this.entries.has(`${index} ${term} ${leader}`)
  }

  revisionOf(index: number): number | undefined {
    return this.revisions.get(index)?.[0]
  }

  stoodAt(index: number, revision: number): boolean {
    return this.revisions.get(index)?.includes(revision) ?? true
  }

  /** Where a leader commits another entry than the one that was committed there. */
  private contradicted({ runs }: TraceOf<'committed'>): number | undefined {
    return runs.find(
      ({ index, term }) => index <= this.committed.known && this.committed.term(index) !== term,
    )?.index
  }

  private forgetFrom(index: number, by: By): void {
    for (let i = index; i <= this.committed.known; i++) this.lost.set(`${i} ${this.committed.term(i)}`, by)
    this.committed.forgetFrom(index)
  }

  private followWrite(event: TraceEvent): void {
    if (event.kind === 'proposed') {
      const { request, member, outcome, lead } = event
      if (outcome === 'appended') this.passed.delete(request)
      else this.passed.set(request, { member, to: outcome === 'forwarded' ? lead : null, lost: false })
    }
    if ((event.kind !== 'sent' && event.kind !== 'dropped') || event.type !== 'MsgProp') return
    for (const [request, was] of this.passed) {
      if (event.kind === 'sent' && event.request === request)
        this.passed.set(request, { ...was, msg: event.msg, lost: false })
      if (event.kind === 'dropped' && event.msg === was.msg) this.passed.set(request, { ...was, lost: true })
    }
  }

  private remember(event: TraceEvent): void {
    this.followWrite(event)
    if (event.kind === 'committed' && event.leads) this.everCommitted = Math.max(this.everCommitted, event.to)
    if (event.kind === 'client-sent') this.requests.set(event.request, event)
    if (event.kind === 'proposal-dropped') this.dropped.set(event.request, event)
    if (event.kind === 'read-index' && event.stage === 'asked')
      this.reads.set(event.request, this.committed.known)
    if (event.kind === 'role' && event.to === 'leader')
      this.leaders.set(event.term, [...(this.leaders.get(event.term) ?? []), event.member])
    if (event.kind === 'snapshot-received') this.senders.set(event.member, event.from)
    if (event.kind === 'snapshot-restored')
      for (let index = 1; index <= event.index; index++) {
        const term = this.appliedTerms.get(`${index} ${this.senders.get(event.member) ?? ''}`) ?? 0
        this.appliedTerms.set(`${index} ${event.member}`, term)
      }
    if (event.kind === 'applied') {
      const { member, index, term, revision } = event
      this.revisions.set(index, [...(this.revisions.get(index) ?? []), revision])
      this.appliedTerms.set(`${index} ${member}`, term)
      const { server } = this.sim.member(member)
      const isAffected = server?.options.etcd.has('applies-before-save') === true
      if (isAffected && server.membership.voters.length === 1 && index > server.durable)
        this.appliedUnsaved.add(`${index} ${term}`)
    }
    if (event.kind === 'applied' && event.entry === 'conf-change')
      for (const id of this.sim.member(event.member).server?.membership.removed ?? []) this.removed.add(id)
    if (event.kind !== 'appended') return
    for (const entry of event.entries) {
      const { index, term, asked } = entry
      this.entries.set(`${index} ${term}`, entry).set(`${index} ${term} ${event.member}`, entry)
      if (asked !== undefined) this.writes.set(asked.request, { index, term })
    }
  }

  private rememberLeaders(): void {
    for (const { name, server } of this.sim.members) {
      if (server?.node.isLeader !== true) continue
      const [was, now] = [this.leaderStates.get(name), server.node.status()]
      if (was?.term !== now.term || now.electionElapsed < was.electionElapsed)
        this.timerStarts.set(name, this.sim.pos.at)
      this.leaderStates.set(name, now)
    }
  }

  private look(name: Name): void {
    const member = this.sim.member(name)
    const { status, server, disk } = member
    const raft = server?.node.status() ?? null
    this.members.set(name, {
      status,
      raft,
      firstIndex: server?.node.firstIndex ?? 0,
      snapshot: server?.snapshots.last ?? 0,
      db: server?.backend.size.total ?? 0,
      disk: disk.clone(),
    })
  }
}

function touches(event: TraceEvent, name: Name): boolean {
  if (event.kind === 'input') return true
  return 'member' in event ? event.member === name : event.kind === 'received' && event.to === name
}

/** All files but the key space, which is written page by page. */
export function filesOf(disk: Disk): ReadonlyMap<string, number> {
  return new Map(disk.list((path) => !/db$/.test(path)).map(({ path, bytes }) => [path, bytes]))
}
