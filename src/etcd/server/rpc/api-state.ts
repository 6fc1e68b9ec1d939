import { ID_NONE, type Id64 } from '../../../base/id64.ts'
import type { SimMicros } from '../../../model/position.ts'
import { Lessor } from '../../lease/lessor.ts'
import { type AuthStore, NO_AUTH } from '../auth/auth-store.ts'
import { keyText } from '../../mvcc/key-range.ts'
import type { KvStore } from '../../mvcc/kv-store.ts'
import type { ApiRows } from '../storage/api-rows.ts'
import type { Alarms } from './alarms.ts'
import { WatchHub } from './watch.ts'
import type { ServerRequest } from '../server-host.ts'

/** A request that is answered when that member leads. */
export interface PendingMove {
  readonly request: number
  readonly to: Id64
}

/** A defragmentation under way: the backend is locked, so what needs it waits. Raft goes on. */
export interface Defrag {
  readonly request: number
  readonly waiting: readonly ServerRequest[]
}

/** A request that only the leader can answer, while none is known or reached here. */
export interface PendingRelay {
  readonly asked: ServerRequest
  /** When etcd's own time-out ends the tries. */
  readonly until: SimMicros
}

/** What a member's API holds beside the key space: leases, alarms, watches. */
export class ApiState {
  lessor: Lessor
  alarms: Alarms = []
  auth: AuthStore = NO_AUTH
  /** Whose each is that was handed out: a process forgets them when it ends. DIFF(etcd): none runs out after five minutes without use. */
  tokens: ReadonlyMap<string, string> = new Map()
  watches = new WatchHub()
  moves: readonly PendingMove[] = []
  defrag: Defrag | null = null
  /** What clients asked before this process had told the cluster its name (`early-requests.ts`). null: it serves them. */
  early: readonly ServerRequest[] | null = []
  /** What waited for a defragmentation that has ended: to be served next. */
  unlocked: readonly ServerRequest[] = []
  /** Requests that wait until a compaction's rows are gone. */
  physical: readonly { readonly request: number; readonly revision: number }[] = []
  relays: readonly PendingRelay[] = []

  /** `electionMs`: no lease is shorter than one and a half of it. */
  constructor(private readonly electionMs: number) {
    this.lessor = new Lessor(Math.ceil((electionMs * 1.5) / 1000))
  }

  /** From a backend: leases with the keys that live on them, alarms, and users. Watches look again at all that they are owed. */
  restore({ kv, leases, alarms, auth }: ApiRows & { readonly kv: KvStore }): void {
    const { kvs } = kv.range(Uint8Array.of(0), Uint8Array.of(0))
    const leased = kvs.filter(({ lease }) => lease !== ID_NONE)
    this.lessor.restore(
      leases,
      leased.map(({ key, lease }) => [keyText(key), lease]),
    )
    this.alarms = alarms
    this.auth = auth
    this.watches.lookAgain()
  }

  /** Nobody waits any more for what this request asked. */
  cancel(request: number): void {
    const isOther = (one: { readonly request: number }): boolean => one.request !== request
    this.watches.cancel(request)
    this.moves = this.moves.filter(isOther)
    this.physical = this.physical.filter(isOther)
    this.relays = this.relays.filter(({ asked }) => isOther(asked))
    const { defrag, early } = this
    if (early !== null) this.early = early.filter(isOther)
    if (defrag !== null) this.defrag = { ...defrag, waiting: defrag.waiting.filter(isOther) }
  }

  clone(): ApiState {
    const copy = Object.assign(new ApiState(this.electionMs), this)
    copy.lessor = this.lessor.clone()
    copy.watches = this.watches.clone()
    return copy
  }
}
