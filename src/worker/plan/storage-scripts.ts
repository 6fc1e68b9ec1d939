import { err, ok } from '../../base/result.ts'
import { listWalSegments } from '../../etcd/wal/segments.ts'
import type { TraceEvent } from '../../model/events/trace.ts'
import type { ClientRequest } from '../../model/input/client-request.ts'
import { samplePair } from '../../model/input/sample-pairs.ts'
import type { Name } from '../../model/name.ts'
import type { SimMicros } from '../../model/position.ts'
import type { CLUSTER_TOPICS, PlanObstacle, PlanTopic } from '../../model/protocol/view/plan.ts'
import type { SimRequest } from '../../sim/cluster/client.ts'
import type { PlanResult, Rehearsal } from './rehearsal.ts'
import { NOT_FOUND, skipToQuiet, type ShowMeScript } from './scripts.ts'

/** The time between two writes of a burst. Pacing treats writes up to 100 ms apart as one burst. */
const BURST_MICROS: SimMicros = 80_000
/** The time that an event's consequences get at the automatic pace, or its lead-in after fast-forwarding. */
const MARGIN_MICROS: SimMicros = 60_000
/** The time at the automatic pace between a burst and its event, enough for the write that causes it. */
const LEAD_IN_MICROS: SimMicros = 20_000
/** A burst gives up after this many writes. An entry takes at least 50 bytes of a segment, so they reach any `MAX_LIMITS`. */
const MAX_WRITES = 200
const MAX_LIMITS = { walSegmentBytes: 8192, snapshotCount: 100 } as const
/** Six values of this size in bytes overflow any leaf, since a page has 4096. */
const LARGE_VALUE_BYTES = 700
/** etcd's shortest lease at the default election timeout, in seconds. */
const LEASE_TTL = 2

type Limit = keyof typeof MAX_LIMITS
type MemberScript = (rehearsal: Rehearsal, member: Name) => PlanResult

/** The scripts for events inside one member. */
export const STORAGE_SCRIPTS: Readonly<
  Record<Exclude<PlanTopic, (typeof CLUSTER_TOPICS)[number]>, ShowMeScript>
> = {
  revisions: insideMember(showRevisions),
  rotation: insideMember(
    (rehearsal, member) => writeUntilEvent(rehearsal, member, 'rotation'),
    'walSegmentBytes',
  ),
  snapshot: insideMember(showSnapshot, 'snapshotCount'),
  'write-ten': { crashesLeader: false, obstacle: () => null, attempt: writeTen },
  lease: onlyOpened(insideMember(showLease)),
  'fill-page': onlyOpened(insideMember(fillPage)),
  purge: onlyOpened(insideMember(showPurge, 'walSegmentBytes', 'snapshotCount')),
  'snapshot-transfer': { ...insideMember(showSnapshot, 'snapshotCount'), attempt: showSnapshotTransfer },
  'torn-write': onlyOpened(insideMember(showTornWrite)),
}

/** Makes a script that tries the opened member and then the leader. It is impractical if one of `limits` is large. */
function insideMember(script: MemberScript, ...limits: readonly Limit[]): ShowMeScript {
  return {
    crashesLeader: false,
    obstacle: ({ sim: { config } }) => {
      const why = limits.find((limit) => config[limit] > MAX_LIMITS[limit])
      return why === undefined ? null : { why, limit: config[why] }
    },
    attempt: (from, inside) => {
      let result = NOT_FOUND
      for (const name of new Set([inside, from.sim.leader()?.name])) {
        const member = from.members.find((one) => one.name === name && one.status === 'running')?.name
        if (member === undefined) continue
        result = script(from.clone(), member)
        if (result.ok) return ok({ ...result.value, inside: member })
      }
      return result
    },
  }
}

/** Keeps an action on the opened member from falling back to the leader, so that the cluster is repaired instead. */
function onlyOpened(script: ShowMeScript): ShowMeScript {
  return {
    ...script,
    attempt: (from, inside) => {
      const result = script.attempt(from, inside)
      return result.ok && inside !== null && result.value.inside !== inside ? NOT_FOUND : result
    },
  }
}

/** Returns the member that takes writes: `member` if it is a running voter, or else the leader or any running voter. */
function contactFor({ sim, voters }: Rehearsal, member: Name | null): Name | undefined {
  const running = voters.filter(({ status }) => status === 'running').map(({ name }) => name)
  return running.find((name) => name === member) ?? sim.leader()?.name ?? running[0]
}

