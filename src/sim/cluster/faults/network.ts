import { defined } from '../../../base/assert.ts'
import { dialEverybody } from '../dial.ts'
import type { SimMember } from '../member.ts'
import { dropFlight, duplicateFlight, killInFlight, unschedule } from '../network.ts'
import { LONGEST_MICROS, noLink, noSpan, type Faults } from './fault.ts'

/** What happens to the network between members. */
export const networkFaults = {
  /** Splits the network into groups that do not reach each other; replaces an earlier partition. */
  partition: {
    refuses(cluster, { groups }) {
      const named = groups.flat()
      const unknown = named.find((name) => cluster.find(name) === undefined)
      if (unknown !== undefined) return { why: 'no-member', member: unknown }
      if (new Set(named).size !== named.length) return { why: 'group-twice' }
      const missing = cluster.members.find((member) => !named.includes(member.name) && hasPlace(member))
      if (missing !== undefined) return { why: 'in-no-group', member: missing.name }
      if (groups.some((group) => group.length === 0)) return { why: 'group-empty' }
      return groups.length < 2 ? { why: 'one-group' } : null
    },
    apply(cluster, { groups }) {
      cluster.links.groups = groups
      const id = cluster.emit({ kind: 'partitioned', groups })
      const names = cluster.members.map(({ name }) => name)
      for (const { from, to } of cluster.links.settleCuts(names, cluster.at))
        killInFlight(cluster, from, to, id)
      dialEverybody(cluster)
    },
  },

  /** Ends the partition and every single cut. */
  heal: {
    refuses({ links }) {
      return links.groups === null && links.cuts.length === 0 ? { why: 'network-whole' } : null
    },
    apply(cluster) {
      cluster.links.groups = null
      cluster.links.cuts = []
      cluster.links.settleCuts(
        cluster.members.map(({ name }) => name),
        cluster.at,
      )
      cluster.emit({ kind: 'healed' })
      dialEverybody(cluster)
    },
  },

  /** One direction of one link dies, silently. */
  cut: {
    refuses(cluster, { from, to }) {
      const missing = noLink(cluster, from, to)
      if (missing !== null) return missing
      const known = cluster.links.cuts.some((other) => other.from === from && other.to === to)
      return known ? { why: 'cut-already', from, to } : null
    },
    apply(cluster, { from, to }) {
      cluster.links.cuts = [...cluster.links.cuts, { from, to }]
      const id = cluster.emit({ kind: 'link-cut', from, to })
      const names = cluster.members.map(({ name }) => name)
      for (const fresh of cluster.links.settleCuts(names, cluster.at))
        killInFlight(cluster, fresh.from, fresh.to, id)
    },
  },

  /** Ends one single cut; a partition stays. */
  mend: {
    refuses(cluster, { from, to }) {
      const missing = noLink(cluster, from, to)
      if (missing !== null) return missing
      const known = cluster.links.cuts.some((other) => other.from === from && other.to === to)
      return known ? null : { why: 'not-cut', from, to }
    },
    apply(cluster, { from, to }) {
      cluster.links.cuts = cluster.links.cuts.filter((other) => other.from !== from || other.to !== to)
      cluster.links.settleCuts(
        cluster.members.map(({ name }) => name),
        cluster.at,
      )
      cluster.emit({ kind: 'link-mended', from, to, apart: cluster.links.isCut(from, to) })
      dialEverybody(cluster)
    },
  },

  /** One message that is under way dies where it is. */
  drop: {
    refuses({ flights }, { message }) {
      const flight = flights.get(message)
      if (flight === undefined) return { why: 'no-message', message }
      return flight.message === null ? { why: 'client-message-dropped' } : null
    },
    apply(cluster, { message }) {
      unschedule(cluster, message)
      dropFlight(cluster, message, 'reader')
    },
  },

  /** The next message of that type on that link dies half way. */
  'drop-next': {
    refuses(cluster, { from, to }) {
      return noLink(cluster, from, to)
    },
    apply(cluster, input) {
      const { type, from, to } = input
      cluster.links.dropNext = [...cluster.links.dropNext, { type, from, to }]
    },
  },

  /** One message that is under way arrives a second time. */
  duplicate: {
    refuses({ flights }, { message }) {
      const flight = flights.get(message)
      if (flight === undefined) return { why: 'no-message', message }
      if (flight.message === null) return { why: 'client-message-delayed' }
      return flight.diesAt >= 0 ? { why: 'message-lost', message } : null
    },
    apply(cluster, { message }) {
      duplicateFlight(cluster, message)
    },
  },

  /** The next message of that type on that link arrives twice. */
  'duplicate-next': {
    refuses(cluster, { from, to }) {
      return noLink(cluster, from, to)
    },
    apply(cluster, { type, from, to }) {
      cluster.links.duplicateNext = [...cluster.links.duplicateNext, { type, from, to }]
    },
  },

  /** One message arrives later; those behind it may overtake it, which its stream alone never lets happen. */
  delay: {
    refuses({ flights, at }, { message, micros }) {
      const flight = flights.get(message)
      if (flight === undefined) return { why: 'no-message', message }
      if (flight.message === null) return { why: 'client-message-delayed' }
      if (flight.diesAt >= 0) return { why: 'message-lost', message }
      if (flight.arrivesAt <= at) return { why: 'message-there', message }
      return noSpan(micros, LONGEST_MICROS)
    },
    apply(cluster, input) {
      const flight = defined(cluster.flights.get(input.message), 'a delayed message is under way')
      const arrivesAt = flight.arrivesAt + input.micros
      unschedule(cluster, flight.id)
      cluster.flights.set(flight.id, { ...flight, arrivesAt, delayed: true })
      cluster.schedule(arrivesAt, flight.sentId, { kind: 'arrive', flight: flight.id, to: flight.to })
    },
  },

  /** From now on the network loses that share of the members' messages. */
  loss: {
    refuses(_, { permille }) {
      return Number.isInteger(permille) && permille >= 0 && permille <= 1000 ? null : { why: 'bad-loss' }
    },
    apply(cluster, input) {
      cluster.links.lossPermille = input.permille
    },
  },

  /** From now on one direction of one link takes that long. */
  latency: {
    refuses(cluster, { from, to, micros }) {
      return noLink(cluster, from, to) ?? noSpan(micros, LONGEST_MICROS)
    },
    apply(cluster, input) {
      cluster.links.setLatency(input.from, input.to, input.micros)
    },
  },

  /** From now on every message takes up to that much longer. */
  jitter: {
    refuses(_, { micros }) {
      return noSpan(micros, LONGEST_MICROS)
    },
    apply(cluster, input) {
      cluster.links.jitterMicros = input.micros
    },
  },
} satisfies Partial<Faults>

/** Belongs to the cluster, and has run or runs. Who was removed may be named, and need not be. */
function hasPlace({ status, standing, unstarted }: SimMember): boolean {
  return standing !== 'removed' && (status !== 'down' || !unstarted)
}
