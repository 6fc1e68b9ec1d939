import { idToHex } from '../../../../base/id64.ts'
import { ok, type Result } from '../../../../base/result.ts'
import type { ReleaseName } from '../../../../model/releases/releases.ts'
import { type InspectedBackup, backupToJson, inspectBackup } from './backup.ts'
import type { DataDirFile } from '../../../../etcd/datadir/data-file.ts'
import { keyValueToJson } from './db-json.ts'
import { memberDirToJson } from './member-json.ts'
import { parseMemberDirs, type ParsedMemberDir } from '../../../../etcd/datadir/parsed-member.ts'
import type { Json } from '../../model/big-json.ts'
import { validateStandaloneFiles } from './standalone-files.ts'
import type { BootedState, BootProblem } from './verdict.ts'
import { type BootReport, buildBootReport, buildBootReportWithoutWal } from './verdicts.ts'

/** The JSON report of `etcdscope inspect`. `tests/fixtures/datadir/README.md` specifies `dirs` and `verdict`. */
export interface DataDirInspection {
  readonly dirs: Readonly<Record<string, Json>>
  /** The boot verdict, or null if there is no data directory to boot from. */
  readonly verdict: Json
  /** The integrity report if the input is a `snapshot save` backup, otherwise null. */
  readonly backup: Json
  /** A one-sentence error if a standalone file is not what its name suggests or a backup is invalid, otherwise null. */
  readonly problem: string | null
}

/** The result of opening data directories: each member parsed as far as possible, plus the boot verdict. */
export interface OpenedDataDirs {
  readonly members: readonly ParsedMemberDir[]
  readonly verdict: BootReport | null
  /** A one-sentence error if a standalone file is not what its name suggests, otherwise null. */
  readonly problem: string | null
  /** The backup check, or null unless the input is a single standalone db. */
  readonly backup: InspectedBackup | null
}

/**
 * Parses all the member directories found in `files`. `fallback` names a member whose paths include no directory name.
 */
export function openDataDirs(
  files: readonly DataDirFile[],
  fallback = 'member',
  release: ReleaseName | null = null,
): Result<OpenedDataDirs> {
  const parsed = parseMemberDirs(files, fallback)
  if (!parsed.ok) return parsed
  const members = parsed.value
  const [only] = members.length === 1 && members[0]?.dir.isDataDir === true ? members : []
  const verdict = members.some(({ wal }) => wal.segments.length > 0)
    ? buildBootReport(members, release)
    : only === undefined
      ? null
      : buildBootReportWithoutWal(only, release)
  const backup = members.length === 1 && members[0] !== undefined ? inspectBackup(members[0]) : null
  return ok({
    members,
    verdict,
    problem: backup?.state === 'cut' ? null : validateStandaloneFiles(members),
    backup,
  })
}

export function inspectDataDirs(
  files: readonly DataDirFile[],
  fallback = 'member',
  release: ReleaseName | null = null,
): Result<DataDirInspection> {
  const opened = openDataDirs(files, fallback, release)
  return opened.ok ? ok(buildDataDirInspection(opened.value)) : opened
}

function describeBackupProblem({
  state,
  file,
  restoreError,
  bytes,
  declaredBytes,
}: InspectedBackup): string | null {
  return state === 'cut'
    ? `${file} is truncated: it has ${bytes} bytes, and its db alone ${declaredBytes}`
    : restoreError
}

export function buildDataDirInspection({
  members,
  verdict,
  problem,
  backup,
}: OpenedDataDirs): DataDirInspection {
  return {
    // A db without a hash was copied from a data directory. It is not a damaged backup.
    problem:
      problem ?? (backup === null || backup.state === 'no-hash' ? null : describeBackupProblem(backup)),
    backup: backup === null ? null : backupToJson(backup),
    dirs: Object.fromEntries(members.map((member) => [member.dir.name, memberDirToJson(member)])),
    verdict: verdict === null ? null : verdictToJson(verdict),
  }
}

/** Converts a boot verdict to the JSON specified in `tests/fixtures/datadir/README.md`. */
function verdictToJson(verdict: BootReport): Json {
  const { release, boots, repaired, fatal, problems, after, byRelease, serves, warnings } = verdict
  const repairs = repaired
    ? ['repairing: unexpected EOF', 'repaired: unexpected EOF', 'repaired WAL: unexpected EOF']
    : []
  return {
    release,
    boots,
    serves,
    repaired,
    fatal,
    warnings: warnings.map(({ kind }) => kind),
    by_release: Object.fromEntries(
      Object.entries(byRelease).map(([one, start]) => [
        one,
        {
          boots: start.boots,
          answers: start.answers,
          fatal: start.fatal,
          stops_at: start.entryIndex,
          dies_up_to: start.lastFailingPatch,
        },
      ]),
    ),
    log_lines: fatal === null ? repairs : [...repairs, fatal],
    after_boot: after === null ? null : bootedStateToJson(after),
    problems: problems.map(formatProblem),
  }
}

function bootedStateToJson({ kv, lessor, members }: BootedState): Json {
  return {
    revision: kv.rev,
    compact_revision: kv.compactRev,
    hashkv: kv.hashKv(),
    keys: kv.keys > MAX_LISTED_KEYS ? null : [...kv.liveKeyValues()].map(keyValueToJson),
    members: members.map(idToHex),
    leases: lessor.all.map(({ id }) => idToHex(id)),
  }
}

const MAX_LISTED_KEYS = 200_000

function formatProblem(problem: BootProblem): string {
  switch (problem.kind) {
    case 'fatal':
      return problem.line
    case 'no-leader':
      return 'no leader can be elected: requests time out'
    case 'no-wal':
      return 'there is no WAL: etcd starts a new cluster, with ids that follow from its flags'
    case 'db-kept':
      return `the db is kept, and entries up to ${problem.index} of the log count as applied: until then writes time out and are lost, and 3.6 and newer serve no requests`
  }
}
