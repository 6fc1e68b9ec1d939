import type { DataDirWarning } from '../../model/dir-warning.ts'
import { allReleases } from '../../../../model/releases/release-name.ts'
import { lastReleaseWithBug } from '../../../../model/releases/bugs.ts'
import {
  getReleaseBehavior,
  type MinorVersion,
  minorVersionOf,
  minorNumberOf,
  MINOR_VERSIONS,
  type EtcdRelease,
  type ReleaseName,
} from '../../../../model/releases/releases.ts'
import { formatDbOpenError } from '../../../../etcd/server/storage/backend-image.ts'
import type { ParsedMemberDir } from '../../../../etcd/datadir/parsed-member.ts'
import { detectRelease } from '../../../../etcd/datadir/detect-release.ts'
import {
  type ServiceAvailability,
  predictServiceAvailability,
  lastIndexSkippedAsApplied,
  type BootOutcome,
  loadStoresFromDb,
  type BootVerdict,
  predictBoot,
  type BootProblem,
} from './verdict.ts'
import { hasVoterQuorum, collectDataDirWarnings } from './warnings.ts'

interface MinorReleaseBootOutcome extends BootOutcome {
  /** The last patch release that fails when later ones boot, or null if all patches behave alike. */
  readonly lastFailingPatch: EtcdRelease | null
}

/** The boot verdict for the data's own etcd release, plus the outcome for every other minor release. */
export interface BootReport extends BootVerdict {
  /**
   * The outcome per minor release. The installed patch is unknown, so if older patches fail where the newest boots,
   * their outcome is reported.
   */
  readonly byRelease: Readonly<Record<MinorVersion, MinorReleaseBootOutcome>>
  /** True if the directories include a quorum of the voters, so a leader can be elected. */
  readonly serves: boolean
  readonly warnings: readonly DataDirWarning[]
  /** The release that the user named, or null if it was detected. */
  readonly requested: ReleaseName | null
}

/**
 * Predicts the boot outcome on every minor release. At least one directory must have a WAL. `requested` selects the
 * main release; null detects it from the data.
 */
export function buildBootReport(
  all: readonly ParsedMemberDir[],
  requested: ReleaseName | null = null,
): BootReport {
  const members = all.filter(({ wal }) => wal.segments.length > 0)
  const primary = predictBoot(members, requested ?? detectRelease(members))
  const { release } = primary
  const others = MINOR_VERSIONS.map((one): readonly [MinorVersion, BootVerdict] => [
    one,
    one === release ? primary : predictBoot(members, one, false),
  ])
  const [another] = others.find(([, { boots }]) => boots) ?? []
  const after = primary.after ?? (another === undefined ? null : predictBoot(members, another).after)
  const isFull = after?.alarms.some(({ alarm }) => alarm === 'NOSPACE') === true
  const servedBy = ({ runningMembers, answers }: BootVerdict): ServiceAvailability => {
    if (after === null || !hasVoterQuorum(runningMembers, after)) return 'nothing'
    return isFull && answers === 'all' ? 'reads' : answers
  }
  const byRelease = Object.fromEntries(
    others.map(([one, newest]) => {
      const older =
        (one === release && requested !== null) || !newest.boots
          ? null
          : lastReleaseWithBug('panics-on-v2-entries', one)
      const verdict = older === null ? newest : predictBoot(members, older, false)
      const { boots, fatal, entryIndex } = verdict
      return [
        one,
        { boots, fatal, entryIndex, answers: servedBy(verdict), lastFailingPatch: boots ? null : older },
      ]
    }),
  ) as BootReport['byRelease']
  const serves = primary.after !== null && hasVoterQuorum(primary.runningMembers, primary.after)
  const candidates =
    requested === null ? allReleases().filter((one) => minorVersionOf(one) === release) : [requested]
  const mayRejectTorn = candidates.some((one) => getReleaseBehavior(one).has('rejects-torn-record'))
  const torn = mayRejectTorn ? members.filter(({ wal }) => wal.describeOversizedTail() !== null) : []
  // Look for other problems with a patch that gets past the torn record.
  const repaired = torn.length > 0 && requested !== null ? predictBoot(members, release) : primary
  return {
    ...primary,
    requested,
    answers: servedBy(primary),
    byRelease,
    serves,
    warnings: collectDataDirWarnings(all, repaired, byRelease, torn),
  }
}

/**
 * Predicts the boot of a data directory that has lost its WAL. etcd treats it as a new member, bootstraps a new cluster
 * and opens the old db, so entries up to the db's consistent index are skipped.
 */
export function buildBootReportWithoutWal(
  member: ParsedMemberDir,
  requested: ReleaseName | null = null,
): BootReport {
  const { db } = member
  const release = minorVersionOf(requested ?? detectRelease([member]))
  const file = db?.ok === true ? db.value : null
  const openFailure = db !== null && !db.ok ? formatDbOpenError(db.error) : null
  const skippedIndex = lastIndexSkippedAsApplied(file?.consistentIndex ?? 0, 0, BOOTSTRAP_ENTRY_COUNT)
  const starts = MINOR_VERSIONS.map((one): readonly [MinorVersion, MinorReleaseBootOutcome] => {
    const etcd = getReleaseBehavior(one)
    const layout = file?.storageVersion ?? null
    const isNewer =
      etcd.recordsStorageVersion && layout !== null && minorNumberOf(layout) > minorNumberOf(etcd.version)
    const fatal = openFailure ?? (isNewer ? `discovery failed: version "${layout}" is not supported` : null)
    const boots = fatal === null
    return [
      one,
      {
        boots,
        fatal,
        entryIndex: null,
        answers: boots ? predictServiceAvailability(etcd, skippedIndex) : 'nothing',
        lastFailingPatch: null,
      },
    ]
  })
  const byRelease = Object.fromEntries(starts) as BootReport['byRelease']
  const { lastFailingPatch: _, ...primary } = byRelease[release]
  const { boots, fatal } = primary
  const problems: BootProblem[] = fatal === null ? [{ kind: 'no-wal' }] : [{ kind: 'fatal', line: fatal }]
  if (skippedIndex > 0) problems.push({ kind: 'db-kept', index: skippedIndex })
  return {
    release,
    ...primary,
    requested,
    repaired: false,
    runningMembers: boots ? [member] : [],
    problems,
    after: boots ? { ...loadStoresFromDb(file, getReleaseBehavior(release)), members: [], voters: [] } : null,
    byRelease,
    serves: boots,
    warnings: skippedIndex > 0 ? [{ kind: 'db-kept', index: skippedIndex }] : [],
  }
}

/**
 * Entries that a new single-member cluster writes first: the ConfChange, the leader's empty entry, the member's
 * attributes and the cluster version.
 */
const BOOTSTRAP_ENTRY_COUNT = 4
