import { Rng } from '../../base/rng.ts'
import type { Violation } from '../cluster/checkers/checker.ts'
import type { SimMember } from '../cluster/member.ts'
import { listensWhereTold } from '../cluster/members.ts'
import { Simulation } from '../cluster/simulation.ts'
import { holdsAnothersLog } from '../cluster/whose-cluster.ts'
import type { ClusterConfig, RuleName } from '../../model/recording/config.ts'
import { defaultConfig, withRelease } from '../../model/recording/config.ts'
import { isKeyRequest } from '../../model/input/client-request.ts'
import type { Input } from '../../model/input/input.ts'
import type { SimMicros } from '../../model/position.ts'
import { RECORDING_VERSION, type RecordedInput, type Recording } from '../../model/recording/recording.ts'
import { ClientHistory } from './client-history.ts'
import type { Move } from './attacks.ts'
import { biasOf } from './bias.ts'
import { Chaos, healingInputs, MEMBER_WEIGHTS } from './chaos.ts'
import { calm, hunt, readsOldRevision } from './hunts.ts'
import { notRestored, restoreDrill } from './restore.ts'
import { Tampering } from './tampering.ts'
import { CheckerWatch } from './watch-run.ts'
import { minorNameOf, MINORS, type Release, usualPatch } from '../../model/releases/releases.ts'

export interface SwarmOptions {
  /** Virtual time of trouble before everything heals. */
  readonly micros: SimMicros
  /** Given: every seed runs this; else each seed draws its own. */
  readonly config: ClusterConfig | null
  readonly rulesOff: readonly RuleName[]
  /** Somebody tampers with disks, too. */
  readonly tamper?: boolean
  /** Who is restarted may be started with the next release: the cluster is mixed for a while. */
  readonly upgrade?: boolean
  /** Every seed runs this one, and comes through the moments in which some release broke a promise. */
  readonly release?: Release | null
  /** It ends with the first promise that breaks, as a run without a rule does. */
  readonly stopsAtViolation?: boolean
  /** Nobody sends the transaction that has two outcomes before 3.7. */
  readonly sparesTwoOutcomes?: boolean
}

export interface SwarmOutcome {
  readonly seed: number
  readonly events: number
  readonly violations: readonly Violation[]
  readonly converged: boolean
  /** Why it did not converge; '' when it did. */
  readonly apart: string
  readonly faults: Readonly<Record<string, number>>
  /** The whole run, to be played again. */
  readonly recording: Recording
}

/** After healing: two elections that fail, one that works, and time to catch up. */
const CONVERGE_WITHIN: SimMicros = 30_000_000
const LOOK_EVERY: SimMicros = 100_000
const NO_LEADER = 'no leader'

