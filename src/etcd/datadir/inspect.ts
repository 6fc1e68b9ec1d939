import type { ByteSource } from '../../base/byte-source.ts'
import { hexOf } from '../../base/id64.ts'
import { ok, refuse, type Result } from '../../base/result.ts'
import type { ReleaseName } from '../../model/releases/releases.ts'
import { unpack } from './archive.ts'
import { type Backup, backupFacts, backupIn } from './backup.ts'
import type { DataFile } from './data-file.ts'
import { keyFacts } from './db-file.ts'
import { memberFacts, type MemberRead, readMember } from './facts.ts'
import type { Json } from '../../base/big-json.ts'
import { memberDirs } from './member-dirs.ts'
import { rubbishIn } from './rubbish.ts'
import type { AfterBoot, VerdictProblem } from './verdict.ts'
import { type Verdicts, verdictsOf, verdictWithoutWal } from './verdicts.ts'

/** `dirs` and `verdict` of `tests/fixtures/datadir/README.md`. */
export interface Inspection {
  readonly dirs: Readonly<Record<string, Json>>
  /** null when there is no data dir to boot from. */
  readonly verdict: Json
  /** Of a saved snapshot; null for everything else. */
  readonly backup: Json
  /** A file that came alone is not what its name says: one sentence. */
  readonly problem: string | null
}

/** Data dirs, read as far as they can be. */
export interface Opened {
  readonly members: readonly MemberRead[]
  readonly verdict: Verdicts | null
  /** A file that came alone is not what its name says: one sentence. */
  readonly problem: string | null
  /** null where it is no lone db. */
  readonly backup: Backup | null
}

/** The files of an archive, or the file itself. */
export function filesIn(path: string, source: ByteSource): Result<readonly DataFile[]> {
  return unpack(path, source) ?? ok([{ path, source }])
}

/** All members that the files hold; `fallback` names one whose directory has no name in the paths. */
export function openDirs(
  files: readonly DataFile[],
  fallback = 'member',
  release: ReleaseName | null = null,
): Result<Opened> {
  const dirs = memberDirs(files, fallback)
  if (dirs.length === 0) return refuse('there is no WAL, no .snap file and no db in it')
  const members = dirs.map(readMember)
  const [only] = members.length === 1 && members[0]?.dir.isDataDir === true ? members : []
  const verdict = members.some(({ wal }) => wal.segments.length > 0)
    ? verdictsOf(members, release)
    : only === undefined
      ? null
      : verdictWithoutWal(only, release)
  const backup = members.length === 1 && members[0] !== undefined ? backupIn(members[0]) : null
  return ok({ members, verdict, problem: backup?.state === 'cut' ? null : rubbishIn(members), backup })
}

export function inspect(
  files: readonly DataFile[],
  fallback = 'member',
  release: ReleaseName | null = null,
): Result<Inspection> {
  const opened = openDirs(files, fallback, release)
  return opened.ok ? ok(inspectionOf(opened.value)) : opened
}

function problemOf({ state, file, refused, bytes, told }: Backup): string | null {
  return state === 'cut' ? `${file} was cut short: it has ${bytes} bytes, and its db alone ${told}` : refused
}

export function inspectionOf({ members, verdict, problem, backup }: Opened): Inspection {
  return {
    // A db without a hash is no backup that went wrong.
    problem: problem ?? (backup === null || backup.state === 'no-hash' ? null : problemOf(backup)),
    backup: backup === null ? null : backupFacts(backup),
    dirs: Object.fromEntries(members.map((member) => [member.dir.name, memberFacts(member)])),
    verdict: verdict === null ? null : verdictFacts(verdict),
  }
}

/** As `tests/fixtures/datadir/README.md` has it. */
function verdictFacts(verdict: Verdicts): Json {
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
          stops_at: start.stopsAt,
          dies_up_to: start.diesUpTo,
        },
      ]),
    ),
    log_lines: fatal === null ? repairs : [...repairs, fatal],
    after_boot: after === null ? null : afterFacts(after),
    problems: problems.map(problemText),
  }
}

function afterFacts({ kv, lessor, members }: AfterBoot): Json {
  return {
    revision: kv.rev,
    compact_revision: kv.compactRev,
    hashkv: kv.hashKv(),
    keys: kv.keys > LISTED_KEYS_MOST ? null : [...kv.living()].map(keyFacts),
    members: members.map(hexOf),
    leases: lessor.all.map(({ id }) => hexOf(id)),
  }
}

const LISTED_KEYS_MOST = 200_000

function problemText(problem: VerdictProblem): string {
  switch (problem.kind) {
    case 'fatal':
      return problem.line
    case 'no-leader':
      return 'no leader can be elected: requests time out'
    case 'no-wal':
      return 'there is no WAL: etcd starts a new cluster, with ids that follow from its flags'
    case 'db-kept':
      return `the db is kept, and entries up to ${problem.index} of the log are taken for applied: writes before that time out and are lost; 3.6 and newer answer nobody before it`
  }
}
