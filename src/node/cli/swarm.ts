import { ok, err, type Result } from '../../base/result.ts'
import { shellQuote } from '../../base/shell-quote.ts'
import { defaultClusterConfig, SAFETY_RULES, type ClusterConfig } from '../../model/recording/config.ts'
import type { SimMicros } from '../../model/position.ts'
import { parseDurationToMicros, formatSimTime } from '../../model/position-text.ts'
import { parseClusterConfig } from '../../model/recording/recording-parse.ts'
import { DEFAULT_RELEASE, parseRelease } from '../../model/releases/releases.ts'
import {
  getFlag,
  parseReleaseFlag,
  parseDisabledRulesFlag,
  parseIntegerFlag,
  type ParsedArgs,
} from './args.ts'
import { usageError, type CommandIo } from './io.ts'
import { parseSeedRange, runSeedsInParallel, type SeedRange } from './jobs.ts'
import { readJsonFile, readTextFile } from './recording-source.ts'
import { fuzzBiasForDisabledRules, SAFETY_RULE_DESCRIPTIONS } from '../../sim/fuzz/bias.ts'
import {
  hasFuzzFindings,
  mergeFuzzReports,
  mergeFuzzReportFiles,
  EMPTY_FUZZ_REPORT,
  type FuzzReport,
  type FuzzViolation,
} from '../../sim/fuzz/report.ts'
import { buildViolationRepros } from './describe-violations.ts'
import { runFuzzSeed, type FuzzOptions, type FuzzOutcome } from '../../sim/fuzz/fuzz-run.ts'
import { hitTxnDivergenceBug } from '../../sim/fuzz/two-outcomes.ts'

interface SwarmPlan extends FuzzOptions {
  readonly seeds: SeedRange
  readonly jobs: number
}

/**
 * Runs `etcdscope swarm`: fuzzes many seeds with random faults, checking all invariants at every step, and then checks
 * that each cluster converges after healing.
 */
export async function swarmFuzzCommand(args: ParsedArgs, io: CommandIo): Promise<number> {
  if (args.positional[0] === 'merge') return mergeReports(args, io)
  if (args.flags.get('off')?.includes('list') === true) {
    if (args.flags.has('json')) {
      const rules = SAFETY_RULES.map((name) => ({ name, promise: SAFETY_RULE_DESCRIPTIONS[name] }))
      io.out(`${JSON.stringify({ rules })}\n`)
    } else for (const rule of SAFETY_RULES) io.out(`${rule.padEnd(24)} ${SAFETY_RULE_DESCRIPTIONS[rule]}\n`)
    return 0
  }
  const plan = parseSwarmPlan(args)
  if (!plan.ok) return usageError(io, plan.error)
  const { seeds, jobs, rulesOff } = plan.value
  const json = args.flags.has('json')
  if (!json)
    for (const rule of rulesOff)
      io.err(`without ${rule}; bias: ${fuzzBiasForDisabledRules([rule]).description}\n`)
  const report =
    jobs > 1 && seeds.last > seeds.first
      ? await runSeedsInParallel(['swarm', ...forwardedFlags(args)], seeds, jobs, {
          empty: EMPTY_FUZZ_REPORT,
          merge: mergeFuzzReports,
          isConclusive: ({ violations }) => rulesOff.length > 0 && violations.length > 0,
        })
      : fuzzSeedRange(seeds, plan.value, json ? null : io)
  if (report === null) {
    io.err('etcdscope: a fuzzing job failed\n')
    return 1
  }
  io.out(json ? `${JSON.stringify(report)}\n` : formatSwarmReport(report, forwardedFlags(args)))
  if (rulesOff.length > 0) return report.violations.length > 0 ? 0 : 1
  return hasFuzzFindings(report) ? 1 : 0
}

/** Runs `swarm merge FILE…`, which combines reports saved with `--json`. */
function mergeReports(args: ParsedArgs, io: CommandIo): number {
  const [, ...paths] = args.positional
  if (paths.length === 0) return usageError(io, 'swarm merge needs files that swarm --json printed')
  const report = mergeFuzzReportFiles(paths, readTextFile)
  if (!report.ok) return usageError(io, report.error)
  io.out(args.flags.has('json') ? `${JSON.stringify(report.value)}\n` : formatSwarmReport(report.value, null))
  return hasFuzzFindings(report.value) ? 1 : 0
}

/**
 * Fuzzes a range of seeds in this process, printing each failure to `io` if given. With a safety rule off, stops at the
 * first violation.
 */
function fuzzSeedRange({ first, last }: SeedRange, options: FuzzOptions, io: CommandIo | null): FuzzReport {
  let report = EMPTY_FUZZ_REPORT
  for (let seed = first; seed <= last; seed++) {
    const plain = runFuzzSeed(seed, { ...options, stopsAtViolation: true })
    const isKnown = hitTxnDivergenceBug(plain)
    const isComplete = plain.violations.length === 0 || options.rulesOff.length > 0
    const outcome = isComplete ? plain : runFuzzSeed(seed, { ...options, avoidTwoOutcomes: isKnown })
    if (io !== null) printFailures(outcome, io)
    report = mergeFuzzReports(report, {
      ...outcomeToReport(outcome, options),
      twoOutcomes: isKnown ? [seed] : [],
    })
    if (options.rulesOff.length > 0 && report.violations.length > 0) break
  }
  return report
}

