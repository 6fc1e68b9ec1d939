import { ok, refuse, type Result } from '../../base/result.ts'
import { shellWord } from '../../base/shell-word.ts'
import { defaultConfig, RULE_NAMES, type ClusterConfig } from '../../model/recording/config.ts'
import type { SimMicros } from '../../model/position.ts'
import { parseMicros, printMicros } from '../../model/position-text.ts'
import { parseConfig } from '../../model/recording/recording-parse.ts'
import { NEWEST, parseRelease } from '../../model/releases/releases.ts'
import { flagOf, releaseFlag, rulesFlag, wholeFlag, type Args } from './args.ts'
import { badUsage, type Io } from './io.ts'
import { parseSeeds, runInJobs, type Seeds } from './jobs.ts'
import { readJson, readText } from './recording-source.ts'
import { biasOf, RULE_PROMISES } from '../../sim/fuzz/bias.ts'
import {
  hasFound,
  merge,
  mergeFiles,
  NOTHING,
  type SwarmReport,
  type SwarmViolation,
} from '../../sim/fuzz/report.ts'
import { shownViolations } from './shown-violations.ts'
import { swarmRun, type SwarmOptions, type SwarmOutcome } from '../../sim/fuzz/swarm-run.ts'
import { metTwoOutcomes } from '../../sim/fuzz/two-outcomes.ts'

interface SwarmPlan extends SwarmOptions {
  readonly seeds: Seeds
  readonly jobs: number
}

/** `etcdscope swarm`: many seeds under trouble, every checker at every step; then heal, and all must agree. */
export async function swarmCommand(args: Args, io: Io): Promise<number> {
  if (args.positional[0] === 'merge') return mergeReports(args, io)
  if (args.flags.get('off')?.includes('list') === true) {
    if (args.flags.has('json')) {
      const rules = RULE_NAMES.map((name) => ({ name, promise: RULE_PROMISES[name] }))
      io.out(`${JSON.stringify({ rules })}\n`)
    } else for (const rule of RULE_NAMES) io.out(`${rule.padEnd(24)} ${RULE_PROMISES[rule]}\n`)
    return 0
  }
  const plan = planOf(args)
  if (!plan.ok) return badUsage(io, plan.error)
  const { seeds, jobs, rulesOff } = plan.value
  const json = args.flags.has('json')
  if (!json) for (const rule of rulesOff) io.err(`without ${rule}; bias: ${biasOf([rule]).says}\n`)
  const report =
    jobs > 1 && seeds.last > seeds.first
      ? await runInJobs(['swarm', ...passedOn(args)], seeds, jobs, {
          nothing: NOTHING,
          merge,
          isOver: ({ violations }) => rulesOff.length > 0 && violations.length > 0,
        })
      : runSeeds(seeds, plan.value, json ? null : io)
  if (report === null) {
    io.err('etcdscope: a job of the swarm failed\n')
    return 1
  }
  io.out(json ? `${JSON.stringify(report)}\n` : humanReport(report, passedOn(args)))
  if (rulesOff.length > 0) return report.violations.length > 0 ? 0 : 1
  return hasFound(report) ? 1 : 0
}

/** `swarm merge FILE…` */
function mergeReports(args: Args, io: Io): number {
  const [, ...paths] = args.positional
  if (paths.length === 0) return badUsage(io, 'swarm merge needs files that swarm --json printed')
  const report = mergeFiles(paths, readText)
  if (!report.ok) return badUsage(io, report.error)
  io.out(args.flags.has('json') ? `${JSON.stringify(report.value)}\n` : humanReport(report.value, null))
  return hasFound(report.value) ? 1 : 0
}

/** With a rule off it stops at the first violation. `io`: where to tell each bad seed as it is found. */
export function runSeeds({ first, last }: Seeds, options: SwarmOptions, io: Io | null): SwarmReport {
  let report = NOTHING
  for (let seed = first; seed <= last; seed++) {
    const plain = swarmRun(seed, { ...options, stopsAtViolation: true })
    const isKnown = metTwoOutcomes(plain)
    const isAllTold = plain.violations.length === 0 || options.rulesOff.length > 0
    const outcome = isAllTold ? plain : swarmRun(seed, { ...options, sparesTwoOutcomes: isKnown })
    if (io !== null) tell(outcome, io)
    report = merge(report, { ...reportOf(outcome, options), twoOutcomes: isKnown ? [seed] : [] })
    if (options.rulesOff.length > 0 && report.violations.length > 0) break
  }
  return report
}

function reportOf(outcome: SwarmOutcome, { rulesOff }: SwarmOptions): Omit<SwarmReport, 'twoOutcomes'> {
  const { seed, events, violations, converged, faults, recording } = outcome
  const stoppedEarly = rulesOff.length > 0 && violations.length > 0
  return {
    runs: 1,
    events,
    violations: shownViolations(seed, recording, violations),
    unconverged: converged || stoppedEarly ? [] : [seed],
    faults,
  }
}

