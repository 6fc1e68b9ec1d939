import { spawn } from 'node:child_process'

import { ok, refuse, type Result } from '../../base/result.ts'

export interface Seeds {
  readonly first: number
  readonly last: number
}

/** How the reports of a command that plays seeds become one. */
export interface Reports<R> {
  readonly nothing: R
  merge(a: R, b: R): R
  /** Enough is known: no further seeds. */
  isOver(report: R): boolean
}

/** Seeds that one process plays at most. It needs some tens of them to become fast. */
const CHUNK_MOST = 1000
/** Parts for each job, so that the last ones end at about the same time. */
const PARTS = 4
/** What a run makes is soon garbage. With more room for it, in MB, less of it is copied before it is dropped: a tenth faster. */
const YOUNG_MB = 64

export function parseSeeds(text: string): Result<Seeds> {
  const match = /^(\d{1,15})(?:\.\.(\d{1,15}))?$/.exec(text)
  const first = Number(match?.[1])
  const last = Number(match?.[2] ?? match?.[1])
  return match !== null && last >= first
    ? ok({ first, last })
    : refuse(`--seeds is written 1..1000, not "${text}"`)
}

/** The same command in `jobs` processes, each with a part of the seeds; null when one of them failed. */
export async function runInJobs<R>(
  command: readonly string[],
  seeds: Seeds,
  jobs: number,
  reports: Reports<R>,
): Promise<R | null> {
  const count = seeds.last - seeds.first + 1
  const share = Math.ceil(count / jobs)
  const size = Math.min(CHUNK_MOST, share > 100 ? Math.ceil(share / PARTS) : share)
  let report: R | null = reports.nothing
  let next = seeds.first
  const work = async (): Promise<void> => {
    while (next <= seeds.last && report !== null && !reports.isOver(report)) {
      const first = next
      next = Math.min(first + size, seeds.last + 1)
      const part = await runJob<R>([...command, '--json', '--seeds', `${first}..${next - 1}`])
      report = part === null || report === null ? null : reports.merge(report, part)
    }
  }
  await Promise.all(Array.from({ length: jobs }, work))
  return report
}

function runJob<R>(argv: readonly string[]): Promise<R | null> {
  return new Promise((resolve) => {
    const [node, command = ''] = process.argv
    const flags = [`--max-semi-space-size=${YOUNG_MB}`]
    const child = spawn(node ?? '', [...flags, command, ...argv], { stdio: ['ignore', 'pipe', 'inherit'] })
    let text = ''
    child.stdout.on('data', (chunk: Buffer) => (text += chunk.toString('utf8')))
    child.on('error', () => resolve(null))
    child.on('close', () => resolve(reportFrom(text)))
  })
}

function reportFrom<R>(text: string): R | null {
  try {
    return JSON.parse(text) as R
  } catch {
    return null
  }
}
