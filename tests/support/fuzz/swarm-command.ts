import type { Recording } from '../../../src/model/recording/recording.ts'
import { DEFAULT_RELEASE, type EtcdRelease } from '../../../src/model/releases/releases.ts'
import {
  getFlag,
  parseIntegerFlag,
  parseReleaseFlag,
  usageError,
  type CommandIo,
  type ParsedArgs,
} from '../../../src/node/cli/args.ts'
import { describeDamage, type TestViolation } from '../describe-damage.ts'
import { parseSeedRange } from '../why-fuzz/jobs.ts'
import { explore } from './explore.ts'
import { runFuzzSeed } from './fuzz-run.ts'
import { minimizeRecording, shrinkFailureToLabScript } from './shrink-script.ts'

const UNEXPECTED = 'UNEXPECTED'

export interface SwarmFinding {
  /** The name of a known bug, or `UNEXPECTED` and what has failed. */
  readonly name: string
  readonly detail: string
  readonly recording: Recording
  readonly violation?: TestViolation
}

/** Fuzzes one seed: for 40 simulated seconds and a recovery, or else by exploring this many `branches`. */
export function listSwarmFindings(
  seed: number,
  release: EtcdRelease,
  branches?: number,
): readonly SwarmFinding[] {
  if (branches !== undefined) return Array.from(explore(seed, release, branches), describeViolation)
  const options = { micros: 40_000_000, config: null, rulesOff: [], swarm: true, stopsAtViolation: true }
  const {
    violations: [violation],
    divergence,
    recording,
  } = runFuzzSeed(seed, { ...options, release })
  if (violation !== undefined) return [describeViolation({ violation, recording })]
  return divergence === '' ? [] : [{ name: `${UNEXPECTED} recovery`, detail: divergence, recording }]
}

export function isUnexpected({ name }: Pick<SwarmFinding, 'name'>): boolean {
  return name.startsWith(UNEXPECTED)
}

/** `devtool swarm-fuzz`: lists the seeds that find each bug of a release. Fails if one finds anything else. */
export function swarmFuzzCommand(args: ParsedArgs, io: CommandIo): number {
  const seeds = parseSeedRange(getFlag(args, 'seeds') ?? '1..100')
  if (!seeds.ok) return usageError(io, seeds.error)
  const release = parseReleaseFlag(args)
  if (!release.ok) return usageError(io, release.error)
  const branches = parseIntegerFlag(args, 'explore', 1, 1_000_000)
  if (!branches.ok) return usageError(io, branches.error)
  const found = new Map<string, Set<number>>()
  for (let seed = seeds.value.first; seed <= seeds.value.last; seed++)
    for (const finding of listSwarmFindings(
      seed,
      release.value ?? DEFAULT_RELEASE,
      branches.value ?? undefined,
    )) {
      const { name, detail } = finding
      if (!found.has(name)) {
        io.out(`# ${name}, seed ${seed}, after ${formatCpuTime()}: ${detail}\n`)
        if (args.flags.has('minimize')) io.out(minimize(finding) ?? '# No script reproduces it.\n')
      }
      found.set(name, (found.get(name) ?? new Set<number>()).add(seed))
    }
  for (const [name, all] of found)
    io.out(`${name}: ${all.size} seeds, first ${[...all].slice(0, 8).join(' ')}\n`)
  io.out(`${seeds.value.last - seeds.value.first + 1} seeds in ${formatCpuTime()}\n`)
  return Number([...found.keys()].some((name) => isUnexpected({ name })))
}

function describeViolation({
  violation,
  recording,
}: Required<Pick<SwarmFinding, 'violation' | 'recording'>>): SwarmFinding {
  const { allowedBy, invariant } = violation
  return {
    name: allowedBy.kind === 'bug' ? allowedBy.bug : `${UNEXPECTED} ${invariant}`,
    detail: describeDamage(violation),
    violation,
    recording,
  }
}

function minimize({ violation, recording }: SwarmFinding): string | undefined {
  if (violation === undefined) return undefined
  const small = minimizeRecording(recording, violation)
  return shrinkFailureToLabScript(small.recording, violation.invariant, small.at)?.script
}

function formatCpuTime(): string {
  const { user, system } = process.cpuUsage()
  return `${Math.round((user + system) / 1e6)} s of CPU`
}
