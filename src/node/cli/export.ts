import { existsSync, mkdirSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { quote } from 'shlex'

import { idToHex } from '../../base/id64.ts'
import { ok, err, type Result } from '../../base/result.ts'
import { formatAlarm } from '../../etcd/pb/rpcpb.ts'
import { formatUserError } from '../../model/errors/user-error-text.ts'
import { exportDataDirs, type DiskFileCopy } from '../../sim/cluster/export-data-dir.ts'
import type { SimMember } from '../../sim/cluster/member.ts'
import { type ParsedArgs, getFlag, usageError, type CommandIo } from './args.ts'
import { checkOutputFolders, describeWriteError, isPathTaken } from './destinations.ts'
import { executeCliRunPlan, parseCliRunPlan } from './run.ts'

interface ExportedMember {
  readonly name: string
  readonly id: string
  readonly dir: string
  readonly files: readonly { readonly path: string; readonly bytes: number }[]
  /** The member's MVCC revision at the time of export, or null if its process is down. */
  readonly revision: number | null
  readonly hashkv: number | null
  /** The member's leases with their attached keys, or null if its process is down. `alarms` is in etcdctl's format. */
  readonly leases:
    | readonly { readonly id: string; readonly ttl: number; readonly keys: readonly string[] }[]
    | null
  readonly alarms: readonly string[] | null
}

/**
 * Runs `etcdscope export`: writes the data dirs of simulated members, from which a real etcd can boot. Exits with 1 if a
 * line of the script could not be carried out.
 */
export function exportDataDirsCommand(args: ParsedArgs, io: CommandIo): number {
  const out = getFlag(args, 'out')
  if (out === null) return usageError(io, 'export needs --out DIR')
  if (
    args.positional.length === 0 &&
    !['script', 'seed', 'members', 'release', 'set', 'data-dir'].some((f) => args.flags.has(f))
  ) {
    return usageError(io, 'export needs a recording, a link, --script FILE or --data-dir PATH')
  }
  // The members are known only after the run, which may take a while.
  const problem = existsSync(out) ? null : checkOutputFolders([out])
  if (problem !== null) return usageError(io, problem)
  const plan = parseCliRunPlan(toRunArgs(args), io.progress)
  if (!plan.ok) return usageError(io, plan.error)
  for (const note of plan.value.notes) io.err(`etcdscope: ${note}\n`)
  const run = executeCliRunPlan(plan.value, io.progress)
  if (!run.ok) return usageError(io, run.error)
  const { sim, failures } = run.value
  for (const failure of failures) io.err(`etcdscope: ${failure}\n`)
  const name = getFlag(args, 'member') ?? 'all'
  const names = sim.members.map((one) => one.name)
  if (name !== 'all' && !names.includes(name))
    return usageError(io, `there is no member "${name}": the members are ${names.join(', ')}`)
  const exported = exportDataDirs(sim, name === 'all' ? null : name)
  if (!exported.ok) return usageError(io, formatUserError(exported.error))
  const { dirs, withoutFiles } = exported.value
  const obstacle = checkDataDirs(dirs.map(({ member }) => join(out, member.name)))
  if (obstacle !== null) return usageError(io, obstacle)
  if (withoutFiles.length > 0)
    io.err(`etcdscope: ${formatUserError({ why: 'no-data-dir', members: withoutFiles })}\n`)
  const written: ExportedMember[] = []
  for (const { member, files } of dirs) {
    const one = writeMember(member, files, join(out, member.name))
    if (!one.ok) return usageError(io, one.error)
    written.push(one.value)
  }
  const commands = dirs.map(({ command }) => command)
  io.out(
    args.flags.has('json')
      ? `${JSON.stringify({ members: written })}\n`
      : formatExportSummary(written, out, commands),
  )
  return failures.length > 0 ? 1 : 0
}

/** Converts the export arguments to those of `run`, turning `--at` into `--until`. */
function toRunArgs(args: ParsedArgs): ParsedArgs {
  const flags = new Map([...args.flags].filter(([name]) => !['at', 'member', 'out', 'json'].includes(name)))
  const at = args.flags.get('at')
  if (at !== undefined) flags.set('until', at)
  return { positional: args.positional, flags }
}

/** Returns why a new data dir cannot be written in one of these folders, or null. */
function checkDataDirs(dirs: readonly string[]): string | null {
  const problem = checkOutputFolders(dirs)
  if (problem !== null) return problem
  const taken = dirs.find((dir) => isPathTaken(join(dir, 'member')))
  return taken === undefined ? null : `nothing was written, because ${taken} already contains a data dir`
}

function writeMember(member: SimMember, files: readonly DiskFileCopy[], dir: string): Result<ExportedMember> {
  try {
    for (const { path, bytes } of files) {
      makeDir(dirname(join(dir, path)))
      writeFileSync(join(dir, path), bytes, { mode: 0o600, flag: 'wx' })
    }
  } catch (error) {
    return err(describeWriteError(dir, error))
  }
  const { server } = member
  return ok({
    name: member.name,
    id: idToHex(member.id),
    dir,
    files: files.map(({ path, bytes }) => ({ path, bytes: bytes.length })),
    revision: server?.kv.rev ?? null,
    hashkv: server?.kv.hashKv() ?? null,
    leases:
      server?.api.lessor.all.map(({ id, ttl, keys }) => ({
        id: idToHex(id),
        ttl,
        keys: [...keys].sort(),
      })) ?? null,
    alarms: server?.api.alarms.map((alarm) => formatAlarm(alarm, server.options.etcd.release)) ?? null,
  })
}

/**
 * Creates a directory and its parents one by one. Node's `recursive` option hangs where no directory can be created,
 * such as under `/proc`.
 */
function makeDir(dir: string): void {
  if (existsSync(dir)) return
  if (dirname(dir) !== dir) makeDir(dirname(dir))
  mkdirSync(dir, { mode: 0o700 })
}

/** Formats the list of written files, followed by the commands that boot them. */
function formatExportSummary(
  members: readonly ExportedMember[],
  out: string,
  commands: readonly string[],
): string {
  const files = members
    .map(
      ({ name, id, dir, files }) =>
        `${name} (${id}): ${dir}\n${files.map(({ path, bytes }) => `  ${path}  ${bytes}\n`).join('')}`,
    )
    .join('')
  return `${files}cd ${quote(out)}\n${commands.map((line) => `${line}\n`).join('')}`
}