/** Returns the pause after write `i` of a burst. The first two go together, so that playback follows neither in detail. */
function gapAfter(i: number): SimMicros {
  return i === 0 ? 0 : BURST_MICROS
}

function sampleWrite({ sim }: Rehearsal): ClientRequest {
  return { verb: 'put', ...samplePair(sim.cluster.requests) }
}

/** Returns why a request has not succeeded. */
function obstacleOf(request: SimRequest | undefined): PlanObstacle {
  return request?.state === 'error'
    ? { why: 'write-rejected', text: request.error ?? request.text }
    : { why: 'not-found' }
}

/** Sends a request for `member`'s storage, and waits for the reply. */
function call(rehearsal: Rehearsal, member: Name, request: ClientRequest): SimRequest | undefined {
  return rehearsal.call(request, contactFor(rehearsal, member) ?? member, rehearsal.electionMicros)
}

/** Returns a function that finds the first matching event of `member` after this call. */
function watchEvents({ sim: { trace } }: Rehearsal, member: Name, matches: (event: TraceEvent) => boolean) {
  let [next, found] = [trace.length, null as TraceEvent | null]
  return (): TraceEvent | null => {
    for (; found === null && next < trace.length; next++) {
      const event = trace.at(next)
      if ('member' in event && event.member === member && matches(event)) found = event
    }
    return found
  }
}

/** Sends sample writes until `isDone` holds. Returns null then, or the obstacle if writes fail or do not reach `member`. */
function writeUntil(rehearsal: Rehearsal, member: Name, isDone: () => boolean): PlanObstacle | null {
  const revision = (): number => rehearsal.sim.member(member).server?.kv.rev ?? 0
  let progress = { revision: revision(), at: rehearsal.now }
  for (let i = 0; i < MAX_WRITES && !isDone(); i++) {
    const sent = rehearsal.send(sampleWrite(rehearsal), contactFor(rehearsal, member) ?? member)
    rehearsal.waitUntil(isDone, gapAfter(i))
    if (revision() > progress.revision) progress = { revision: revision(), at: rehearsal.now }
    if (sent()?.state === 'error') return obstacleOf(sent())
    if (rehearsal.now - progress.at > rehearsal.electionMicros / 2)
      return obstacleOf(rehearsal.requests.findLast(({ state }) => state !== 'waiting'))
  }
  return isDone() ? null : { why: 'not-found' }
}

function writeUntilEvent(rehearsal: Rehearsal, member: Name, goal: 'rotation' | 'snapshot'): PlanResult {
  const kind = goal === 'rotation' ? 'wal-cut' : 'snapshot-saved'
  const find = watchEvents(rehearsal, member, (event) => event.kind === kind)
  const obstacle = writeUntil(rehearsal, member, () => find() !== null)
  const event = find()
  if (event === null) return err(obstacle ?? { why: 'not-found' })
  rehearsal.endPhase({ kind: 'burst', goal }, event.at - LEAD_IN_MICROS)
  rehearsal.endPhase({ kind: 'event' }, event.at + 1)
  return ok(rehearsal.toPlan(event))
}

/** Sends ten writes, whatever becomes of them, so that a member that is down falls behind. */
function writeTen(from: Rehearsal, inside: Name | null): PlanResult {
  const rehearsal = from.clone()
  for (let i = 0; i < 10; i++) {
    const contact = contactFor(rehearsal, inside)
    if (contact === undefined) return NOT_FOUND
    rehearsal.send(sampleWrite(rehearsal), contact)
    rehearsal.wait(gapAfter(i))
  }
  return ok({ ...rehearsal.toPlan(), ...(inside !== null && { inside }) })
}