function outcomeToReport(outcome: FuzzOutcome, { rulesOff }: FuzzOptions): Omit<FuzzReport, 'twoOutcomes'> {
  const { seed, events, violations, converged, faults, recording } = outcome
  const stoppedEarly = rulesOff.length > 0 && violations.length > 0
  return {
    runs: 1,
    events,
    violations: buildViolationRepros(seed, recording, violations),
    unconverged: converged || stoppedEarly ? [] : [seed],
    faults,
  }
}

function printFailures({ seed, violations, converged, divergence }: FuzzOutcome, io: CommandIo): void {
  for (const { invariant, at, detail } of violations)
    io.err(`seed ${seed}, ${formatSimTime(at)}: ${invariant}: ${detail}\n`)
  if (!converged && violations.length === 0) io.err(`seed ${seed} did not converge: ${divergence}\n`)
}

function parseSwarmPlan(args: ParsedArgs): Result<SwarmPlan> {
  if (args.positional.length > 0) return err(`swarm takes no "${args.positional[0] ?? ''}"`)
  const seeds = parseSeedRange(getFlag(args, 'seeds') ?? '1..1000')
  if (!seeds.ok) return seeds
  const micros = parseRunDuration(getFlag(args, 'time') ?? '60s')
  if (!micros.ok) return micros
  const jobs = parseIntegerFlag(args, 'jobs', 1, 64)
  if (!jobs.ok) return jobs
  const rulesOff = parseDisabledRulesFlag(args)
  if (!rulesOff.ok) return rulesOff
  const config = readConfigFile(getFlag(args, 'config'))
  if (!config.ok) return config
  const release = parseReleaseFlag(args)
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

function parseRunDuration(text: string): Result<SimMicros> {
  const micros = parseDurationToMicros(text)
  return micros.ok && micros.value > 3_600_000_000 ? err('--time is at most 60m') : micros
}

/**
 * Reads a full or partial cluster config from a JSON file. Missing settings default to those for `members` members
 * (three if absent).
 */
function readConfigFile(path: string | null): Result<ClusterConfig | null> {
  if (path === null) return ok(null)
  const json = readJsonFile(path)
  if (!json.ok) return json
  if (typeof json.value !== 'object' || json.value === null) return err(`${path} is not a JSON object`)
  const { members = 3, ...settings } = json.value as { members?: unknown } & Record<string, unknown>
  if (typeof members !== 'number' || !Number.isInteger(members) || members < 1 || members > 9) {
    return err(`${path}: members is a whole number from 1 to 9`)
  }
  if ('dataDirs' in settings) return err(`${path}: fuzzing starts with empty disks, not with dataDirs`)
  const release = parseRelease(typeof settings.release === 'string' ? settings.release : DEFAULT_RELEASE)
  if (!release.ok) return err(`${path}: ${release.error}`)
  const config = parseClusterConfig({ ...defaultClusterConfig(members, release.value), ...settings })
  return config.ok ? config : err(`${path}: ${config.error}`)
}

/** Returns the flags to forward to each parallel job. */
function forwardedFlags(args: ParsedArgs): readonly string[] {
  const given = ['time', 'off', 'config', 'release'].flatMap((name) =>
    (args.flags.get(name) ?? []).flatMap((value) => [`--${name}`, value]),
  )
  return [
    ...given,
    ...['tamper', 'upgrade'].filter((name) => args.flags.has(name)).map((name) => `--${name}`),
  ]
}

/**
 * Formats a fuzz report as text. `flags` are the options other than `--seeds` needed to reproduce a failure, or null if
 * they are unknown.
 */
function formatSwarmReport(report: FuzzReport, flags: readonly string[] | null): string {
  const { runs, events, violations, unconverged, twoOutcomes, faults } = report
  const counts = Object.entries(faults).map(([kind, count]) => `${kind} ${count}`)
  const head = `${runs} runs, ${events} events; ${counts.join(', ')}\n`
  const violationLines = violations.map((one) => formatViolation(one, flags))
  const apart = unconverged.length === 0 ? '' : `did not converge: seeds ${unconverged.join(', ')}\n`
  const sum = `${violations.length} violations, ${unconverged.length} unconverged`
  const known = `${twoOutcomes.length} of the seeds met "A failed transaction is applied by some members" (etcd's issue 18667), and were played again without that transaction`
  return `${head}${violationLines.join('')}${apart}${twoOutcomes.length === 0 ? sum : `${known}\nApart from that: ${sum}`}\n`
}

function formatViolation(
  { seed, claim, at, script, link }: FuzzViolation,
  flags: readonly string[] | null,
): string {
  const lines = [
    `VIOLATION seed ${seed} at ${at}: ${claim}`,
    ...(flags === null
      ? []
      : [`Again: ${['etcdscope swarm --seeds', seed, ...flags.map(shellQuote)].join(' ')}`]),
    ...(script === null
      ? []
      : [
          `Minimized script, for etcdscope run --seed ${seed} --script FILE:`,
          script.trimEnd().replace(/^/gm, '  '),
        ]),
    `On the page: ${link}`,
  ]
  return lines.map((line) => `${line}\n`).join('')
}
