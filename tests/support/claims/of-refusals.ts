import type { ActionRefusal } from '../../../src/model/recording/refusal.ts'
import { hasWal } from '../../../src/etcd/server/start/recover.ts'
import { leaderAmong } from '../../../src/sim/cluster/leader.ts'
import type { Simulation } from '../../../src/sim/cluster/simulation.ts'
import { raftOf } from './raft-of.ts'

type Why = ActionRefusal['why']

/** About what was asked for, not about the run. */
type OfTheInput =
  | 'in-no-group'
  | 'no-member-name'
  | 'no-client-name'
  | 'file-ends'
  | 'no-link'
  | 'no-span'
  | 'client-message-delayed'
  | 'client-message-dropped'
  | 'no-voters'
  | 'voter-twice'
  | 'no-target'
  | 'bad-loss'
  | 'group-twice'
  | 'group-empty'
  | 'one-group'
  | 'etcd'

type Claims = {
  readonly [W in Exclude<Why, OfTheInput>]: (
    claim: Extract<ActionRefusal, { readonly why: W }>,
    sim: Simulation,
  ) => boolean
}

/** When what a notice says is true: why an action makes no sense now. */
const CLAIMS: Claims = {
  'no-member': ({ member }, sim) => !sim.members.some(({ name }) => name === member),
  down: ({ member }, sim) => sim.member(member).status === 'down',
  'down-already': ({ member }, sim) => sim.member(member).status === 'down',
  'nothing-written': ({ member }, sim) => sim.member(member).status === 'down',
  paused: ({ member }, sim) => sim.member(member).status === 'paused',
  'paused-already': ({ member }, sim) => sim.member(member).status === 'paused',
  'running-already': ({ member }, sim) => sim.member(member).status === 'running',
  'not-paused': ({ member }, sim) => sim.member(member).status !== 'paused',
  'not-down': ({ member }, sim) => sim.member(member).status === 'running',
  'leads-already': ({ member }, sim) => raftOf(sim, member)?.role === 'leader',
  'no-vote': ({ member }, sim) =>
    leaderAmong(sim.members)?.server?.membership.voters.every(({ id }) => id !== sim.member(member).id) ===
    true,
  'never-started': ({ member }, sim) => sim.member(member).unstarted,
  'no-wal': ({ member }, sim) => !hasWal(sim.member(member).disk),
  'was-removed': ({ member }, sim) => sim.member(member).standing === 'removed',
  'removed-runs': ({ member }, sim) =>
    sim.member(member).standing === 'removed' && sim.member(member).status !== 'down',
  'name-taken': ({ name }, sim) => sim.members.some((member) => member.name === name),
  'no-file': ({ member, file }, sim) =>
    !sim
      .member(member)
      .disk.paths()
      .some((path) => path.endsWith(file)),
  'no-copy': ({ copy }, sim) => sim.members.every(({ name }) => !sim.copiesOf(name).includes(copy)),
  'foreign-copy': ({ copy, member }, sim) => sim.copiesOf(member).includes(copy),
  'cut-already': ({ from, to }, sim) => isCutByHand(sim, from, to),
  'not-cut': ({ from, to }, sim) => !isCutByHand(sim, from, to),
  'no-message': ({ message }, sim) => ![...sim.flights.values()].some(({ id }) => id === message),
  'message-lost': ({ message }, sim) => [...sim.flights.values()].some(({ id }) => id === message),
  'message-there': ({ message }, sim) => sim.trace.length > message,
  'no-request': ({ client, request }, sim) =>
    !sim.clients.some(
      (one) => one.name === client && one.requests.some((asked) => asked.request === request),
    ),
  'request-ended': ({ request }, sim) =>
    !sim.clients.some(({ requests }) =>
      requests.some((asked) => asked.request === request && asked.state === 'waiting'),
    ),
  'no-machine': (_, sim) => sim.members.length > 0,
  'network-whole': (_, { links }) => links.groups === null && links.cuts.length === 0,
  'no-leader': (_, sim) => sim.leader() === null,
  'joint-already': (_, sim) => isJoint(sim),
  'not-joint': (_, sim) => !isJoint(sim),
  'same-voters': (_, sim) => sim.leader() !== null,
}

export function refusalHolds(refusal: ActionRefusal, sim: Simulation): boolean {
  const check = (CLAIMS as Partial<Record<Why, (claim: ActionRefusal, sim: Simulation) => boolean>>)[
    refusal.why
  ]
  return check === undefined || check(refusal, sim)
}

function isCutByHand({ links }: Simulation, from: string, to: string): boolean {
  return links.cuts.some((cut) => cut.from === from && cut.to === to)
}

function isJoint(sim: Simulation): boolean {
  return (sim.leader()?.server?.node.status().votersOutgoing.length ?? 0) > 0
}
