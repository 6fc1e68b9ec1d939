import { ok, refuse, type Result } from '../../base/result.ts'

/** A broken promise, and how to see it. */
export interface SwarmViolation {
  readonly seed: number
  readonly claim: string
  /** In the swarm's own run. */
  readonly at: string
  /** The fewest lines of lab script that break it with this seed; null when none do. */
  readonly script: string | null
  /** The page, a moment before it breaks. */
  readonly link: string
}

/** What `swarm --json` prints. */
export interface SwarmReport {
  readonly runs: number
  readonly events: number
  readonly violations: readonly SwarmViolation[]
  readonly unconverged: readonly number[]
  /** Seeds that met *One transaction, two outcomes*. All else that is told of them is of a second run, without that transaction. */
  readonly twoOutcomes: readonly number[]
  readonly faults: Readonly<Record<string, number>>
}

export const NOTHING: SwarmReport = {
  runs: 0,
  events: 0,
  violations: [],
  unconverged: [],
  twoOutcomes: [],
  faults: {},
}

export function merge(a: SwarmReport, b: SwarmReport): SwarmReport {
  const faults: Record<string, number> = { ...a.faults }
  for (const [kind, count] of Object.entries(b.faults)) faults[kind] = (faults[kind] ?? 0) + count
  return {
    runs: a.runs + b.runs,
    events: a.events + b.events,
    violations: [...a.violations, ...b.violations].sort((x, y) => x.seed - y.seed),
    unconverged: [...a.unconverged, ...b.unconverged].sort((x, y) => x - y),
    twoOutcomes: [...a.twoOutcomes, ...b.twoOutcomes].sort((x, y) => x - y),
    faults,
  }
}

/** Whether a promise broke, or members did not come together. */
export function hasFound({ violations, unconverged, twoOutcomes }: SwarmReport): boolean {
  return violations.length + unconverged.length + twoOutcomes.length > 0
}

/** Adds up what several runs printed; a file may hold several reports, one a line. */
export function mergeFiles(
  paths: readonly string[],
  read: (path: string) => Result<string>,
): Result<SwarmReport> {
  let report = NOTHING
  for (const path of paths) {
    const text = read(path)
    if (!text.ok) return text
    for (const line of text.value.split('\n').filter((one) => one.trim() !== '')) {
      const part = parseReport(line)
      if (part === null) return refuse(`${path} is not what swarm --json prints`)
      report = merge(report, part)
    }
  }
  return ok(report)
}

function parseReport(text: string): SwarmReport | null {
  try {
    const value = JSON.parse(text) as Partial<SwarmReport> | null
    const { runs, events, violations, unconverged, faults } = value ?? {}
    const isWhole = typeof runs === 'number' && typeof events === 'number' && typeof faults === 'object'
    return isWhole && Array.isArray(violations) && Array.isArray(unconverged)
      ? { ...NOTHING, ...value }
      : null
  } catch {
    return null
  }
}