/** One seed: trouble under the eyes of every checker, then healing, then one state on all members. */
export function swarmRun(seed: number, options: SwarmOptions): SwarmOutcome {
  const rng = Rng.fromSeed(seed).fork('swarm')
  const bias = biasOf(options.rulesOff)
  const drawn = options.config ?? drawConfig(rng)
  const config: ClusterConfig = {
    ...(options.release == null ? drawn : withRelease(drawn, options.release)),
    ...(options.config === null ? bias.config : {}),
    rulesOff: options.rulesOff,
  }
  const sim = Simulation.create(seed, config)
  const history = new ClientHistory()
  const watch = new CheckerWatch(sim, true, history)
  const run = new SwarmSteps(sim, watch)
  // Half of the seeds change the members; the others have the time for deeper trouble.
  const isPlain = options.rulesOff.length === 0 && options.tamper !== true && options.upgrade !== true
  const changes = isPlain && rng.chance(1, 2)
  const tampering = options.tamper === true ? new Tampering(rng.fork('tampering')) : null
  const hunts = options.release == null ? null : rng.fork('hunts')
  const upgrades = options.upgrade === true ? rng.fork('upgrades') : null
  const minor = MINORS[MINORS.indexOf(minorNameOf(config.release)) + 1]
  const next = minor && usualPatch(minor)
  const upgraded = (input: Input): Input =>
    input.kind === 'restart' && next !== undefined && upgrades?.chance(1, 3) === true
      ? { ...input, release: next }
      : input
  const weights = changes ? { ...bias.weights, ...MEMBER_WEIGHTS } : bias.weights
  const chaos = new Chaos(rng, weights, bias.gapMost)
  const stopsAtViolation = options.stopsAtViolation ?? options.rulesOff.length > 0
  for (let at = chaos.nextGap(); at < options.micros; at = sim.pos.at + chaos.nextGap()) {
    run.to(at)
    if (stopsAtViolation && watch.violations.length > 0) break
    if (hunts?.chance(1, 15) === true) {
      run.tell(calm(sim))
      const moves = hunt(hunts, sim) ?? []
      run.tell(
        options.sparesTwoOutcomes === true ? moves.filter(({ input }) => !readsOldRevision(input)) : moves,
      )
      continue
    }
    const story = bias.attack !== null && rng.chance(1, 10) ? bias.attack(rng, sim) : null
    if (story !== null) run.tell(story)
    else {
      const input = tampering?.next(sim) ?? chaos.next(sim)
      if (input !== null) run.apply(upgraded(input))
    }
  }
  // Nobody starts a process on a disk that was tampered with: its member has to be replaced.
  const mend = (input: Input): void => {
    const starts = input.kind === 'restart' || input.kind === 'start'
    if (tampering === null || !starts || !sim.member(input.member).untrue) run.apply(input)
  }
  for (const input of healingInputs(sim)) mend(input)
  /** `among`: those who may be started. */
  const comeTogether = (among: (member: SimMember) => boolean = () => true): string => {
    const healedBy = sim.pos.at + CONVERGE_WITHIN
    let apart = apartness(sim)
    while (apart !== '' && sim.pos.at < healedBy && !(stopsAtViolation && watch.violations.length > 0)) {
      run.to(sim.pos.at + LOOK_EVERY)
      for (const input of followUps(sim, apart, among)) mend(input)
      const input =
        tampering !== null && sim.members.some(({ untrue }) => untrue) ? tampering.next(sim) : null
      if (input !== null) run.apply(input)
      apart = apartness(sim)
    }
    return apart
  }
  let apart = comeTogether()
  // Some clusters are lost afterwards, and begin anew with a backup.
  if (
    apart === '' &&
    options.rulesOff.length === 0 &&
    tampering === null &&
    rng.chance(1, 6) &&
    restoreDrill(run, rng)
  ) {
    // Who got no backup still has the old cluster's log, and nobody starts that beside the new one.
    apart = comeTogether(({ standing }) => standing !== 'removed') || notRestored(sim)
  }
  const unexplained = history.violation()
  const violations = [...watch.violations, ...(unexplained === null ? [] : [unexplained])]
  const recording: Recording = { version: RECORDING_VERSION, seed, config, inputs: run.inputs }
  return {
    seed,
    events: sim.trace.length,
    violations,
    converged: apart === '',
    apart,
    faults: run.faults,
    recording,
  }
}

/** Steps a simulation, shows it to the checkers, counts and records what was done to it. */
class SwarmSteps {
  readonly inputs: RecordedInput[] = []
  readonly faults: Record<string, number> = {}

  constructor(
    readonly sim: Simulation,
    private readonly watch: CheckerWatch,
  ) {}

  to(at: SimMicros): void {
    const { sim, watch } = this
    for (let next = sim.nextAt(); next !== null && next <= at; next = sim.nextAt()) {
      sim.step()
      watch.observe(sim)
    }
    sim.advanceTo(at)
  }

  /** Makes the moves of an attack, as long as each finds its moment. */
  tell(moves: readonly Move[]): void {
    const { sim, watch } = this
    for (const { when, most, input } of moves) {
      const giveUpAt = sim.pos.at + most
      while (!when(sim)) {
        const next = sim.nextAt()
        if (next === null || next > giveUpAt) return
        sim.step()
        watch.observe(sim)
      }
      this.apply(input)
    }
  }

  apply(input: Input): void {
    if (this.sim.refuses(input) !== null) return
    this.inputs.push({ pos: this.sim.pos, input })
    const act = input.kind === 'client' ? input.request.verb : input.kind
    if (input.kind !== 'client' || !(isKeyRequest(input.request) || act === 'txn'))
      this.faults[act] = (this.faults[act] ?? 0) + 1
    this.sim.apply(input)
    this.watch.observe(this.sim)
  }
}

