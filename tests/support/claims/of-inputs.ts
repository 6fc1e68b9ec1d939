import type { Input, InputKind, InputOf } from '../../../src/model/input/input.ts'
import type { Simulation } from '../../../src/sim/cluster/simulation.ts'
import type { Holds } from './check.ts'

type Acts = { readonly [K in InputKind]?: (input: InputOf<K>, sim: Simulation) => boolean }

/** Actions of the reader that no other event tells of. */
const ACTS: Acts = {
  'slow-disk': ({ member, micros }, sim) => sim.member(member).fsyncMicros === micros,
  'disk-full': ({ member, full }, sim) => sim.member(member).disk.full === full,
  'fsync-lies': ({ member, lies }, sim) => sim.member(member).disk.lies === lies,
  stall: ({ client, stalled }, sim) =>
    sim.clients.some(({ name, parked }) => name === client && (parked !== null) === stalled),
  clock: ({ member, percent }, sim) =>
    sim.member(member).tickMicros === Math.round((sim.config.heartbeatMs * 100_000) / percent),
  'long-timers': (_, sim) =>
    sim.members.every(({ server }) => {
      const raft = server?.node.status()
      return raft === undefined || raft.randomizedElectionTimeout >= Math.floor(raft.electionTimeout * 1.5)
    }),
  'torn-write': ({ member }, sim) => sim.member(member).tearsNext || sim.member(member).status === 'down',
  loss: ({ permille }, sim) => sim.links.lossPermille === permille,
  latency: ({ from, to, micros }, sim) => sim.links.latencyMicros(from, to) === micros,
  delay: ({ message }, sim) => [...sim.flights.values()].some(({ id, delayed }) => id === message && delayed),
  wipe: ({ member }, sim) => sim.member(member).disk.paths().length === 0,
  'copy-dir': ({ member, as }, sim) => sim.copiesOf(member).includes(as),
  'put-back': ({ member, copy }, sim) => sim.copiesOf(member).includes(copy),
}

export const ofInputs = {
  /** That it was done is no more than what the run notes; that it has its effect is seen. */
  input: ({ id, input }, { sim }) => {
    const noted = sim.trace.at(id)
    const holds = ACTS[input.kind] as ((made: Input, sim: Simulation) => boolean) | undefined
    return (
      noted.kind === 'input' &&
      JSON.stringify(noted.input) === JSON.stringify(input) &&
      (holds === undefined || holds(input, sim))
    )
  },
} satisfies Partial<Holds>
