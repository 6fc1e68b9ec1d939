import { quorumSize } from '../../../base/quorum.ts'
import { err, ok } from '../../../base/result.ts'
import type { TraceEventOf } from '../../../model/events/trace.ts'
import type { Name } from '../../../model/name.ts'
import type { PlanObstacle } from '../../../model/steps/plan.ts'
import { MAX_PLAYGROUND_MEMBERS } from '../../../model/recording/default-members.ts'
import type { DemoId } from '../../../model/steps/demos.ts'
import type { StepView } from '../../../model/steps/step.ts'
import { planAddMember, planRemoveMember } from '../membership.ts'
import { findTeam, playHeartbeat, STEP_GAP_MICROS, type Team } from '../raft-moves.ts'
import { NOT_FOUND, type PlanResult, type Rehearsal, listEvents, type DemoScript } from '../rehearsal.ts'
import { obstacleOf, requireSmallLimits } from '../writes.ts'
import { awaitCatchUp, CATCH_UP_MESSAGES, showAppendCatchUp, showSnapshotCatchUp } from './catch-up.ts'
import { atPhase } from '../../../model/playhead-time.ts'

const QUIET_VIEW: StepView = { stage: 'cluster', messages: [] }
const CHANGE_VIEW: StepView = { stage: 'cluster', messages: ['ClientRequest', 'MsgApp', 'MsgAppResp'] }

export const MEMBER_DEMOS: Readonly<Record<DemoId<'members'>, DemoScript>> = {
  'add-member': {
    parts: ['quorum'],
    obstacle: ({ members }) => (members.length >= MAX_PLAYGROUND_MEMBERS ? { why: 'member-limit' } : null),
    attempt: showAddMember,
    whatIf: showRefusedMember,
  },
  'replace-member': {
    parts: ['quorum'],
    obstacle: requireThreeVoters,
    attempt: showReplacement,
    whatIf: showAddFirst,
  },
  'catch-up': {
    parts: ['internal-entries'],
    obstacle: (from) =>
      requireThreeVoters(from) ?? requireSmallLimits(from, 'snapshotCount', 'snapshotCatchUpEntries'),
    attempt: showSnapshotCatchUp,
    whatIf: showAppendCatchUp,
  },
}

function requireThreeVoters({ voters }: Rehearsal): PlanObstacle | null {
  return voters.length < 3 ? { why: 'no-spare-voter' } : null
}

function showAddMember(from: Rehearsal): PlanResult {
  const team = begin(from)
  if (team === null) return NOT_FOUND
  const { rehearsal, configured } = requestChange(from, null)
  if (configured?.before === undefined) return failureOf(rehearsal)
  const { subject: member, voters, quorum } = configured
  rehearsal.play(3400, configured.at - 1)
  rehearsal.endStep({ kind: 'add-request', member })
  rehearsal.view = QUIET_VIEW
  playQuorumChange(rehearsal, configured)
  rehearsal.endStep({ kind: 'add-configured', member, voters, quorum })
  const joined = playJoin(rehearsal, member, 2200)
  if (joined === null) return NOT_FOUND
  rehearsal.endStep({ kind: 'add-join', member, ...joined })
  rehearsal.endStep({ kind: 'add-rule', member, voters, quorum }, configured)
  if (team.followers.length > 0 && rehearsal.sim.config.strictReconfigCheck)
    rehearsal.whatIf = { kind: 'add-what-if' }
  return ok(rehearsal)
}

/** Crashes as few followers as it takes for etcd to refuse a new member. */
function showRefusedMember(from: Rehearsal): PlanResult {
  const team = begin(from)
  if (team === null) return NOT_FOUND
  for (let count = 1; count <= team.followers.length; count++) {
    const crashed = from.clone()
    const members = team.followers.slice(-count)
    playCrash(crashed, members)
    crashed.endStep({ kind: 'refused-setup', members })
    const { rehearsal, rejected } = requestChange(crashed, null)
    if (rejected === undefined) continue
    playRejection(rehearsal, rejected)
    rehearsal.endStep({ kind: 'refused-rule' }, rejected)
    return ok(rehearsal)
  }
  return NOT_FOUND
}

