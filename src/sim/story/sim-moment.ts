import type { LogPoint } from '../../model/pb/raft-state.ts'
import { defined } from '../../base/assert.ts'
import { byteText } from '../../base/byte-text.ts'
import { textOf, utf8 } from '../../base/bytes.ts'
import { ID_NONE } from '../../base/id64.ts'
import type { AskedRequest, KeyNow, MemberNow, GuideMoment } from '../../model/story/moment.ts'
import type { ClusterConfig } from '../../model/recording/config.ts'
import type { Name } from '../../model/input/input.ts'
import { NEWEST, type Release } from '../../model/releases/releases.ts'
import type { Pos, SimMicros } from '../../model/position.ts'
import type { TraceKind, TraceOf } from '../../model/events/trace.ts'
import type { SimMember } from '../cluster/member.ts'
import type { Simulation } from '../cluster/simulation.ts'
import { parseSegmentPath } from '../../etcd/wal/segment-name.ts'
import type { TraceIndex } from './trace-index.ts'

/** The simulation as it stands. Reads only when asked: a claim is held against thousands of steps. */
export class SimMoment implements GuideMoment {
  constructor(
    private readonly sim: Simulation,
    private readonly toldSoFar: TraceIndex,
    readonly broken: readonly string[],
  ) {}

  get pos(): Pos {
    return this.sim.pos
  }

  get at(): SimMicros {
    return this.sim.pos.at
  }

  get config(): ClusterConfig {
    return this.sim.config
  }

  get members(): readonly MemberNow[] {
    return this.sim.members.map((member) => new SimMemberNow(this.sim, member))
  }

  get leader(): MemberNow | null {
    const leader = this.sim.leader()
    return leader === null ? null : new SimMemberNow(this.sim, leader)
  }

  get sides(): readonly (readonly Name[])[] | null {
    return this.sim.links.groups
  }

  member(name: Name): MemberNow {
    const member = this.sim.members.find((one) => one.name === name)
    return member === undefined ? { ...NOBODY, name } : new SimMemberNow(this.sim, member)
  }

  told<K extends TraceKind>(kind: K): readonly TraceOf<K>[] {
    return this.toldSoFar.of(kind)
  }

  asked(command: string): readonly AskedRequest[] {
    return this.toldSoFar.asked(command)
  }

  newest(command: string): AskedRequest | null {
    return this.toldSoFar.newest(command)
  }

  get underway(): readonly TraceOf<'sent'>[] {
    return this.toldSoFar.underway
  }

  get beats(): boolean {
    return [...this.sim.flights.values()].some(({ type }) => type === 'MsgHeartbeat')
  }

  entry(write: string): LogPoint | null {
    return this.toldSoFar.entry(write)
  }
}

const NOWHERE: LogPoint = { index: 0, term: 0 }
const NOBODY: MemberNow = {
  name: '',
  status: 'down',
  standing: 'removed',
  leads: false,
  serves: false,
  release: NEWEST,
  clusterVersion: null,
  term: 0,
  lead: null,
  last: NOWHERE,
  first: 1,
  commit: 0,
  applied: 0,
  revision: 0,
  has: () => false,
  stores: () => false,
  key: () => null,
  placesOf: () => [],
  heardFrom: () => 0,
  db: { bytes: 0, free: 0 },
  logFiles: [],
}

class SimMemberNow implements MemberNow {
  constructor(
    private readonly sim: Simulation,
    private readonly member: SimMember,
  ) {}

  get name(): Name {
    return this.member.name
  }

  get status(): MemberNow['status'] {
    return this.member.status
  }

  get standing(): MemberNow['standing'] {
    return this.member.standing
  }

  get leads(): boolean {
    return this.member.server?.isLeader === true
  }

  get serves(): boolean {
    const { server } = this.member
    return server !== null && server.api.early === null
  }

  get release(): Release {
    const { server, release } = this.member
    return server?.options.etcd.release ?? release ?? this.sim.config.release
  }

  get clusterVersion(): string | null {
    return this.member.server?.clusterVersion?.replace(/\.0$/, '') ?? null
  }

  get term(): number {
    const { server, kept } = this.member
    return server?.node.currentTerm ?? kept?.hardState.term ?? 0
  }

  get lead(): Name | null {
    const lead = this.member.server?.node.status().lead ?? ID_NONE
    return lead === ID_NONE ? null : (this.sim.memberById(lead)?.name ?? null)
  }

  get last(): LogPoint {
    const { server, kept } = this.member
    if (server === null) {
      const { index, term } = kept?.entries.at(-1) ?? kept?.snapshot ?? { index: 0, term: 0 }
      return { index, term }
    }
    const { lastIndex, lastTerm } = server.node.status()
    return { index: lastIndex, term: lastTerm }
  }

  get first(): number {
    const { server, kept } = this.member
    return server?.node.storage.firstIndex() ?? (kept?.snapshot?.index ?? 0) + 1
  }

  get commit(): number {
    const { server, kept } = this.member
    return server?.node.committed ?? kept?.hardState.commit ?? 0
  }

  get applied(): number {
    return this.member.server?.applied ?? 0
  }

  get revision(): number {
    return this.member.server?.kv.rev ?? 0
  }

  has(entry: LogPoint | null): boolean {
    if (entry === null) return false
    const { server, kept } = this.member
    const term =
      server?.node.term(entry.index) ?? kept?.entries.find(({ index }) => index === entry.index)?.term
    return term === entry.term
  }

  stores(entry: LogPoint | null): boolean {
    return this.has(entry) && (entry?.index ?? 0) <= (this.member.server?.durable ?? Infinity)
  }

  key(key: string): KeyNow | null {
    const kv = this.member.server?.kv.range(utf8(key)).kvs[0]
    if (kv === undefined) return null
    const { value, version, createRevision, modRevision } = kv
    return { value: textOf(value), version, created: createRevision, modified: modRevision }
  }

  placesOf(key: string): ReturnType<MemberNow['placesOf']> {
    const wanted = byteText(utf8(key))
    for (const [name, lives] of this.member.server?.kv.lives(wanted) ?? []) {
      if (name !== wanted) break
      return [...lives.closed.slice(0), ...(lives.open === null ? [] : [lives.open])].flatMap(
        ({ revisions }) => revisions.slice(0),
      )
    }
    return []
  }

  heardFrom(name: Name): number {
    const { server } = this.member
    const id = this.sim.member(name).id
    if (server === null) return 0
    return name === this.name
      ? server.durable
      : (server.node.status().progress.find((peer) => peer.id === id)?.match ?? 0)
  }

  get db(): MemberNow['db'] {
    const { backend } = defined(this.member.server, 'the db is asked of a process')
    return { bytes: backend.size.total, free: backend.free }
  }

  get logFiles(): readonly string[] {
    return this.member.disk.paths().filter((path) => parseSegmentPath(path) !== null)
  }
}
