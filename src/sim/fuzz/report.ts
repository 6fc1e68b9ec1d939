import { ok, err, type Result } from '../../base/result.ts'

/** An invariant violation found by fuzzing, and how to reproduce it. */
export interface FuzzViolation {
  readonly seed: number
  /** The name of the invariant. The key is fixed by the output of `swarm --json`. */
  readonly claim: string
  /** Formatted time of the violation in the original fuzz run. */
  readonly at: string
  /** A minimized lab script that reproduces the violation with this seed, or null if none was found. */
  readonly script: string | null
  /** Link that opens the run just before the violation. */
  readonly link: string
}

/** The output of `swarm --json`. */
export interface FuzzReport {
  readonly runs: number
  readonly events: number
  readonly violations: readonly FuzzViolation[]
  readonly unconverged: readonly number[]
  /**
   * Seeds that hit *A failed transaction is applied by some members* (etcd issue 18667). Their other results come from a rerun without
   * that transaction.
   */
  readonly twoOutcomes: readonly number[]
  readonly faults: Readonly<Record<string, number>>
}

export const EMPTY_FUZZ_REPORT: FuzzReport = {
  runs: 0,
  events: 0,
  violations: [],
  unconverged: [],
  twoOutcomes: [],
  faults: {},
}

export function mergeFuzzReports(a: FuzzReport, b: FuzzReport): FuzzReport {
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

/** Returns true if the report has a violation, an unconverged run or a seed that hit etcd issue 18667. */
export function hasFuzzFindings({ violations, unconverged, twoOutcomes }: FuzzReport): boolean {
  return violations.length + unconverged.length + twoOutcomes.length > 0
}

/** Merges saved `swarm --json` reports. A file may contain several, one per line. */
export function mergeFuzzReportFiles(
  paths: readonly string[],
  read: (path: string) => Result<string>,
): Result<FuzzReport> {
  let report = EMPTY_FUZZ_REPORT
  for (const path of paths) {
    const text = read(path)
    if (!text.ok) return text
    for (const line of text.value.split('\n').filter((one) => one.trim() !== '')) {
      const part = parseReport(line)
      if (part === null) return err(`${path} is not what swarm --json prints`)
      report = mergeFuzzReports(report, part)
    }
  }
  return ok(report)
}

function parseReport(text: string): FuzzReport | null {
  try {
    const value = JSON.parse(text) as Partial<FuzzReport> | null
    const { runs, events, violations, unconverged, faults } = value ?? {}
    const isValid = typeof runs === 'number' && typeof events === 'number' && typeof faults === 'object'
    return isValid && Array.isArray(violations) && Array.isArray(unconverged)
      ? { ...EMPTY_FUZZ_REPORT, ...value }
      : null
  } catch {
    return null
  }
}
