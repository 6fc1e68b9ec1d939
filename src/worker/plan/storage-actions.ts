import { err, ok } from '../../base/result.ts'
import { RPC_ERRORS } from '../../etcd/server/rpc/errors.ts'
import { burstWrite, SIZED_BATCH_LENGTH, gapAfter, BURST_MICROS } from '../../model/input/burst.ts'
import type { ClientRequest } from '../../model/input/client-request.ts'
import type { Name } from '../../model/name.ts'
import type { SimMicros } from '../../model/position.ts'
import type { StorageAction, PlanObstacle } from '../../model/steps/plan.ts'
import type { SimRequest } from '../../sim/cluster/clients/client-state.ts'
import { IDLE_MS, type PlanResult, type Rehearsal, recordEvents, userRequest } from './rehearsal.ts'
import { contactFor } from './contact.ts'
import type { CloseUp } from '../../model/view.ts'

/** The time that an event's consequences get at the automatic speed, or its lead-in after fast-forwarding. */
const MARGIN_MICROS: SimMicros = 60_000
/** Six values of this size in bytes overflow any leaf, since a page has 4096. */
const LARGE_VALUE_BYTES = 700
/** This many sample writes fill the playground's WAL segment. With a larger one, large values make the db grow instead. */
const MAX_SMALL_WRITES = 20
/** etcd's shortest lease at the default election timeout, in seconds. */
const LEASE_TTL = 2

type PlanAction = (rehearsal: Rehearsal, member: Name) => PlanResult

/** These never repair the cluster. Without a quorum, their requests are sent and time out. */
export const STORAGE_ACTIONS: Readonly<Record<StorageAction, PlanAction>> = {
  'write-ten': writeTen,
  lease: inOpenedMember('revisions', showLease),
  'fill-page': inOpenedMember('db', fillPage),
  'torn-write': inOpenedMember('wal', showTornWrite),
  'exhaust-disk': exhaustDisk,
  'write-and-crash': writeAndCrash,
}

/** Makes an action play in one of the opened member's close-ups. */
function inOpenedMember(kind: CloseUp, plan: PlanAction): PlanAction {
  return (rehearsal, inside) => {
    rehearsal.view = { kind, member: inside }
    return plan(rehearsal, inside)
  }
}

/** Sends ten writes, whatever becomes of them, so that a member that is down falls behind. */
function writeTen(rehearsal: Rehearsal, member: Name): PlanResult {
  for (let i = 0; i < 10; i++) {
    rehearsal.send(sampleWrite(rehearsal), contactFor(rehearsal, member) ?? member)
    rehearsal.wait(gapAfter(i))
  }
  return end(rehearsal)
}

/** Writes a key with a short lease, and fast-forwards to its expiry. */
function showLease(rehearsal: Rehearsal, member: Name): PlanResult {
  const lease = (0x1000 + rehearsal.sim.requestCount).toString(16)
  const put = { verb: 'put', key: 'lock', value: 'you', lease } as const
  for (const request of [{ verb: 'lease-grant', ttl: LEASE_TTL, id: lease } as const, put]) {
    const done = rehearsal.call(request, contactFor(rehearsal, member) ?? member, rehearsal.electionMicros)
    if (done?.state === 'ok') continue
    if (done?.state === 'error') return err(obstacleOf(done))
    if (request !== put) rehearsal.unsent = [userRequest(put, member)]
    return end(rehearsal)
  }
  rehearsal.wait(2 * BURST_MICROS)
  rehearsal.play([2500, 5000])
  rehearsal.endStep(null)
  const expired = rehearsal.waitForEvent(
    (event) => event.kind === 'lease-expired' && event.lease.endsWith(lease),
    LEASE_TTL * 1_000_000 + 4 * rehearsal.electionMicros,
  )
  if (expired === null) return end(rehearsal)
  rehearsal.play(3000, expired.at - MARGIN_MICROS)
  rehearsal.endStep({ kind: 'wait-expiry' })
  const revision = (): number | undefined => rehearsal.sim.member(member).server?.kv.rev
  const before = revision()
  rehearsal.waitUntil(() => revision() !== before, rehearsal.electionMicros)
  return end(rehearsal)
}

