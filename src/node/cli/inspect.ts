import { closeSync } from 'node:fs'

import type { DataFile } from '../../etcd/datadir/data-file.ts'
import { inspectionOf, openDirs, type Opened } from '../../etcd/datadir/inspect.ts'
import { printBigJson } from '../../base/big-json.ts'
import type { Release } from '../../model/releases/releases.ts'
import type { SpaceView } from '../../model/protocol/view/inspect.ts'
import { openedView } from '../../worker/inspect/opened-view.ts'
import { flagOf, type Args, releaseFlag } from './args.ts'
import { spaceView } from '../../worker/inspect/space.ts'
import { triedPlan } from '../../worker/inspect/recovery.ts'
import { nameOf, readPath } from './data-files.ts'
import { toldInWords } from './inspect-report.ts'
import { inspectText } from './inspect-text.ts'
import { badUsage, type Io } from './io.ts'
import { planInWords, planJson } from './recovery.ts'

/** `etcdscope inspect`: what is in data dirs, and what etcd would do with them. Files are read by slices. */
export function inspectCommand(args: Args, io: Io): number {
  const paths = args.positional
  const text = flagOf(args, 'text') ?? (paths[0] === '-' ? '-' : null)
  if (text !== null) return inspectText(text, args.flags.has('json'), io)
  if (paths.length === 0) return badUsage(io, 'inspect needs a data dir, an archive or a file')
  const release = releaseFlag(args)
  if (!release.ok) return badUsage(io, release.error)
  const open: number[] = []
  try {
    const { flags } = args
    const wish = { json: flags.has('json'), plan: flags.has('plan'), release: release.value }
    return inspectPaths(paths, wish, open, io)
  } finally {
    for (const file of open) closeSync(file)
  }
}

interface Wish {
  readonly json: boolean
  /** Also how to get a cluster back from the files. */
  readonly plan: boolean
  /** Whose verdict; null: that of the release the data belongs to. */
  readonly release: Release | null
}

function inspectPaths(
  paths: readonly string[],
  { json, plan: wantsPlan, release }: Wish,
  open: number[],
  io: Io,
): number {
  const files: DataFile[] = []
  for (const path of paths) {
    const read = readPath(path, open)
    if (typeof read === 'string') return badUsage(io, `${path}: ${read}`)
    if (!read.ok) return toldProblem(io, json, `${path}: ${read.error}`)
    for (const file of read.value) files.push(file)
  }
  const opened = openDirs(files, nameOf(paths[0] ?? ''), release)
  if (!opened.ok) return toldProblem(io, json, opened.error)
  const { dirs, verdict, problem, backup } = inspectionOf(opened.value)
  const plan = wantsPlan ? triedPlan(opened.value) : null
  if (json) {
    const more = { ...(plan !== null && { plan: planJson(plan) }), ...(problem !== null && { problem }) }
    io.out(`${printBigJson({ dirs, verdict, backup, ...more })}\n`)
  } else if (wantsPlan) io.out(plan === null ? 'There is nothing to recover from.\n' : planInWords(plan))
  else if (opened.value.problem === null)
    io.out(toldInWords(openedView(opened.value), largestDb(opened.value)))
  if (problem !== null) io.err(`etcdscope: ${problem}\n`)
  return problem === null ? 0 : 1
}

/** null where no db can be read. */
function largestDb({ members }: Opened): SpaceView | null {
  const spaces = members.flatMap((member) => (member.db?.ok === true ? [spaceView(member, 0)] : []))
  return spaces.toSorted((a, b) => b.size - a.size)[0] ?? null
}

/** What is wrong with the bytes: on stderr, and with `--json` in what is printed, too. */
function toldProblem(io: Io, json: boolean, problem: string): number {
  if (json) io.out(`${printBigJson({ dirs: {}, verdict: null, problem })}\n`)
  io.err(`etcdscope: ${problem}\n`)
  return 1
}