/** Changes one key three times, among other writes, and reads it at a revision before its last change. */
function showRevisions(from: Rehearsal, member: Name): PlanResult {
  const rehearsal = skipToQuiet(from, 5 * BURST_MICROS)
  rehearsal.endPhase({ kind: 'idle' })
  const key = 'city'
  const puts = [
    { key: 'size', value: 'M' },
    { key, value: 'paris' },
    { key, value: 'delhi' },
    { key: 'pet', value: 'owl' },
    { key, value: 'seoul' },
  ].map((pair, i) => {
    const put = rehearsal.send({ verb: 'put', ...pair }, contactFor(rehearsal, member) ?? member)
    rehearsal.wait(gapAfter(i))
    // On a slow cluster, the next write waits for this one.
    if (i > 0) rehearsal.waitUntil(() => put()?.state !== 'waiting', rehearsal.electionMicros)
    return put()
  })
  const failed = puts.findIndex((put, i) => i > 0 && put?.state !== 'ok')
  if (failed > 0) return err(obstacleOf(puts[failed]))
  const [revision = 0, newest = 0] = puts.slice(-2).map((put) => put?.revision)
  rehearsal.waitUntil(
    () => (rehearsal.sim.member(member).server?.kv.rev ?? 0) >= newest,
    rehearsal.electionMicros,
  )
  // The backend commits meanwhile, and the read is no part of the burst.
  rehearsal.wait(BURST_MICROS)
  rehearsal.endPhase({ kind: 'revise', key })
  const get = rehearsal.call(
    { verb: 'get', key, revision, serializable: true },
    member,
    rehearsal.electionMicros,
  )
  rehearsal.endPhase({ kind: 'event' })
  return get?.state === 'ok' ? ok(rehearsal.toPlan()) : NOT_FOUND
}

/** Writes until a snapshot is saved, and continues to the next purge if that is practical. */
function showSnapshot(rehearsal: Rehearsal, member: Name): PlanResult {
  const saved = writeUntilEvent(rehearsal, member, 'snapshot')
  if (!saved.ok || STORAGE_SCRIPTS.purge.obstacle(rehearsal) !== null) return saved
  const later = rehearsal.clone()
  later.wait(2 * BURST_MICROS)
  later.endPhase({ kind: 'event' })
  const purged = showPurge(later, member)
  return purged.ok ? ok({ ...purged.value, target: saved.value.target }) : saved
}

/** Writes until a segment can be deleted, and fast-forwards to the purge with the background traffic off. */
function showPurge(rehearsal: Rehearsal, member: Name): PlanResult {
  const { sim } = rehearsal
  const { maxWals } = sim.config
  const find = watchEvents(
    rehearsal,
    member,
    (event) => event.kind === 'purged' && event.path.endsWith('.wal'),
  )
  const hasSurplus = (): boolean => {
    const { disk, server } = sim.member(member)
    const segments = listWalSegments(disk)
    return segments.length > maxWals && server?.wal.isLocked(segments[0]?.path ?? '') === false
  }
  const tooMany: PlanObstacle = { why: 'maxWals', limit: maxWals }
  if (maxWals === 0) return err(tooMany)
  if (!hasSurplus()) {
    const before = rehearsal.inputs.length
    const obstacle = writeUntil(rehearsal, member, () => hasSurplus() || find() !== null)
    if (obstacle !== null) return err(rehearsal.inputs.length - before === MAX_WRITES ? tooMany : obstacle)
    rehearsal.wait(2 * BURST_MICROS)
    rehearsal.endPhase({ kind: 'surplus', maxWals }, Math.min(rehearsal.now, find()?.at ?? Infinity))
  }
  const dueIn = (sim.timerDueAt(member, 'purge') ?? 0) - rehearsal.now
  const hasTraffic = sim.cluster.workload.traffic ?? sim.config.workload > 0
  const stopsTraffic = hasTraffic && find() === null && rehearsal.act({ kind: 'traffic', on: false })
  rehearsal.waitUntil(() => find() !== null, dueIn + MARGIN_MICROS)
  const purged = find()
  if (purged === null) return NOT_FOUND
  rehearsal.endPhase({ kind: 'skip', to: 'purge' }, purged.at - MARGIN_MICROS)
  rehearsal.wait(5 * MARGIN_MICROS)
  if (stopsTraffic) rehearsal.act({ kind: 'traffic', on: true })
  return ok(rehearsal.toPlan(purged))
}

/** Writes a key with a short lease, and fast-forwards to its expiry. The target is the key's deletion in `member`. */
function showLease(from: Rehearsal, member: Name): PlanResult {
  const rehearsal = skipToQuiet(from, 2 * BURST_MICROS)
  rehearsal.endPhase({ kind: 'idle' })
  const lease = (0x1000 + rehearsal.sim.cluster.requests).toString(16)
  for (const request of [
    { verb: 'lease-grant', ttl: LEASE_TTL, id: lease },
    { verb: 'put', key: 'lock', value: 'you', lease },
  ] as const) {
    const done = call(rehearsal, member, request)
    if (done?.state !== 'ok') return err(obstacleOf(done))
  }
  rehearsal.wait(2 * BURST_MICROS)
  rehearsal.endPhase({ kind: 'burst' })
  const expired = rehearsal.waitForEvent(
    (event) => event.kind === 'lease-expired' && event.lease.endsWith(lease),
    LEASE_TTL * 1_000_000 + 4 * rehearsal.electionMicros,
  )
  if (expired === null) return NOT_FOUND
  rehearsal.endPhase({ kind: 'skip', to: 'expiry' }, expired.at - MARGIN_MICROS)
  const revision = (): number | undefined => rehearsal.sim.member(member).server?.kv.rev
  const before = revision()
  rehearsal.waitUntil(() => revision() !== before, rehearsal.electionMicros)
  return ok(rehearsal.toPlan())
}

