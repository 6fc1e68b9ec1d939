import type { Input, SimInputKind, SimInputOfKind } from '../../../src/model/input/input.ts'
import type { Simulation } from '../../../src/sim/cluster/simulation.ts'
import type { ClaimCheckers } from './check.ts'

type InputEffectChecks = {
  readonly [K in SimInputKind]?: (input: SimInputOfKind<K>, sim: Simulation) => boolean
}

/** Checks the effects of the user actions that emit no event of their own. */
const INPUT_EFFECTS: InputEffectChecks = {
  'slow-disk': ({ member, micros }, sim) => sim.member(member).fsyncMicros === micros,
  'disk-full': ({ member, full }, sim) => sim.member(member).disk.full === full,
  'fsync-lies': ({ member, lies }, sim) => sim.member(member).disk.ignoresFsync === lies,
  limit: ({ setting, value }, sim) => sim.config[setting] === value,
  stall: ({ client, stalled }, sim) =>
    sim.clients.some(({ name, deferredTasks }) => name === client && (deferredTasks !== null) === stalled),
  traffic: ({ on }, sim) => sim.cluster.workload.traffic === on,
  clock: ({ member, percent }, sim) =>
    sim.member(member).tickMicros === Math.round((sim.config.heartbeatMs * 100_000) / percent),
  'long-timers': (_, sim) =>
    sim.members.every(({ server }) => {
      const raft = server?.node.status()
      return raft === undefined || raft.randomizedElectionTimeout >= Math.floor(raft.electionTimeout * 1.5)
    }),
  timer: ({ member, micros }, sim) => {
    const { server, tickMicros } = sim.member(member)
    return server?.node.status().randomizedElectionTimeout === Math.max(1, Math.floor(micros / tickMicros))
  },
  'torn-write': ({ member }, sim) => sim.member(member).tearNextSync || sim.member(member).status === 'down',
  loss: ({ permille }, sim) => sim.links.lossPermille === permille,
  latency: ({ from, to, micros }, sim) => sim.links.latencyMicros(from, to) === micros,
  delay: ({ message }, sim) => [...sim.flights.values()].some(({ id, delayed }) => id === message && delayed),
  wipe: ({ member }, sim) => sim.member(member).disk.paths().length === 0,
  'copy-dir': ({ member, as }, sim) => sim.dataDirCopies(member).includes(as),
  'restore-dir': ({ member, copy }, sim) => sim.dataDirCopies(member).includes(copy),
}

export const inputClaimCheckers = {
  /** Verifies that the trace recorded the input and that it took effect. */
  input: ({ id, input }, { sim }) => {
    const noted = sim.trace.at(id)
    const hasEffect = INPUT_EFFECTS[input.kind] as ((made: Input, sim: Simulation) => boolean) | undefined
    return (
      noted.kind === 'input' &&
      JSON.stringify(noted.input) === JSON.stringify(input) &&
      (hasEffect === undefined || hasEffect(input, sim))
    )
  },
} satisfies Partial<ClaimCheckers>