function showReplacement(from: Rehearsal): PlanResult {
  const dead = beginWithDeadMember(from)
  if (dead === null) return NOT_FOUND
  playPreview(from, dead)
  const removal = requestChange(from, dead)
  if (removal.configured === undefined) return failureOf(removal.rehearsal)
  removal.rehearsal.play(1500, removal.configured.at - 1)
  playQuorumChange(removal.rehearsal, removal.configured)
  const { voters, quorum } = removal.configured
  removal.rehearsal.wait(removal.rehearsal.heartbeatMicros / 2)
  removal.rehearsal.play(200)
  removal.rehearsal.endStep({ kind: 'replace-remove', dead, voters, quorum })
  const { rehearsal, configured } = requestChange(removal.rehearsal, null)
  if (configured === undefined) return failureOf(rehearsal)
  const { subject: member } = configured
  rehearsal.play(1500, configured.at - 1)
  playQuorumChange(rehearsal, configured)
  rehearsal.endStep({ kind: 'replace-add', member, voters: configured.voters, quorum: configured.quorum })
  if (playJoin(rehearsal, member, 1200) === null) return NOT_FOUND
  rehearsal.endStep({ kind: 'replace-rule', dead }, configured)
  if (from.members.length < MAX_PLAYGROUND_MEMBERS) rehearsal.whatIf = { kind: 'replace-what-if' }
  return ok(rehearsal)
}

/** Shows what adding first would do to the quorum, without doing it. The what-if does it. */
function playPreview(rehearsal: Rehearsal, dead: Name): void {
  const { now, heartbeatMicros, voters } = rehearsal
  const span = heartbeatMicros / 10
  rehearsal.view = { stage: 'cluster', messages: [], preview: { from: now, to: now + span } }
  rehearsal.wait(span)
  rehearsal.play(5000)
  const up = voters.filter(({ status }) => status === 'running').length
  rehearsal.endStep({ kind: 'replace-preview', dead, up, quorum: quorumSize(voters.length + 1) })
}

/** Adds a member while the dead one still counts. Depending on the release and the size, etcd refuses that. */
function showAddFirst(from: Rehearsal): PlanResult {
  const dead = beginWithDeadMember(from)
  if (dead === null) return NOT_FOUND
  const { rehearsal, configured, rejected } = requestChange(from, null)
  if (rejected !== undefined) {
    playRejection(rehearsal, rejected)
    rehearsal.endStep({ kind: 'replace-rule', dead }, rejected)
    return ok(rehearsal)
  }
  if (configured === undefined) return failureOf(rehearsal)
  const { subject: member, voters, quorum } = configured
  rehearsal.play(2600, configured.at - 1)
  rehearsal.endStep({ kind: 'add-first-request', member, dead })
  rehearsal.view = QUIET_VIEW
  playQuorumChange(rehearsal, configured)
  rehearsal.endStep({ kind: 'add-configured', member, voters, quorum })
  const up = rehearsal.voters.filter(({ status }) => status === 'running').length
  rehearsal.endStep({ kind: 'add-first-rule', member, up, quorum }, configured)
  // The member starts after the held frame, so that the cluster is not left without its margin.
  rehearsal.wait(rehearsal.heartbeatMicros / 10)
  rehearsal.act({ kind: 'start', member })
  return ok(rehearsal)
}

function begin(rehearsal: Rehearsal): Team | null {
  rehearsal.view = CHANGE_VIEW
  return findTeam(rehearsal)
}

