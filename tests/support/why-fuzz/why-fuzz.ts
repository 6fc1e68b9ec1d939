import { ok, type Result } from '../../../src/base/result.ts'
import type { Claim } from '../../../src/model/claims/claim.ts'
import type { RuleName } from '../../../src/model/recording/config.ts'
import { printMicros } from '../../../src/model/position-text.ts'
import type { Release } from '../../../src/model/releases/releases.ts'
import { flagOf, type Args, releaseFlag, rulesFlag, wholeFlag } from '../../../src/node/cli/args.ts'
import { badUsage, type Io } from '../../../src/node/cli/io.ts'
import { parseSeeds, type Reports, runInJobs, type Seeds } from '../../../src/node/cli/jobs.ts'
import { randomRun } from '../../../src/sim/fuzz/random-run.ts'
import { askWhy, type FalseClaim } from './why-run.ts'

/** Faults come until then; a run is watched while it heals, and asked about again from both moments. */
const TROUBLE_MICROS = 6_000_000
const END_MICROS = 8_000_000
const LATER = [4_000_000, END_MICROS]

/** What `why-fuzz --json` prints. */
export interface WhyReport {
  readonly runs: number
  readonly asked: number
  readonly claims: number
  readonly false: readonly {
    readonly seed: number
    readonly at: string
    readonly claim: FalseClaim['claim']
  }[]
  readonly contradictions: readonly {
    readonly seed: number
    readonly at: string
    readonly claims: readonly Claim[]
  }[]
}

interface Plan {
  readonly seeds: Seeds
  readonly rulesOff: readonly RuleName[]
  /** Every seed runs this one; null: each draws its own. */
  readonly release: Release | null
  readonly jobs: number
  readonly json: boolean
}

const REPORTS: Reports<WhyReport> = {
  nothing: { runs: 0, asked: 0, claims: 0, false: [], contradictions: [] },
  merge: (a, b) => ({
    runs: a.runs + b.runs,
    asked: a.asked + b.asked,
    claims: a.claims + b.claims,
    false: [...a.false, ...b.false].sort((x, y) => x.seed - y.seed),
    contradictions: [...a.contradictions, ...b.contradictions].sort((x, y) => x.seed - y.seed),
  }),
  isOver: () => false,
}

/** `devtool why-fuzz`: asks *why?* of random runs, and holds every claim of every answer against the run. */
export async function whyFuzzCommand(args: Args, io: Io): Promise<number> {
  const plan = planOf(args)
  if (!plan.ok) return badUsage(io, plan.error)
  const { seeds, rulesOff, release, jobs, json } = plan.value
  const command = [
    'why-fuzz',
    ...rulesOff.flatMap((rule) => ['--off', rule]),
    ...(release === null ? [] : ['--release', release]),
  ]
  const report = jobs > 1 ? await runInJobs(command, seeds, jobs, REPORTS) : askSeeds(plan.value)
  if (report === null) {
    io.err('etcdscope: a job of why-fuzz failed\n')
    return 1
  }
  io.out(json ? `${JSON.stringify(report)}\n` : humanReport(report))
  return report.false.length + report.contradictions.length > 0 ? 1 : 0
}

function askSeeds(plan: Plan): WhyReport {
  const { first, last } = plan.seeds
  let report = REPORTS.nothing
  for (let seed = first; seed <= last; seed++) {
    try {
      report = REPORTS.merge(report, askSeed(seed, plan))
    } catch (cause) {
      throw new Error(`seed ${seed} cannot be played or told`, { cause })
    }
  }
  return report
}

function askSeed(seed: number, { rulesOff, release }: Plan): WhyReport {
  const outcome = askWhy(randomRun(seed, TROUBLE_MICROS, rulesOff, release), END_MICROS, LATER)
  return {
    runs: 1,
    asked: outcome.asked,
    claims: outcome.claims,
    false: outcome.false.map(({ at, claim }) => ({ seed, at: printMicros(at), claim })),
    contradictions: outcome.contradictions.map(({ at, claims }) => ({ seed, at: printMicros(at), claims })),
  }
}

function planOf(args: Args): Result<Plan> {
  const seeds = parseSeeds(flagOf(args, 'seeds') ?? '1..100')
  if (!seeds.ok) return seeds
  const rulesOff = rulesFlag(args)
  if (!rulesOff.ok) return rulesOff
  const release = releaseFlag(args)
  if (!release.ok) return release
  const jobs = wholeFlag(args, 'jobs', 1, 64)
  if (!jobs.ok) return jobs
  const json = args.flags.has('json')
  return ok({
    seeds: seeds.value,
    rulesOff: rulesOff.value,
    release: release.value,
    jobs: jobs.value ?? 1,
    json,
  })
}

function humanReport({ runs, asked, claims, false: wrong, contradictions }: WhyReport): string {
  const lies = wrong.map(({ seed, at, claim }) => `FALSE seed ${seed} at ${at}: ${JSON.stringify(claim)}\n`)
  const quarrels = contradictions.map(
    (one) =>
      `CONTRADICTION seed ${one.seed} at ${one.at}: ${one.claims.map((c) => JSON.stringify(c)).join(' / ')}\n`,
  )
  const sum = `${runs} runs, ${asked} questions, ${claims} claims: ${wrong.length} false, ${contradictions.length} contradictions\n`
  return `${lies.join('')}${quarrels.join('')}${sum}`
}
