/** Decides whether a story has the same activities as the run that it was copied from. */
import { toBinaryString } from '../../base/bytes.ts'
import { isAtInput, type Milestone } from '../../model/activities/activity.ts'
import { getMilestoneRow, type MilestoneName } from '../../model/activities/milestones.ts'
import { ActivityRecognizer } from '../../model/activities/recognizer.ts'
import type { Simulation } from '../../sim/cluster/simulation.ts'

const LEADER_CHANGES: readonly MilestoneName[] = ['won', 'deposed', 'stepped-down', 'quorum-lost']

export function listMilestones({ config, trace }: Simulation): readonly Milestone[] {
  return ActivityRecognizer.start(config).observe(trace.since(0)).milestones
}

/** Returns whether a milestone is part of a campaign that changes no leader. A member that is cut off repeats these forever. */
export function isCampaigning(milestone: Milestone): boolean {
  return getMilestoneRow(milestone).kind === 'election' && !LEADER_CHANGES.includes(milestone.name)
}

/**
 * Returns lines that are equal for two runs if a reader would call them the same: each request with its outcome, the
 * decisions and outcomes of all activities, and the final members and keys. They have no times, terms or indexes.
 */
export function describeRun(sim: Simulation): readonly string[] {
  const milestones = listMilestones(sim)
  const [newest] = sim.members.toSorted((a, b) => (b.server?.applied ?? 0) - (a.server?.applied ?? 0))
  const keys = newest?.server?.kv.range(Uint8Array.of(0), Uint8Array.of(0)).kvs ?? []
  return [
    ...describeRequests(milestones),
    ...describeDecisions(milestones),
    ...sim.members.map(({ name, status, membershipStatus }) => `${name} is ${status}, ${membershipStatus}`),
    `${sim.leader()?.name ?? 'nobody'} leads`,
    ...keys.map(({ key, value }) => JSON.stringify([toBinaryString(key), toBinaryString(value)])),
  ]
}

/** Returns a line for each request, in the order sent. Only timing decides whether quick writes merge into one activity. */
function describeRequests(milestones: readonly Milestone[]): readonly string[] {
  const lines = new Map<number, string>()
  for (const { event, status } of milestones) {
    // etcdctl lists the members as part of other commands.
    if (status === undefined || !('what' in event) || event.what.verb === 'member-list') continue
    const { verb } = event.what
    if (event.kind === 'client-sent') lines.set(event.request, `${verb} waits`)
    if (event.kind !== 'client-done') continue
    const result = event.status === 'error' ? event.text : verb === 'get' ? event.value : null
    lines.set(event.request, `${verb} ${event.status} ${JSON.stringify(result)}`)
  }
  return [...lines.values()]
}

/**
 * Returns each decision or outcome once per activity. The winners of elections keep their order, and so does all that
 * happens to one member. The order across members is a race.
 */
function describeDecisions(milestones: readonly Milestone[]): readonly string[] {
  const asked = new Set(milestones.filter(isAtInput).map(({ activity }) => activity))
  const decisions = milestones
    // The campaigns that timers start depend on how long the run has idled.
    .filter((one) => isDecision(one) && (asked.has(one.activity) || !isCampaigning(one)))
    .map((one) => ({ activity: one.activity, ...nameDecision(one) }))
  const distinct = new Map(decisions.map((one) => [JSON.stringify(one), one]))
  return [...distinct.values()]
    .sort((a, b) => Number(a.subject > b.subject) - Number(a.subject < b.subject))
    .map(({ subject, what }) => `${subject}: ${what}`)
    // A decision that recurs by itself, such as an auto-compaction, counts once.
    .filter((line, i, lines) => line !== lines[i - 1] || line.startsWith('won:'))
}

function isDecision(milestone: Milestone): boolean {
  // A member that has missed nothing catches up only if it was away long enough for the leader to notice.
  if (milestone.name === 'caught-up' || milestone.event.kind === 'client-done') return false
  return ['news', 'urgent'].includes(getMilestoneRow(milestone).rank)
}

/** Returns what a milestone says, and about whom. That is not the voter or the applier that happened to be first. */
function nameDecision({ name, event }: Milestone): { readonly subject: string; readonly what: string } {
  switch (event.kind) {
    case 'election':
      return name === 'won' ? { subject: name, what: event.member } : { subject: event.member, what: name }
    case 'vote':
      return { subject: event.candidate, what: `rejected, ${event.reason}` }
    case 'configured':
      return { subject: event.subject, what: event.change }
    case 'snapshot-sent':
      return { subject: event.to, what: name }
    case 'input':
      return { subject: name, what: event.input.kind }
    case 'alarm':
    case 'compacted':
    case 'joint':
      return { subject: 'cluster', what: name }
    default:
      return { subject: 'member' in event ? event.member : 'cluster', what: name }
  }
}
