import { ok, err, type Result } from '../../base/result.ts'
import { defaultClusterConfig } from '../../model/recording/config.ts'
import type { MemberNameResolver } from '../../model/input/input-fields.ts'
import { resolveInputMembers } from '../../model/input/input-line.ts'
import type { Name } from '../../model/name.ts'
import type { Input } from '../../model/input/input.ts'
import type { LabScriptAction } from '../../story/script/lab-script.ts'
import type { InputRejection } from '../../model/recording/user-error.ts'
import { applyKeyValueSetting } from '../../model/recording/settings.ts'
import type { Simulation } from '../cluster/simulation.ts'

/**
 * Converts a lab-script action to inputs, resolving `leader` and `follower` now. Returns none for waits and for etcdctl
 * lines, which the runner handles.
 */
export function labActionToInputs(action: LabScriptAction, sim: Simulation): Result<readonly Input[]> {
  if (action.kind === 'set') return settingToInputs(action.assignment, sim)
  return action.kind === 'input' ? resolveNames(action.input, sim) : ok([])
}

/** Member aliases that are resolved when the line runs. */
const ROLE_ALIASES: readonly Name[] = ['leader', 'follower']

/**
 * Per input kind, the rejection that means the requested state already holds. Such a line prints a message and
 * succeeds.
 */
const ALREADY_SATISFIED: Readonly<Partial<Record<Input['kind'], InputRejection['why']>>> = {
  restart: 'running-already',
  resume: 'not-paused',
  heal: 'not-partitioned',
  'restore-link': 'not-cut',
  campaign: 'leads-already',
  transfer: 'leads-already',
}

/** Returns true if an input was rejected only because the state it asks for already holds. */
export function isRejectedAsRedundant({ kind }: Input, { why }: InputRejection): boolean {
  return ALREADY_SATISFIED[kind] === why
}

/** Resolves the member references in an input to current member names. */
function resolveNames(input: Input, sim: Simulation): Result<readonly Input[]> {
  let problem: string | null = null
  const nameOf: MemberNameResolver = (ref, mayBeNew = false) => {
    const isNew = mayBeNew && !ROLE_ALIASES.includes(ref) && !sim.members.some(({ name }) => name === ref)
    const name = isNew ? ok(ref) : resolveMemberRef(ref, sim)
    if (!name.ok) problem ??= name.error
    return name.ok ? name.value : ref
  }
  const resolved = resolveInputMembers(input, nameOf)
  return problem === null ? ok([resolved]) : err(problem)
}

/** Resolves a member name, or the alias `leader` or `follower`, to a member's name. */
export function resolveMemberRef(ref: Name, sim: Simulation): Result<Name> {
  if (sim.members.some(({ name }) => name === ref)) return ok(ref)
  const leader = sim.leader()
  if (ref === 'leader') return leader === null ? err('there is no leader now') : ok(leader.name)
  if (ref === 'follower') {
    const follower = sim.members.find(
      (member) => member.status === 'running' && member.server?.node.status().role === 'follower',
    )
    return follower === undefined ? err('there is no follower now') : ok(follower.name)
  }
  return err(`there is no member "${ref}": the members are ${sim.members.map(({ name }) => name).join(', ')}`)
}

/**
 * Converts a `set` line to inputs. Settings that cannot change at runtime must come before the first line that advances
 * time.
 */
function settingToInputs(assignment: string, sim: Simulation): Result<readonly Input[]> {
  const config = applyKeyValueSetting(sim.config, assignment)
  if (!config.ok) return config
  // A leading `set` line is already part of the cluster's config.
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
      return Object.hasOwn(defaultClusterConfig(1), key) || key === 'etcd-defaults'
        ? err(`${key} can only be set before the cluster starts: put the line first, or use --set`)
        : err(`${key} cannot be set`)
  }
}