/** What whoever heals a cluster still has to do while it comes together. */
function followUps(sim: Simulation, apart: string, among: (member: SimMember) => boolean): readonly Input[] {
  const inputs: Input[] = []
  const leader = sim.leader()
  for (const one of sim.members.filter(among)) {
    const { name, unstarted, standing, status } = one
    // The list was changed, the process was not: no snapshot reaches it until it listens where it is looked for.
    if (status === 'running' && standing !== 'removed' && isLookedForElsewhere(leader, one))
      inputs.push({ kind: 'crash', member: name }, { kind: 'restart', member: name })
    // What the name's last bearer left there is of no use: that one was removed.
    if (status === 'down' && standing !== 'removed' && holdsAnothersLog(one))
      inputs.push({ kind: 'wipe', member: name })
    // Asked for before the healing, added after it.
    if (unstarted) inputs.push({ kind: 'start', member: name })
    // Told to stop before the healing, ended after it.
    else if (status === 'down' && standing !== 'removed') inputs.push({ kind: 'restart', member: name })
    // Of two voters one was removed and stopped before the other heard that it is alone now: it needs that vote.
    else if (standing === 'removed' && status === 'down' && apart === NO_LEADER)
      inputs.push({ kind: 'restart', member: name })
  }
  return inputs
}

/** A leader of whom the others know another address sends the snapshots itself. */
function isLookedForElsewhere(leader: SimMember | null, member: SimMember): boolean {
  return leader !== null && leader !== member && !listensWhereTold(leader, member)
}

/** Sizes and dials of a cluster, from the seed. */
export function drawConfig(rng: Rng): ClusterConfig {
  const members = rng.pick([3, 3, 3, 5, 5, 4, 1])
  return {
    ...defaultConfig(members),
    preVote: rng.chance(1, 2),
    checkQuorum: rng.chance(4, 5),
    strictReconfigCheck: rng.chance(1, 2),
    latencyMs: rng.between(1, 30),
    jitterMs: rng.between(0, 20),
    lossPermille: rng.chance(1, 3) ? rng.between(1, 50) : 0,
    fsyncMs: rng.between(0, 15),
    maxSizePerMsg: rng.chance(1, 3) ? rng.between(1, 200) : 1024 * 1024,
    maxInflightMsgs: rng.chance(1, 3) ? rng.between(1, 8) : 512,
    workload: rng.chance(1, 2) ? rng.between(1, 5) : 0,
    ...(rng.chance(1, 2) ? drawSnapshots(rng) : {}),
    release: rng.pick(MINORS.map(usualPatch)),
  }
}

/** Snapshots, compaction and new segments every few entries; who is a little behind needs a snapshot. */
function drawSnapshots(rng: Rng): Partial<ClusterConfig> {
  return {
    snapshotCount: rng.between(3, 40),
    snapshotCatchUpEntries: rng.between(0, 20),
    walSegmentBytes: rng.between(1, 20) * 1000,
    // With one alone, a purge takes the snapshot in use while the next is being written, as etcd's does.
    maxSnapshots: rng.between(2, 5),
    maxWals: rng.between(1, 5),
  }
}

/** What still differs between the members; '' when they agree. The workload goes on, so only settled parts count. */
function apartness(sim: Simulation): string {
  const leader = sim.leader()
  if (leader?.server == null) return NO_LEADER
  const present = sim.members.filter(({ standing }) => standing !== 'removed')
  const down = present.find(({ status }) => status !== 'running')
  if (down !== undefined) return `${down.name} is ${down.status}`
  const { applied, kv, membership } = leader.server
  const members = membersText(membership)
  const hash = kv.hashKv()
  for (const { name, server } of present) {
    if (server === null) return `${name} is down`
    if (server.applied !== applied) return `${name} applied ${server.applied}, the leader ${applied}`
    if (server.kv.rev !== kv.rev) return `${name} is at revision ${server.kv.rev}, the leader at ${kv.rev}`
    if (server.kv.compactRev !== kv.compactRev)
      return `${name} has another compaction revision than the leader`
    // Stores are not equal byte for byte: each member compacts at its own pace, and a restart empties its hash cache.
    // This hash covers every row that can still be read.
    if (server.kv.hashKv() !== hash) return `${name} has other keys than the leader`
    if (membersText(server.membership) !== members) return `${name} has other members than the leader`
  }
  const { committed } = leader.server.node.status()
  return committed === applied ? '' : 'the leader has not applied all that is committed'
}

type Server = NonNullable<SimMember['server']>

function membersText({ members, removed }: Server['membership']): string {
  const lines = members.map(({ id, name, peerURLs, clientURLs, isLearner }) =>
    [id, name, peerURLs, clientURLs, isLearner].join(' '),
  )
  return [...lines, 'removed', ...removed].join('\n')
}