/** Plays the set-up of a replacement, and returns the voter that is down. Crashes one unless there is one already. */
function beginWithDeadMember(rehearsal: Rehearsal): Name | null {
  const team = begin(rehearsal)
  if (team === null) return null
  const down = rehearsal.voters.find(({ status }) => status === 'down')?.name
  const dead = down ?? team.followers.at(-1)
  if (dead === undefined) return null
  if (down === undefined && team.followers.length < quorumSize(rehearsal.voters.length)) return null
  rehearsal.view = { stage: 'cluster', messages: ['MsgHeartbeat'] }
  playHeartbeat(rehearsal, team, 200, 700)
  rehearsal.wait(STEP_GAP_MICROS)
  if (down === undefined) rehearsal.act({ kind: 'crash', member: dead })
  rehearsal.wait(rehearsal.heartbeatMicros / 2)
  rehearsal.play(600)
  playHeartbeat(rehearsal, { ...team, followers: team.followers.filter((name) => name !== dead) }, 100, 600)
  rehearsal.wait(rehearsal.heartbeatMicros / 4)
  rehearsal.play(200)
  rehearsal.endStep({ kind: 'replace-setup', dead })
  return dead
}

function playCrash(rehearsal: Rehearsal, members: readonly Name[]): void {
  rehearsal.view = QUIET_VIEW
  for (const member of members) rehearsal.act({ kind: 'crash', member })
  rehearsal.wait(rehearsal.heartbeatMicros)
  rehearsal.play(1500)
}

/** Removes a member or, with null, adds one without starting it. Returns the first event of either outcome. */
function requestChange(from: Rehearsal, removed: Name | null) {
  from.view = CHANGE_VIEW
  from.wait(STEP_GAP_MICROS)
  const { length: since } = from.sim.trace
  const result =
    removed === null
      ? planAddMember(from, { kind: 'add-member', learner: false, start: false })
      : planRemoveMember(from, { kind: 'remove-member', member: removed })
  const rehearsal = result.ok ? result.value : from
  const { request, state } = rehearsal.requests.at(-1) ?? {}
  const sent = listEvents(rehearsal, 'client-sent', since).find((event) => event.request === request)
  if (sent === undefined) return { rehearsal }
  const changes = state === 'ok' ? listEvents(rehearsal, 'configured', sent.id) : []
  const rejections = listEvents(rehearsal, 'member-change-rejected', sent.id)
  return {
    rehearsal,
    configured: changes.findLast(({ before }) => before !== undefined),
    rejected: rejections.find(({ reason }) => reason === 'unhealthy' || reason === 'not-enough-started'),
  }
}

function failureOf({ sim, requests }: Rehearsal): PlanResult {
  return err(sim.isJoint ? { why: 'joint' } : obstacleOf(requests.at(-1)))
}

/** Plays the commit of a change, up to the moment at which the quorum has moved. */
function playQuorumChange(rehearsal: Rehearsal, { at }: TraceEventOf<'configured'>): void {
  rehearsal.wait(Math.max(0, at + rehearsal.heartbeatMicros / 2 - rehearsal.now))
  rehearsal.play(1500, at + rehearsal.heartbeatMicros / 20)
  rehearsal.play(900)
}

function playRejection(
  rehearsal: Rehearsal,
  { at, member, subject }: TraceEventOf<'member-change-rejected'>,
): void {
  rehearsal.play(1300, at - 1)
  rehearsal.play(2600, atPhase(at, 0.5))
  rehearsal.endStep({ kind: 'refused-request', leader: member, member: subject })
}

/** Starts a new member, and plays its catch-up with `flightMs` for the transfer. Returns null if it does not catch up. */
function playJoin(rehearsal: Rehearsal, member: Name, flightMs: number) {
  rehearsal.view = { stage: 'cluster', messages: CATCH_UP_MESSAGES, subject: member }
  rehearsal.wait(STEP_GAP_MICROS)
  rehearsal.play(200)
  rehearsal.act({ kind: 'start', member })
  const transfer = awaitCatchUp(rehearsal, member)
  if (transfer === null) return null
  const { sent, leader } = transfer
  rehearsal.play(700, sent.at - 1)
  rehearsal.play(flightMs, sent.arrivesAt)
  rehearsal.play(900)
  return { leader, isSnapshot: sent.type === 'MsgSnap' }
}
