/** Checks the facts of a state's caption against the displayed world. */
import type { ClusterCondition } from '../../../src/model/frames/cluster-condition.ts'
import type { DiskCondition } from '../../../src/model/frames/disk-faults.ts'
import { isNetworkLinkUp, reachableVoters } from '../../../src/model/frames/reachability.ts'
import type { RequestObstacle } from '../../../src/model/frames/request-cause.ts'
import type { ClientRequestView, World } from '../../../src/model/frames/world.ts'
import type { StateFacts } from '../../../src/web/ui/captions/state-caption.ts'
import {
  areLinked,
  findMember,
  hasMajority,
  hasNoLeader,
  hasNoMajorityLeader,
  is,
  isUp,
  leadsLatestTerm,
  leadsMajority,
  listLeaders,
  reachesMajority,
  running,
  termAt,
} from './world-checks.ts'

export function isStateTrue(facts: StateFacts, world: World): boolean {
  const waiting = world.clients.flatMap(({ requests }) => requests).filter(({ state }) => state === 'waiting')
  switch (facts.kind) {
    case 'request':
    case 'underWay': {
      const request = waiting.find((one) => one.request === facts.request)
      if (request?.isForeground !== true || (request.what.verb === 'get') !== (facts.action === 'read'))
        return false
      return facts.kind === 'underWay' || isInTheWay(facts.obstacle, request, world)
    }
    case 'openedDown':
      return !isUp(findMember(world, facts.member))
    case 'olderTerm': {
      const leader = findMember(world, facts.leader)
      return leader.role === 'leader' && leader.last.term < leader.term && leader.commit < leader.last.index
    }
    case 'awaitsRelease':
      return waiting.some(({ what }) => what.verb === 'watch' && what.key === facts.key)
    case 'hint':
      return (
        leadsLatestTerm(world, facts.leader, facts.term) &&
        findMember(world, facts.member).status === 'running'
      )
    case 'condition':
      return isConditionTrue(facts.condition, world)
  }
}

/** Checks why a request waits. `request-causes.ts` checks what has become of its messages and its entry. */
function isInTheWay(obstacle: RequestObstacle, { to, what }: ClientRequestView, world: World): boolean {
  const { kind, member: name } = obstacle
  const peer = 'peer' in obstacle ? obstacle.peer : undefined
  const [member, leaders] = [findMember(world, name), listLeaders(world)]
  // The world does not show a lost message, or a fault that is over.
  if (kind === 'proposal-lost' || 'isOver' in obstacle) return true
  if (kind === 'stuck-leader') return is(member, 'leader') && !leadsMajority(member, world)
  if (kind === 'slow-disk') return member.disk.fsyncMicros > 10_000 || member.disk.sync !== null
  if (name !== to) return false
  switch (kind) {
    case 'down':
    case 'paused':
      return member.status === kind
    case 'leader-unheard':
      return leaders.some((leader) => !isNetworkLinkUp(world.links, leader.name, name))
    case 'no-majority':
    case 'deaf':
      return !reachesMajority(member, world)
    case 'leader-unreachable':
      return leaders.some((leader) => !areLinked(name, leader.name, world))
    case 'no-leader':
    case 'leader-changed':
      return hasNoMajorityLeader(world) || leaders.some((leader) => leader.name !== member.lead)
    case 'message-loss':
      return world.links.lossPermille > 0
    case 'peer-paused':
      return member.status === 'running' && findMember(world, peer!).status === 'paused'
    case 'read-deferred':
      return (
        ['get', 'txn', 'member-list', 'authenticate'].includes(what.verb) &&
        leaders.some((leader) => leader.name === peer && termAt(leader, leader.commit) !== leader.term)
      )
    case 'change-ignored':
      return what.verb.startsWith('member-')
    case 'startup':
      return member.isStarting === true
    case 'credentials-dropped':
      return what.verb === 'member-promote' && world.cluster.isAuthEnabled === true
    case 'learner':
      return member.isLearner
    case 'client-stalled':
      return world.clients.some(({ stalled }) => stalled)
    case 'connection':
    case 'defrag':
    case 'awaits-retry':
    case 'read-index-lost':
    case 'overwritten':
    case 'slow-network':
      // The world does not show these.
      return true
    default:
      // A request that is merely under way has no obstacle.
      return false
  }
}

function isConditionTrue(c: ClusterCondition, world: World): boolean {
  const isUnled = hasMajority(world) && hasNoMajorityLeader(world)
  const { links, members, cluster } = world
  switch (c.state) {
    case 'too-few':
      return (
        lacksMajority(world) &&
        c.counted * 2 <= c.voters &&
        (cluster.joint !== null || running(world).filter(({ isVoter }) => isVoter).length === c.counted)
      )
    case 'apart':
      return (
        !hasMajority(world) &&
        (links.groups !== null ||
          links.cuts.length > 0 ||
          new Set(members.map((one) => one.clusterId)).size > 1) &&
        running(world).some(({ name, voterSets }) =>
          voterSets.some(
            (set) =>
              set.names.length === c.voters && reachableVoters(name, world, [set]).length === c.counted,
          ),
        )
      )
    case 'outdated-list':
      return findMember(world, c.member).voterSets.some(({ names }) => names.length === c.voters)
    case 'electing':
      return (
        hasNoMajorityLeader(world) &&
        c.candidates.every((name) => findMember(world, name).role.endsWith('candidate'))
      )
    case 'stuck-leader':
    case 'leader-cut-off':
      return isUnled && is(findMember(world, c.leader), 'leader')
    case 'unelectable':
      return isUnled
    case 'no-leader':
      return hasNoLeader(world)
    case 'alarm':
      return cluster.alarm === c.alarm
    case 'disk':
      return isDiskTrue(c.disk, world)
    case 'healthy':
    case 'stalled-leader':
      return leadsLatestTerm(world, c.leader, c.term)
    default: {
      const hasFault = (name: string): boolean => {
        const member = findMember(world, name)
        if (c.state === 'stale-leaders') return member.role === 'leader' && member.term < c.term
        if (c.state === 'cut-off') return !areLinked(name, c.leader, world)
        return c.state === (member.unstarted ? 'unstarted' : member.status)
      }
      const leader = findMember(world, c.leader)
      return is(leader, 'leader', c.term) && reachesMajority(leader, world) && c.members.every(hasFault)
    }
  }
}

/**
 * Returns whether no majority is connected. Followers apply a membership change after their leader, so a majority by an
 * outdated list counts only once it has a leader.
 */
export function lacksMajority(world: World): boolean {
  const [newest] = running(world).toSorted((a, b) => b.applied - a.applied)
  if (newest === undefined || !hasMajority(world)) return true
  const members = world.members.map((one) => ({ ...one, voterSets: newest.voterSets }))
  return hasNoMajorityLeader(world) && !hasMajority({ ...world, members })
}

function isDiskTrue({ member: name, phase, fault }: DiskCondition, world: World): boolean {
  const member = findMember(world, name)
  const { disk } = member
  const hasFault = {
    wiped: disk.segments.length === 0,
    corrupt: disk.corruptSegment !== undefined,
    tearing: disk.tearsNextWrite,
    full: disk.isFull,
    lying: disk.fsyncLies,
    torn: disk.isTorn,
    slow: disk.fsyncMicros > 10_000,
  }
  return (
    isUp(member) === (phase === 'up') &&
    (phase !== 'failed' || member.needsRepair === true) &&
    (fault === null || hasFault[fault] === true)
  )
}
