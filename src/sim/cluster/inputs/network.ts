import { dialAllPeers } from '../peer-dial.ts'
import type { SimMember } from '../member.ts'
import { delayFlight, dropFlight, duplicateFlight, dropFlightsOnLink, unscheduleFlight } from '../network.ts'
import {
  MAX_INJECTED_DELAY_MICROS,
  validateNetworkLink,
  validateDuration,
  type SimInputHandlers,
} from './input-handler.ts'

/** Handlers for inputs that inject faults into the network between members. */
export const networkFaultHandlers = {
  /** Splits the network into groups that cannot reach each other. Replaces any earlier partition. */
  partition: {
    validate(cluster, { groups }) {
      const named = groups.flat()
      const unknown = named.find((name) => cluster.find(name) === undefined)
      if (unknown !== undefined) return { why: 'no-member', member: unknown }
      if (new Set(named).size !== named.length) return { why: 'group-twice' }
      const missing = cluster.members.find(
        (member) => !named.includes(member.name) && needsPartitionGroup(member),
      )
      if (missing !== undefined) return { why: 'in-no-group', member: missing.name }
      if (groups.some((group) => group.length === 0)) return { why: 'group-empty' }
      return groups.length < 2 ? { why: 'one-group' } : null
    },
    apply(cluster, { groups }) {
      const before = cluster.links.groups
      cluster.links.groups = groups
      const id = cluster.emit({ kind: 'partitioned', groups, before })
      const names = cluster.members.map(({ name }) => name)
      for (const { from, to } of cluster.links.updateCuts(names, cluster.at))
        dropFlightsOnLink(cluster, from, to, id)
      dialAllPeers(cluster)
    },
  },

  /** Removes the partition and restores all cut links. */
  heal: {
    validate({ links }) {
      return links.groups === null && links.cuts.length === 0 ? { why: 'not-partitioned' } : null
    },
    apply(cluster) {
      const before = cluster.links.groups
      cluster.links.groups = null
      cluster.links.cuts = []
      cluster.links.updateCuts(
        cluster.members.map(({ name }) => name),
        cluster.at,
      )
      cluster.emit({ kind: 'healed', before })
      dialAllPeers(cluster)
    },
  },

  /** Silently cuts one direction of a link. */
  cut: {
    validate(cluster, { from, to }) {
      const missing = validateNetworkLink(cluster, from, to)
      if (missing !== null) return missing
      const known = cluster.links.cuts.some((other) => other.from === from && other.to === to)
      return known ? { why: 'cut-already', from, to } : null
    },
    apply(cluster, { from, to }) {
      cluster.links.cuts = [...cluster.links.cuts, { from, to }]
      const id = cluster.emit({ kind: 'link-cut', from, to })
      const names = cluster.members.map(({ name }) => name)
      for (const fresh of cluster.links.updateCuts(names, cluster.at))
        dropFlightsOnLink(cluster, fresh.from, fresh.to, id)
    },
  },

  /** Restores one cut link. A partition stays in effect. */
  'restore-link': {
    validate(cluster, { from, to }) {
      const missing = validateNetworkLink(cluster, from, to)
      if (missing !== null) return missing
      const known = cluster.links.cuts.some((other) => other.from === from && other.to === to)
      return known ? null : { why: 'not-cut', from, to }
    },
    apply(cluster, { from, to }) {
      cluster.links.cuts = cluster.links.cuts.filter((other) => other.from !== from || other.to !== to)
      cluster.links.updateCuts(
        cluster.members.map(({ name }) => name),
        cluster.at,
      )
      cluster.emit({ kind: 'link-restored', from, to, stillPartitioned: cluster.links.isCut(from, to) })
      dialAllPeers(cluster)
    },
  },

  /** Drops a message that is in flight. */
  drop: {
    validate({ flights }, { message }) {
      const flight = flights.get(message)
      if (flight === undefined) return { why: 'no-message', message }
      return flight.message === null ? { why: 'client-message-dropped' } : null
    },
    apply(cluster, { message }) {
      unscheduleFlight(cluster, message)
      dropFlight(cluster, message, 'user')
    },
  },

  /** Drops the next message of the given type on a link, at its midpoint. */
  'drop-next': {
    validate(cluster, { from, to }) {
      return validateNetworkLink(cluster, from, to)
    },
    apply(cluster, input) {
      const { type, from, to } = input
      cluster.links.dropNext = [...cluster.links.dropNext, { type, from, to }]
    },
  },

  /** Delivers an in-flight message a second time. */
  duplicate: {
    validate({ flights }, { message }) {
      const flight = flights.get(message)
      if (flight === undefined) return { why: 'no-message', message }
      if (flight.message === null) return { why: 'client-message-delayed' }
      return flight.diesAt >= 0 ? { why: 'message-lost', message } : null
    },
    apply(cluster, { message }) {
      duplicateFlight(cluster, message)
    },
  },

  /** Delivers the next message of the given type on a link twice. */
  'duplicate-next': {
    validate(cluster, { from, to }) {
      return validateNetworkLink(cluster, from, to)
    },
    apply(cluster, { type, from, to }) {
      cluster.links.duplicateNext = [...cluster.links.duplicateNext, { type, from, to }]
    },
  },

  /** Delays one message. Later messages may overtake it, which otherwise never happens on a stream. */
  delay: {
    validate({ flights, at }, { message, micros }) {
      const flight = flights.get(message)
      if (flight === undefined) return { why: 'no-message', message }
      if (flight.message === null) return { why: 'client-message-delayed' }
      if (flight.diesAt >= 0) return { why: 'message-lost', message }
      if (flight.arrivesAt <= at) return { why: 'message-there', message }
      return validateDuration(micros, MAX_INJECTED_DELAY_MICROS)
    },
    apply(cluster, { message, micros }) {
      delayFlight(cluster, message, micros)
    },
  },

  /** Delays the next message of the given type on a link that is not lost. */
  'delay-next': {
    validate(cluster, { from, to, micros }) {
      return validateNetworkLink(cluster, from, to) ?? validateDuration(micros, MAX_INJECTED_DELAY_MICROS)
    },
    apply(cluster, { type, from, to, micros }) {
      cluster.links.delayNext = [...cluster.links.delayNext, { type, from, to, micros }]
    },
  },

  /** Sets the fraction of peer messages that the network loses. */
  loss: {
    validate(_, { permille }) {
      return Number.isInteger(permille) && permille >= 0 && permille <= 1000 ? null : { why: 'bad-loss' }
    },
    apply(cluster, input) {
      cluster.links.lossPermille = input.permille
    },
  },

  /** Sets the latency of one direction of a link. */
  latency: {
    validate(cluster, { from, to, micros }) {
      return validateNetworkLink(cluster, from, to) ?? validateDuration(micros, MAX_INJECTED_DELAY_MICROS)
    },
    apply(cluster, input) {
      cluster.links.setLatency(input.from, input.to, input.micros, cluster.at)
    },
  },

  /** Sets the maximum random delay added to every message. */
  jitter: {
    validate(_, { micros }) {
      return validateDuration(micros, MAX_INJECTED_DELAY_MICROS)
    },
    apply(cluster, input) {
      cluster.links.jitterMicros = input.micros
    },
  },
} satisfies Partial<SimInputHandlers>

/** Returns true if a partition must assign this member to a group: it has been started and not removed. */
function needsPartitionGroup({ status, membershipStatus, unstarted }: SimMember): boolean {
  return membershipStatus !== 'removed' && (status !== 'down' || !unstarted)
}
