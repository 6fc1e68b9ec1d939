import type { Name } from '../../../model/input/input.ts'
import { LEAVE_JOINT, jointChange } from '../../../etcd/server/membership/joint.ts'
import { askRaft, handOver } from '../../../etcd/server/server.ts'
import type { Cluster } from '../cluster.ts'
import { countsAsVoter, leaderAmong } from '../leader.ts'
import { drive } from '../member-host.ts'
import { noMember, refusesNewName, type Faults } from './fault.ts'

/** What raft is asked for, past every client. */
export const raftFaults = {
  /** The member's election timer is taken as fired. */
  campaign: {
    refuses(cluster, { member }) {
      const missing = noMember(cluster, member)
      if (missing !== null) return missing
      const { status, server } = cluster.member(member)
      if (status !== 'running') return { why: status, member }
      return server?.node.status().role === 'leader' ? { why: 'leads-already', member } : null
    },
    apply(cluster, input) {
      drive(cluster, cluster.member(input.member), (server, host) =>
        askRaft(server, (node) => node.campaign(), host),
      )
    },
  },

  /** A draw from the shorter half moves to its place in the longer one, so the timers stay as different as they were. */
  'long-timers': {
    refuses: () => null,
    apply({ members }) {
      for (const { server } of members) {
        if (server === null) continue
        const { electionTimeout, randomizedElectionTimeout: drawn } = server.node.status()
        const half = Math.floor(electionTimeout / 2)
        if (drawn < electionTimeout + half) server.node.setRandomizedElectionTimeout(drawn + half)
      }
    },
  },

  /** The leader is asked to hand its office to a member, as by etcdctl's move-leader. */
  transfer: {
    refuses(cluster, { member }) {
      const missing = noMember(cluster, member)
      if (missing !== null) return missing
      const leader = leaderAmong(cluster.members)
      if (leader === null) return { why: 'no-leader' }
      if (leader.name === member) return { why: 'leads-already', member }
      return countsAsVoter(leader, cluster.member(member)) ? null : { why: 'no-vote', member }
    },
    apply(cluster, { member }) {
      const leader = leaderAmong(cluster.members)
      if (leader === null) return
      drive(cluster, leader, (server, host) => handOver(server, cluster.member(member).id, host))
    },
  },

  /** The end of a joint configuration that does not end by itself. */
  'leave-joint': {
    refuses(cluster) {
      const leader = leaderAmong(cluster.members)
      if (leader === null) return { why: 'no-leader' }
      const joint = (leader.server?.node.status().votersOutgoing.length ?? 0) > 0
      return joint ? null : { why: 'not-joint' }
    },
    apply(cluster) {
      const leader = leaderAmong(cluster.members)
      if (leader === null) return
      drive(cluster, leader, (server, host) =>
        askRaft(server, (node) => node.proposeConfChange(LEAVE_JOINT), host),
      )
    },
  },

  /** The leader's raft goes to other voters, several at once, through a joint configuration. */
  reconfigure: {
    refuses(cluster, { voters }) {
      const leader = leaderAmong(cluster.members)
      if (leader === null) return { why: 'no-leader' }
      if (voters.length === 0) return { why: 'no-voters' }
      if (new Set(voters).size < voters.length) return { why: 'voter-twice' }
      for (const name of voters) {
        const member = cluster.find(name)
        const isNew = member === undefined || member.standing === 'removed'
        const refusal = isNew ? refusesNewName(cluster, name) : null
        if (refusal !== null) return refusal
      }
      const { voters: now, votersOutgoing } = leader.server?.node.status() ?? {
        voters: [],
        votersOutgoing: [],
      }
      if (votersOutgoing.length > 0) return { why: 'joint-already' }
      const same = now.every((id) => voters.some((name) => cluster.find(name)?.id === id))
      return same && now.length === voters.length ? { why: 'same-voters' } : null
    },
    apply(cluster, { voters, explicit }) {
      const leader = leaderAmong(cluster.members)
      if (leader === null) return
      drive(cluster, leader, (server, host) => {
        const wanted = voters.map((name) => {
          const member = cluster.find(name)
          return member === undefined || member.standing === 'removed'
            ? { name, peerURLs: [peerUrlOf(cluster, name)] }
            : member.id
        })
        const change = jointChange(server, wanted, explicit, host)
        if (change.ok) askRaft(server, (node) => node.proposeConfChange(change.value), host)
      })
    },
  },
} satisfies Partial<Faults>

/** `http://10.0.0.4:2380` for n4, and for a name without a number the next one that is free. */
function peerUrlOf({ members }: Cluster, name: Name): string {
  const number = /^n([1-9]\d?)$/.exec(name)?.[1] ?? String(members.length + 101 + name.length)
  return `http://10.0.0.${number}:2380`
}