/**
 * Writes more than a page of values, so that a leaf splits. The first goes to a key of its own, for a lookup to find. The
 * others overwrite one key, so that a compaction can free their pages.
 */
function fillPage(rehearsal: Rehearsal, member: Name): PlanResult {
  const contact = contactFor(rehearsal, member) ?? member
  const ownKey = `doc${(rehearsal.sim.member(member).server?.kv.rev ?? 0) % 10}`
  const findSplit = watchEvents(rehearsal, member, ({ kind }) => kind === 'leaf-split')
  // The writes go together, so that one backend commit splits the leaf.
  const sent = ['a', 'b', 'c', 'd', 'e', 'f'].map((letter, i) =>
    rehearsal.send(
      { verb: 'put', key: i === 0 ? ownKey : 'blob', value: letter.repeat(LARGE_VALUE_BYTES) },
      contact,
    ),
  )
  const last = (): SimRequest | undefined => sent.at(-1)?.()
  rehearsal.waitUntil(() => last()?.state !== 'waiting', rehearsal.electionMicros)
  if (last()?.state !== 'ok') return err(obstacleOf(last()))
  const replied = rehearsal.now
  rehearsal.waitUntil(() => findSplit() !== null, rehearsal.electionMicros)
  const split = findSplit()
  if (split === null) return NOT_FOUND
  // The close-up has nothing to show while the writes replicate. A snapshot may commit them before the last reply.
  rehearsal.endPhase({ kind: 'idle' }, Math.min(replied, split.at - 1))
  return ok(rehearsal.toPlan(split))
}

/** Cuts `member`'s power halfway through the fsync of a write. */
function showTornWrite(from: Rehearsal, member: Name): PlanResult {
  const rehearsal = skipToQuiet(from, BURST_MICROS)
  const leader = rehearsal.sim.leader()?.name
  if (leader === undefined) return NOT_FOUND
  rehearsal.endPhase({ kind: 'idle' })
  rehearsal.act({ kind: 'torn-write', member })
  rehearsal.wait(MARGIN_MICROS / 10)
  rehearsal.send(sampleWrite(rehearsal), leader)
  const hasCrashed = (): boolean => rehearsal.sim.member(member).status === 'down'
  return rehearsal.waitUntil(hasCrashed, rehearsal.electionMicros) ? ok(rehearsal.toPlan()) : NOT_FOUND
}

/** Crashes a follower, preferably the opened one, writes until the leader has dropped entries that it lacks, and restarts it. */
function showSnapshotTransfer(from: Rehearsal, inside: Name | null): PlanResult {
  const rehearsal = from.clone()
  const leader = rehearsal.sim.leader()
  const followers = rehearsal.members.filter(({ name, unstarted }) => name !== leader?.name && !unstarted)
  const member = (followers.find(({ name }) => name === inside) ?? followers[0])?.name
  if (member === undefined) return err({ why: 'one-voter' })
  if (leader === null) return NOT_FOUND
  const lastIndex = leader.server?.node.status().lastIndex ?? 0
  rehearsal.act({ kind: 'crash', member })
  rehearsal.wait(2 * BURST_MICROS)
  rehearsal.endPhase({ kind: 'event' })
  const obstacle = writeUntil(
    rehearsal,
    leader.name,
    () => (rehearsal.sim.leader()?.server?.node.firstIndex ?? 0) > lastIndex + 2,
  )
  if (obstacle !== null) return err(obstacle)
  rehearsal.wait(2 * BURST_MICROS)
  rehearsal.endPhase({ kind: 'miss-writes', member })
  const restored = watchEvents(rehearsal, member, ({ kind }) => kind === 'snapshot-restored')
  rehearsal.act({ kind: 'restart', member })
  rehearsal.waitUntil(() => restored() !== null, 3 * rehearsal.electionMicros)
  const event = restored()
  return event === null ? NOT_FOUND : ok({ ...rehearsal.toPlan(event), inside: member })
}