function tell({ seed, violations, converged, apart }: SwarmOutcome, io: Io): void {
  for (const { claim, at, detail } of violations)
    io.err(`seed ${seed}, ${printMicros(at)}: ${claim}: ${detail}\n`)
  if (!converged && violations.length === 0) io.err(`seed ${seed} did not converge: ${apart}\n`)
}

function planOf(args: Args): Result<SwarmPlan> {
  if (args.positional.length > 0) return refuse(`swarm takes no "${args.positional[0] ?? ''}"`)
  const seeds = parseSeeds(flagOf(args, 'seeds') ?? '1..1000')
  if (!seeds.ok) return seeds
  const micros = timeOf(flagOf(args, 'time') ?? '60s')
  if (!micros.ok) return micros
  const jobs = wholeFlag(args, 'jobs', 1, 64)
  if (!jobs.ok) return jobs
  const rulesOff = rulesFlag(args)
  if (!rulesOff.ok) return rulesOff
  const config = configOf(flagOf(args, 'config'))
  if (!config.ok) return config
  const release = releaseFlag(args)
  if (!release.ok) return release
  return ok({
    seeds: seeds.value,
    micros: micros.value,
    jobs: jobs.value ?? 1,
    rulesOff: rulesOff.value,
    config: config.value,
    release: release.value,
    tamper: args.flags.has('tamper'),
    upgrade: args.flags.has('upgrade'),
  })
}

function timeOf(text: string): Result<SimMicros> {
  const micros = parseMicros(text)
  return micros.ok && micros.value > 3_600_000_000 ? refuse('--time is at most 60m') : micros
}

/** A file of settings, whole or in part; the rest are the defaults of three members (or of `members`). */
function configOf(path: string | null): Result<ClusterConfig | null> {
  if (path === null) return ok(null)
  const json = readJson(path)
  if (!json.ok) return json
  if (typeof json.value !== 'object' || json.value === null) return refuse(`${path} is not a record`)
  const { members = 3, ...settings } = json.value as { members?: unknown } & Record<string, unknown>
  if (typeof members !== 'number' || !Number.isInteger(members) || members < 1 || members > 9) {
    return refuse(`${path}: members is a whole number from 1 to 9`)
  }
  if ('dataDirs' in settings) return refuse(`${path}: a swarm begins with empty disks, not with dataDirs`)
  const release = parseRelease(typeof settings.release === 'string' ? settings.release : NEWEST)
  if (!release.ok) return refuse(`${path}: ${release.error}`)
  const config = parseConfig({ ...defaultConfig(members, release.value), ...settings })
  return config.ok ? config : refuse(`${path}: ${config.error}`)
}

/** The flags that every job gets as well. */
function passedOn(args: Args): readonly string[] {
  const given = ['time', 'off', 'config', 'release'].flatMap((name) =>
    (args.flags.get(name) ?? []).flatMap((value) => [`--${name}`, value]),
  )
  return [
    ...given,
    ...['tamper', 'upgrade'].filter((name) => args.flags.has(name)).map((name) => `--${name}`),
  ]
}

/** `flags`: what the swarm was told beside its seeds; null when nobody knows. */
function humanReport(report: SwarmReport, flags: readonly string[] | null): string {
  const { runs, events, violations, unconverged, twoOutcomes, faults } = report
  const counts = Object.entries(faults).map(([kind, count]) => `${kind} ${count}`)
  const head = `${runs} runs, ${events} events; ${counts.join(', ')}\n`
  const broken = violations.map((one) => humanViolation(one, flags))
  const apart = unconverged.length === 0 ? '' : `did not converge: seeds ${unconverged.join(', ')}\n`
  const sum = `${violations.length} violations, ${unconverged.length} unconverged`
  const known = `${twoOutcomes.length} of the seeds met "One transaction, two outcomes" (etcd's issue 18667), and were played again without that transaction`
  return `${head}${broken.join('')}${apart}${twoOutcomes.length === 0 ? sum : `${known}\nApart from that: ${sum}`}\n`
}

function humanViolation(
  { seed, claim, at, script, link }: SwarmViolation,
  flags: readonly string[] | null,
): string {
  const lines = [
    `VIOLATION seed ${seed} at ${at}: ${claim}`,
    ...(flags === null
      ? []
      : [`Again: ${['etcdscope swarm --seeds', seed, ...flags.map(shellWord)].join(' ')}`]),
    ...(script === null
      ? []
      : [
          `In few lines, for etcdscope run --seed ${seed} --script FILE:`,
          script.trimEnd().replace(/^/gm, '  '),
        ]),
    `On the page: ${link}`,
  ]
  return lines.map((line) => `${line}\n`).join('')
}