/** Writes more than a page of values, so that a leaf splits. */
function fillPage(rehearsal: Rehearsal, member: Name): PlanResult {
  const contact = contactFor(rehearsal, member) ?? member
  const find = recordEvents(rehearsal, member)
  // The writes go together, so that one backend commit splits the leaf.
  const sent = Array.from({ length: SIZED_BATCH_LENGTH }, () =>
    rehearsal.send(burstWrite(rehearsal.sim.requestCount, LARGE_VALUE_BYTES), contact),
  )
  const last = (): SimRequest | undefined => sent.at(-1)?.()
  rehearsal.waitUntil(() => last()?.state !== 'waiting', rehearsal.electionMicros)
  const result = last()
  // The close-up shows a write that the quota refuses.
  if (result?.error === RPC_ERRORS.noSpace) return end(rehearsal)
  if (result?.state === 'error') return err(obstacleOf(result))
  const replied = rehearsal.now
  rehearsal.waitUntil(() => find('leaf-split') !== undefined, rehearsal.electionMicros)
  const split = find('leaf-split')
  if (split === undefined) return end(rehearsal)
  // The close-up has nothing to show while the writes replicate. A snapshot may commit them before the last reply.
  rehearsal.play([0, IDLE_MS], Math.min(replied, split.at - 1))
  return end(rehearsal)
}

/** Cuts `member`'s power halfway through the fsync of a write. */
function showTornWrite(rehearsal: Rehearsal, member: Name): PlanResult {
  rehearsal.act({ kind: 'torn-write', member })
  rehearsal.wait(MARGIN_MICROS / 10)
  rehearsal.send(sampleWrite(rehearsal), contactFor(rehearsal, null) ?? member)
  const hasCrashed = (): boolean => rehearsal.sim.member(member).status === 'down'
  rehearsal.waitUntil(hasCrashed, rehearsal.electionMicros)
  return end(rehearsal)
}

/** Writes until `member`, whose disk is full, has to grow a file and exits. */
function exhaustDisk(rehearsal: Rehearsal, member: Name): PlanResult {
  const hasExited = (): boolean => rehearsal.sim.member(member).status === 'down'
  for (let i = 0; i < 2 * MAX_SMALL_WRITES && !hasExited(); i++) {
    const write = burstWrite(rehearsal.sim.requestCount, i < MAX_SMALL_WRITES ? null : LARGE_VALUE_BYTES)
    rehearsal.send(write, contactFor(rehearsal, null) ?? member)
    rehearsal.waitUntil(hasExited, gapAfter(i))
  }
  return end(rehearsal)
}

/** Crashes `member` once the leader has its acknowledgment of a write. */
function writeAndCrash(rehearsal: Rehearsal, member: Name): PlanResult {
  const done = rehearsal.call(
    sampleWrite(rehearsal),
    contactFor(rehearsal, null) ?? member,
    rehearsal.electionMicros,
  )
  if (done?.state === 'error') return err(obstacleOf(done))
  rehearsal.wait(rehearsal.sim.member(member).fsyncMicros + MARGIN_MICROS)
  rehearsal.act({ kind: 'crash', member })
  return end(rehearsal)
}

/** Ends an action with a step that plays up to now, with live narration. */
function end(rehearsal: Rehearsal): PlanResult {
  rehearsal.play()
  rehearsal.endStep(null)
  return ok(rehearsal)
}

/** Returns a put of the next sample pair, chosen by the number of requests so far. */
export function sampleWrite({ sim }: Rehearsal): ClientRequest {
  return burstWrite(sim.requestCount)
}

function obstacleOf({ error, text }: SimRequest): PlanObstacle {
  return { why: 'write-rejected', text: error ?? text }
}
