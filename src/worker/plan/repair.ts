import { idToHex } from '../../base/id64.ts'
import { hasWal } from '../../etcd/server/start/recover.ts'
import { USER_CLIENT_NAME } from '../../model/input/client-name.ts'
import type { Name } from '../../model/name.ts'
import type { Input } from '../../model/input/input.ts'
import type { RepairKind } from '../../model/steps/captions.ts'
import { DEFAULT_QUOTA_BYTES } from '../../model/recording/config.ts'
import type { SimMember } from '../../sim/cluster/member.ts'
import { IDLE_MS, type Rehearsal } from './rehearsal.ts'

/**
 * How much to repair. Each level includes the previous ones: `outages` are stopped members and cut links, `faults` are
 * all other injected faults, and `alarms` also raises the quota.
 */
export type RepairLevel = 'outages' | 'faults' | 'alarms'

/** Rounds of restarts. A member can go down again, for example on a torn write that was still pending. */
const ROUNDS = 3
/** Election timeouts to wait for the cluster to settle in each round. */
const SETTLE_TIMEOUTS = 8
const REPAIR_MS = 3000

/**
 * Repairs the cluster and waits for it to settle. Never touches a data dir, and never starts a member whose data dir was
 * wiped, because such members could elect a leader without the user's data.
 */
export function repair(rehearsal: Rehearsal, level: RepairLevel): void {
  const [members, others] = [new Set<Name>(), new Set<RepairKind>()]
  if (rehearsal.act({ kind: 'heal' })) others.add('network')
  if (level !== 'outages')
    for (const [kind, input] of faultRepairs(rehearsal)) if (rehearsal.act(input)) others.add(kind)
  // A member that is shutting down serves no clients, and can wait a long time for its open streams.
  for (const { name, isDraining } of rehearsal.members)
    if (isDraining && level !== 'outages') rehearsal.act({ kind: 'crash', member: name })
  for (let round = 0; round < ROUNDS; round++) {
    const before = rehearsal.inputs.length
    for (const member of rehearsal.members) {
      const input = revivalOf(rehearsal, member)
      if (input !== null && rehearsal.act(input)) members.add(member.name)
    }
    if (round > 0 && rehearsal.inputs.length === before) break
    settle(rehearsal)
  }
  if (level === 'alarms' && clearAlarms(rehearsal)) others.add('alarms')
  const hasRepaired = members.size + others.size > 0
  rehearsal.play(hasRepaired ? REPAIR_MS : [0, IDLE_MS])
  if (hasRepaired) rehearsal.endStep({ kind: 'repair', members: [...members], others: [...others] })
}

/** Waits until every running member follows one leader and knows that its whole log is committed. */
function settle(rehearsal: Rehearsal): void {
  const isSettled = (): boolean => {
    const leader = rehearsal.sim.leader()
    const goal = leader?.server?.node.status()
    return (
      goal !== undefined &&
      // Until its attributes are published, a member serves no clients.
      leader?.server?.api.earlyRequests === null &&
      rehearsal.members.every(({ status, server }) => {
        const own = status === 'running' ? server?.node.status() : undefined
        return own === undefined || (own.lead === leader?.id && own.committed >= goal.lastIndex)
      })
    )
  }
  const end = rehearsal.now + SETTLE_TIMEOUTS * rehearsal.electionMicros
  do rehearsal.wait(rehearsal.heartbeatMicros / 2)
  while (!isSettled() && rehearsal.now < end)
}

/** Returns the input that gets a stopped member running, or null if it is running or would exit again at once. */
export function revivalOf(
  rehearsal: Rehearsal,
  { name, status, disk, unstarted, incarnation }: SimMember,
): Input | null {
  if (status === 'running') return null
  if (status === 'paused') return { kind: 'resume', member: name }
  const isNew = unstarted || incarnation === 0
  if (!isNew && !hasWal(disk)) return null
  const input: Input = { kind: isNew ? 'start' : 'restart', member: name }
  const probe = rehearsal.clone()
  if (!probe.act(input)) return null
  const exits = probe.waitUntil(() => probe.sim.member(name).status === 'down', 2 * probe.heartbeatMicros)
  return exits ? null : input
}

/** Returns the inputs that clear the lasting faults of links, disks, clocks and the user's client. */
function faultRepairs({ sim, members }: Rehearsal): readonly (readonly [RepairKind, Input])[] {
  const { config, links, clients } = sim
  const repairs: (readonly [RepairKind, Input])[] = []
  if (links.lossPermille > 0) repairs.push(['network', { kind: 'loss', permille: 0 }])
  const [latency, jitter, fsync] = [config.latencyMs * 1000, config.jitterMs * 1000, config.fsyncMs * 1000]
  if (links.jitterMicros > jitter) repairs.push(['network', { kind: 'jitter', micros: jitter }])
  for (const { name: member, disk, fsyncMicros, tickMicros } of members) {
    for (const { name: to } of members)
      if (links.latencyMicros(member, to) > latency)
        repairs.push(['network', { kind: 'latency', from: member, to, micros: latency }])
    if (disk.full) repairs.push(['disks', { kind: 'disk-full', member, full: false }])
    if (fsyncMicros > fsync) repairs.push(['disks', { kind: 'slow-disk', member, micros: fsync }])
    if (tickMicros !== config.heartbeatMs * 1000)
      repairs.push(['clocks', { kind: 'clock', member, percent: 100 }])
  }
  if (clients.some(({ name, deferredTasks }) => name === USER_CLIENT_NAME && deferredTasks !== null))
    repairs.push(['client', { kind: 'stall', client: USER_CLIENT_NAME, stalled: false }])
  return repairs
}

/** Restarts members that have a small quota with etcd's default, then disarms all alarms. Returns true if it did anything. */
function clearAlarms(rehearsal: Rehearsal): boolean {
  const before = rehearsal.inputs.length
  const limit = SETTLE_TIMEOUTS * rehearsal.electionMicros
  for (const member of rehearsal.members) {
    const quota = member.server?.options.quotaBytes ?? 0
    if (quota === 0 || quota >= DEFAULT_QUOTA_BYTES) continue
    rehearsal.act({ kind: 'stop', member: member.name })
    rehearsal.waitUntil(() => member.status === 'down', limit)
    rehearsal.act({ kind: 'restart', member: member.name, quotaBytes: DEFAULT_QUOTA_BYTES })
    settle(rehearsal)
  }
  const leader = rehearsal.sim.leader()
  for (const { memberId, alarm } of leader?.server?.api.alarms ?? [])
    if (leader !== null && alarm !== 'NONE')
      rehearsal.call({ verb: 'alarm-disarm', id: idToHex(memberId), alarm }, leader.name, limit)
  return rehearsal.inputs.length > before
}
