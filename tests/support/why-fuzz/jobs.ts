import { spawn } from 'node:child_process'

import { ok, err, type Result } from '../../../src/base/result.ts'

export interface SeedRange {
  readonly first: number
  readonly last: number
}

/** Describes how to combine the reports of parallel jobs into one. */
export interface JobReportMerger<R> {
  readonly empty: R
  merge(a: R, b: R): R
}

/** Maximum number of seeds per child process. A process needs a few dozen to warm up its JIT compiler. */
const MAX_CHUNK_SEEDS = 1000
/** Number of chunks per job, so that all jobs finish at about the same time. */
const CHUNKS_PER_JOB = 4
/**
 * V8 semi-space size in MB. Most of a run's allocations die young, so a larger young generation copies less and is
 * about 10% faster.
 */
const SEMI_SPACE_MB = 64

export function parseSeedRange(text: string): Result<SeedRange> {
  const match = /^(\d{1,15})(?:\.\.(\d{1,15}))?$/.exec(text)
  const first = Number(match?.[1])
  const last = Number(match?.[2] ?? match?.[1])
  return match !== null && last >= first
    ? ok({ first, last })
    : err(`--seeds is written 1..1000, not "${text}"`)
}

/**
 * Runs `command` over a range of seeds in `jobs` parallel processes and merges their reports. Returns null if a process
 * fails.
 */
export async function runSeedsInParallel<R>(
  command: readonly string[],
  seeds: SeedRange,
  jobs: number,
  reducer: JobReportMerger<R>,
): Promise<R | null> {
  const count = seeds.last - seeds.first + 1
  const share = Math.ceil(count / jobs)
  const size = Math.min(MAX_CHUNK_SEEDS, share > 100 ? Math.ceil(share / CHUNKS_PER_JOB) : share)
  let report: R | null = reducer.empty
  let next = seeds.first
  const work = async (): Promise<void> => {
    while (next <= seeds.last && report !== null) {
      const first = next
      next = Math.min(first + size, seeds.last + 1)
      const part = await runJob<R>([...command, '--json', '--seeds', `${first}..${next - 1}`])
      report = part === null || report === null ? null : reducer.merge(report, part)
    }
  }
  await Promise.all(Array.from({ length: jobs }, work))
  return report
}

function runJob<R>(argv: readonly string[]): Promise<R | null> {
  return new Promise((resolve) => {
    const [node, command = ''] = process.argv
    const flags = [...process.execArgv, `--max-semi-space-size=${SEMI_SPACE_MB}`]
    const child = spawn(node ?? '', [...flags, command, ...argv], { stdio: ['ignore', 'pipe', 'inherit'] })
    let text = ''
    child.stdout.on('data', (chunk: Buffer) => (text += chunk.toString('utf8')))
    child.on('error', () => resolve(null))
    child.on('close', () => resolve(parseReport(text)))
  })
}

function parseReport<R>(text: string): R | null {
  try {
    return JSON.parse(text) as R
  } catch {
    return null
  }
}
