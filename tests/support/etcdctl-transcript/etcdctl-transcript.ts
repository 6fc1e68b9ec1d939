import { type ParsedArgs, usageError, type CommandIo } from '../../../src/node/cli/args.ts'
import type { EtcdctlTestCase } from './etcdctl-case.ts'
import {
  extractCreatedIds,
  normalizeEtcdctlOutput,
  argvWithSimulatedIds,
  type EtcdctlTranscriptIds,
  type NormalizedEtcdctlOutput,
} from './normalize-output.ts'
import { EtcdctlTranscriptRunner, type EtcdctlCaseOutput } from './etcdctl-session.ts'
import { readEtcdctlTranscript } from './read-session.ts'

interface CaseResult extends EtcdctlCaseOutput {
  readonly case: string
  /** The IDs created so far, in hex. */
  readonly ids: EtcdctlTranscriptIds
}

/**
 * `etcdctl-transcript SESSION [--json]`: replays a captured session on a simulated cluster with the same names, ports
 * and token, and compares the output. Returns exit code 0 if all cases pass, 1 if any fails, and 2 for bad usage.
 */
export function etcdctlTranscriptCommand(args: ParsedArgs, io: CommandIo): number {
  const [session, more] = args.positional
  if (session === undefined || more !== undefined)
    return usageError(io, 'etcdctl-transcript takes one session')
  const cases = readEtcdctlTranscript(session)
  if (!cases.ok) return usageError(io, cases.error)
  const json = args.flags.has('json')
  const run = runSession(cases.value, json ? () => undefined : io.out)
  if (typeof run === 'string') return usageError(io, run)
  if (json) io.out(`${JSON.stringify({ cases: run.ran })}\n`)
  else io.out(`${run.passed} passed, ${run.failed} failed, ${run.skipped} skipped\n`)
  return run.failed === 0 ? 0 : 1
}

interface SessionRun {
  readonly passed: number
  readonly failed: number
  readonly skipped: number
  readonly ran: readonly CaseResult[]
}

/**
 * Runs all cases and compares their output. A volatile case is run, because later ones depend on it, but counts as
 * skipped.
 */
function runSession(cases: readonly EtcdctlTestCase[], print: (text: string) => void): SessionRun | string {
  let session: EtcdctlTranscriptRunner | null = null
  let cluster = ''
  let [ownIds, recordedIds]: [EtcdctlTranscriptIds, EtcdctlTranscriptIds] = [{}, {}]
  let [passed, failed, skipped] = [0, 0, 0]
  const ran: CaseResult[] = []
  for (const one of cases) {
    if (session === null || one.cluster !== cluster) {
      const started = EtcdctlTranscriptRunner.start(one)
      if (!started.ok) return started.error
      session = started.value
      cluster = one.cluster
    }
    const setupError = session.before(one)
    if (one.notRun !== null) {
      skipped++
      continue
    }
    const output = session.run(one, argvWithSimulatedIds(one, ownIds))
    ownIds = { ...ownIds, ...extractCreatedIds(one, output.stdout) }
    recordedIds = { ...recordedIds, ...one.binds }
    ran.push({ case: one.case, ...output, ids: ownIds })
    if (one.notCompared !== null) {
      skipped++
      continue
    }
    const got = normalizeEtcdctlOutput(one, output, ownIds)
    const want = normalizeEtcdctlOutput(one, one, recordedIds)
    const differences = setupError === null ? compare(want, got) : `${setupError}\n`
    if (differences === '') passed++
    else {
      failed++
      print(`--- ${one.case}: ${one.argv.join(' ')}\n${differences}`)
    }
  }
  return { passed, failed, skipped, ran }
}

/** Describes the differences between two outputs, or returns '' if there are none. */
function compare(want: NormalizedEtcdctlOutput, got: NormalizedEtcdctlOutput): string {
  return (['exit', 'stdout', 'stderr'] as const)
    .filter((part) => want[part] !== got[part])
    .map((part) => `${part} should be\n${indent(want[part])}and is\n${indent(got[part])}`)
    .join('')
}

function indent(text: string): string {
  return text
    .replace(/\n$/, '')
    .split('\n')
    .map((line) => `    ${line}\n`)
    .join('')
}
