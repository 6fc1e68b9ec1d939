import { ok, refuse, type Result } from '../../base/result.ts'
import { defaultConfig } from '../../model/recording/config.ts'
import type { NameOf } from '../../model/input/input-fields.ts'
import { renamed } from '../../model/input/input-line.ts'
import type { Input, Name } from '../../model/input/input.ts'
import type { LabAction } from '../../model/script/lab-script.ts'
import type { ActionRefusal } from '../../model/recording/refusal.ts'
import { applyAssignment } from '../../model/recording/settings.ts'
import type { Simulation } from '../cluster/simulation.ts'

/**
 * The Inputs of a line, its `leader` and `follower` resolved now; none for a wait. An etcdctl line has its Input
 * from the runner, which knows the command.
 */
export function inputsOf(action: LabAction, sim: Simulation): Result<readonly Input[]> {
  if (action.kind === 'set') return setting(action.assignment, sim)
  return action.kind === 'input' ? named(action.input, sim) : ok([])
}

/** Names for whoever it is when the line runs. */
const WHOEVER: readonly Name[] = ['leader', 'follower']

/** Lines that end trouble and find none, or hand on what is there already: they say so and do nothing. */
const DONE_ALREADY: Readonly<Partial<Record<Input['kind'], ActionRefusal['why']>>> = {
  restart: 'running-already',
  resume: 'not-paused',
  heal: 'network-whole',
  mend: 'not-cut',
  campaign: 'leads-already',
  transfer: 'leads-already',
}

/** Whether an Input is refused because it is as it asks for. */
export function isDoneAlready({ kind }: Input, { why }: ActionRefusal): boolean {
  return DONE_ALREADY[kind] === why
}

/** With the members' names of now. */
function named(input: Input, sim: Simulation): Result<readonly Input[]> {
  let problem: string | null = null
  const nameOf: NameOf = (ref, mayBeNew = false) => {
    const isNew = mayBeNew && !WHOEVER.includes(ref) && !sim.members.some(({ name }) => name === ref)
    const name = isNew ? ok(ref) : resolve(ref, sim)
    if (!name.ok) problem ??= name.error
    return name.ok ? name.value : ref
  }
  const resolved = renamed(input, nameOf)
  return problem === null ? ok([resolved]) : refuse(problem)
}

/** A member's name; `leader` and `follower` are those of now. */
export function resolve(ref: Name, sim: Simulation): Result<Name> {
  const leader = sim.leader()
  if (ref === 'leader') return leader === null ? refuse('there is no leader now') : ok(leader.name)
  if (ref === 'follower') {
    const follower = sim.members.find(
      (member) => member.status === 'running' && member.server?.node.status().role === 'follower',
    )
    return follower === undefined ? refuse('there is no follower now') : ok(follower.name)
  }
  if (sim.members.some(({ name }) => name === ref)) return ok(ref)
  return refuse(
    `there is no member "${ref}": the members are ${sim.members.map(({ name }) => name).join(', ')}`,
  )
}

/** What can be set while the cluster runs; the rest belongs before the first line that lets time pass. */
function setting(assignment: string, sim: Simulation): Result<readonly Input[]> {
  const config = applyAssignment(sim.config, assignment)
  if (!config.ok) return config
  // A line that opens the script has made the cluster what it is.
  if (JSON.stringify(config.value) === JSON.stringify(sim.config)) return ok([])
  const key = assignment.split('=')[0] ?? ''
  const { lossPermille, jitterMs, fsyncMs, latencyMs } = config.value
  const names = sim.members.map(({ name }) => name)
  switch (key) {
    case 'lossPermille':
      return ok([{ kind: 'loss', permille: lossPermille }])
    case 'jitterMs':
      return ok([{ kind: 'jitter', micros: jitterMs * 1000 }])
    case 'fsyncMs':
      return ok(names.map((member) => ({ kind: 'slow-disk', member, micros: fsyncMs * 1000 })))
    case 'latencyMs':
      return ok(
        names.flatMap((from) =>
          names
            .filter((to) => to !== from)
            .map((to): Input => ({ kind: 'latency', from, to, micros: latencyMs * 1000 })),
        ),
      )
    default:
      return Object.hasOwn(defaultConfig(1), key) || key === 'etcd-defaults'
        ? refuse(`${key} can only be set before the cluster starts: put the line first, or use --set`)
        : refuse(`${key} cannot be set`)
  }
}
