import { closeSync } from 'node:fs'

import type { DataDirFile } from '../../../etcd/datadir/data-file.ts'
import { buildDataDirInspection, openDataDirs, type OpenedDataDirs } from '../worker/analysis/inspect.ts'
import { printBigJson } from '../model/big-json.ts'
import type { EtcdRelease } from '../../../model/releases/releases.ts'
import type { SpaceUsageView } from '../model/protocol.ts'
import { buildInspectOverview } from '../worker/opened-view.ts'
import { type ParsedArgs, parseReleaseFlag } from '../../../node/cli/args.ts'
import { isTextInput } from '../worker/text-input.ts'
import { buildDbSpaceUsage } from '../worker/space.ts'
import { planAndTestRecovery } from '../worker/recovery.ts'
import { dataDirName, readDataFiles } from '../../../node/cli/data-files.ts'
import { openFileByteSource } from '../../../node/cli/file-source.ts'
import { formatInspectReport } from './inspect-report.ts'
import { usageError, withoutControlCharacters, type CommandIo } from '../../../node/cli/io.ts'
import { formatRecoveryPlan, recoveryPlanToJson } from './recovery.ts'

const TEXT_PROBLEM =
  'inspect does not read logs or other text: to look up the messages in a log, run `etcdscope find --file FILE`'

/**
 * Runs `etcdscope inspect`: reports what data dirs contain and whether etcd would boot from them. Files are read in
 * slices, not loaded whole.
 */
export function inspectCommand(args: ParsedArgs, terminal: CommandIo): number {
  const io = withoutControlCharacters(terminal)
  const paths = args.positional
  if (paths.length === 0) return usageError(io, 'inspect needs a data dir, an archive or a file')
  const release = parseReleaseFlag(args)
  if (!release.ok) return usageError(io, release.error)
  const open: number[] = []
  try {
    const { flags } = args
    const options = { json: flags.has('json'), plan: flags.has('plan'), release: release.value }
    return inspectPaths(paths, options, open, io)
  } finally {
    for (const file of open) closeSync(file)
  }
}

interface InspectOptions {
  readonly json: boolean
  /** Whether to also print a recovery plan. */
  readonly plan: boolean
  /** The release whose boot behavior to predict, or null for the release that wrote the data. */
  readonly release: EtcdRelease | null
}

function inspectPaths(
  paths: readonly string[],
  { json, plan: wantsPlan, release }: InspectOptions,
  open: number[],
  io: CommandIo,
): number {
  const files: DataDirFile[] = []
  for (const path of paths) {
    const read = readDataFiles(path, open)
    if (typeof read === 'string') return usageError(io, `${path}: ${read}`)
    if (!read.ok) {
      // A gzipped log fails as an archive.
      const isText = isTextInput([{ path, source: openFileByteSource(path, open) }])
      return reportProblem(io, json, isText ? TEXT_PROBLEM : `${path}: ${read.error}`)
    }
    for (const file of read.value) files.push(file)
  }
  if (isTextInput(files)) return reportProblem(io, json, TEXT_PROBLEM)
  const opened = openDataDirs(files, dataDirName(paths[0] ?? ''), release)
  if (!opened.ok) return reportProblem(io, json, opened.error)
  const { dirs, verdict, problem, backup } = buildDataDirInspection(opened.value)
  const plan = wantsPlan ? planAndTestRecovery(opened.value) : null
  if (json) {
    const more = {
      ...(plan !== null && { plan: recoveryPlanToJson(plan) }),
      ...(problem !== null && { problem }),
    }
    io.out(`${printBigJson({ dirs, verdict, backup, ...more })}\n`)
  } else if (wantsPlan)
    io.out(plan === null ? 'There is nothing to recover from.\n' : formatRecoveryPlan(plan))
  else if (opened.value.problem === null)
    io.out(formatInspectReport(buildInspectOverview(opened.value), largestDb(opened.value)))
  if (problem !== null) io.err(`etcdscope: ${problem}\n`)
  return problem === null ? 0 : 1
}

/** Returns the space usage of the largest readable db, or null if there is none. */
function largestDb({ members }: OpenedDataDirs): SpaceUsageView | null {
  const spaces = members.flatMap((member) => (member.db?.ok === true ? [buildDbSpaceUsage(member, 0)] : []))
  return spaces.toSorted((a, b) => b.size - a.size)[0] ?? null
}

/** Reports unreadable data on stderr, and also on stdout with `--json`. Returns exit code 1. */
function reportProblem(io: CommandIo, json: boolean, problem: string): number {
  if (json) io.out(`${printBigJson({ dirs: {}, verdict: null, problem })}\n`)
  io.err(`etcdscope: ${problem}\n`)
  return 1
}
