import { ID_NONE, type Id64 } from '../../../base/id64.ts'
import type { SimMicros } from '../../../model/position.ts'
import { Lessor } from '../../lease/lessor.ts'
import { type AuthStore, EMPTY_AUTH_STORE } from '../auth/auth-store.ts'
import { toBinaryString } from '../../../base/bytes.ts'
import type { KvStore } from '../../mvcc/kv-store.ts'
import type { LeaseAlarmAuthRows } from '../storage/api-rows.ts'
import type { ActiveAlarms } from './alarms.ts'
import { WatchHub } from './watch.ts'
import type { ServerRequest } from '../server-host.ts'

/** A MoveLeader request that is answered once the member `to` becomes leader. */
export interface PendingLeaderMove {
  readonly request: number
  readonly to: Id64
}

/** A defragmentation in progress. It locks the backend, so requests that need it wait, while Raft keeps running. */
export interface DefragInProgress {
  readonly request: number
  readonly waiting: readonly ServerRequest[]
}

/** A request that must be forwarded to the leader, queued while no leader is known or reachable. */
export interface PendingLeaderForward {
  readonly incoming: ServerRequest
  /** The deadline at which etcd's request timeout stops the retries. */
  readonly deadline: SimMicros
}

/**
 * The state behind a member's client API other than the key space: leases, alarms, auth, watches and queued requests.
 */
export class ClientApiState {
  private electionMs: number
  lessor: Lessor
  alarms: ActiveAlarms = []
  auth: AuthStore = EMPTY_AUTH_STORE
  /** The auth tokens that this process accepts. They are lost when it exits. */
  tokens: ReadonlyMap<string, { readonly username: string; readonly usedAt: SimMicros }> = new Map()
  /** Requests whose token was issued by the entry at `index`, which this member has not applied yet. */
  awaitingToken: readonly { readonly index: number; readonly incoming: ServerRequest }[] = []
  watches = new WatchHub()
  leaderMoves: readonly PendingLeaderMove[] = []
  defrag: DefragInProgress | null = null
  /**
   * Client requests that arrived before this member published its attributes (see `early-requests.ts`). Null once it
   * serves clients.
   */
  earlyRequests: readonly ServerRequest[] | null = []
  /** Requests that waited for a defragmentation that has now finished, to be served next. */
  unblockedRequests: readonly ServerRequest[] = []
  /** `compaction --physical` requests that are waiting for the rows to be deleted. */
  physicalCompactions: readonly { readonly request: number; readonly revision: number }[] = []
  pendingForwards: readonly PendingLeaderForward[] = []
  /** By request, when a keep-alive's leadership check times out. It may include checks that have ended. */
  leadershipCheckDeadlines: ReadonlyMap<number, SimMicros> = new Map()

  constructor(electionMs: number) {
    this.electionMs = electionMs
    this.lessor = new Lessor(getMinLeaseTtl(electionMs))
  }

  setElectionTimeout(electionMs: number): void {
    this.electionMs = electionMs
    this.lessor.minTtl = getMinLeaseTtl(electionMs)
  }

  /** Restores leases with their keys, alarms and auth data from a backend, and makes all watchers resync. */
  restore({ kv, leases, alarms, auth }: LeaseAlarmAuthRows & { readonly kv: KvStore }): void {
    const { kvs } = kv.range(Uint8Array.of(0), Uint8Array.of(0))
    const leased = kvs.filter(({ lease }) => lease !== ID_NONE)
    this.lessor.restore(
      leases,
      leased.map(({ key, lease }) => [toBinaryString(key), lease]),
    )
    this.alarms = alarms
    this.auth = auth
    this.watches.markAllUnsynced()
  }

  /** Removes a canceled request from every queue and closes its watches. */
  cancel(request: number): void {
    const isOther = (one: { readonly request: number }): boolean => one.request !== request
    this.watches.cancel(request)
    this.awaitingToken = this.awaitingToken.filter(({ incoming }) => isOther(incoming))
    this.leaderMoves = this.leaderMoves.filter(isOther)
    this.physicalCompactions = this.physicalCompactions.filter(isOther)
    this.pendingForwards = this.pendingForwards.filter(({ incoming }) => isOther(incoming))
    const { defrag, earlyRequests } = this
    if (earlyRequests !== null) this.earlyRequests = earlyRequests.filter(isOther)
    if (defrag !== null) this.defrag = { ...defrag, waiting: defrag.waiting.filter(isOther) }
  }

  clone(): ClientApiState {
    const copy = Object.assign(new ClientApiState(this.electionMs), this)
    copy.lessor = this.lessor.clone()
    copy.watches = this.watches.clone()
    return copy
  }
}

/** Returns the minimum lease TTL in seconds: 1.5 election timeouts, rounded up. */
function getMinLeaseTtl(electionMs: number): number {
  return Math.ceil((electionMs * 1.5) / 1000)
}
