import type { DirWarning } from '../../model/data-dirs/dir-warning.ts'
import { lastWith } from '../../model/releases/bugs.ts'
import {
  factsOf,
  type Minor,
  minorNameOf,
  minorOf,
  MINORS,
  type Release,
  type ReleaseName,
} from '../../model/releases/releases.ts'
import { openError } from '../server/storage/backend-image.ts'
import type { MemberRead } from './facts.ts'
import {
  type Answers,
  answersOf,
  keptUntil,
  releaseOf,
  type Start,
  storesOf,
  type Verdict,
  verdictOf,
  type VerdictProblem,
} from './verdict.ts'
import { canAgree, warningsOf } from './warnings.ts'

export interface MinorStart extends Start {
  /** The last patch that dies, where later ones start; null when all do alike. */
  readonly diesUpTo: Release | null
}

/** The verdict of the release that the data belongs to, and whether each of the others starts. */
export interface Verdicts extends Verdict {
  /** Nobody knows which patch will be installed: where older ones die of what the newest reads, a minor is judged by them. */
  readonly byRelease: Readonly<Record<Minor, MinorStart>>
  /** A leader can be elected from what is here: a quorum of the voters. */
  readonly serves: boolean
  readonly warnings: readonly DirWarning[]
}

/** Of at least one directory with a log. `asked`: null for the release that the data belongs to. */
export function verdictsOf(all: readonly MemberRead[], asked: ReleaseName | null = null): Verdicts {
  const members = all.filter(({ wal }) => wal.segments.length > 0)
  const own = verdictOf(members, asked ?? releaseOf(members))
  const { release } = own
  const others = MINORS.map((one): readonly [Minor, Verdict] => [
    one,
    one === release ? own : verdictOf(members, one, false),
  ])
  const [another] = others.find(([, { boots }]) => boots) ?? []
  const after = own.after ?? (another === undefined ? null : verdictOf(members, another).after)
  const isFull = after?.alarms.some(({ alarm }) => alarm === 'NOSPACE') === true
  const told = ({ runs, answers }: Verdict): Answers => {
    if (after === null || !canAgree(runs, after)) return 'nothing'
    return isFull && answers === 'all' ? 'reads' : answers
  }
  const byRelease = Object.fromEntries(
    others.map(([one, newest]) => {
      const older =
        (one === release && asked !== null) || !newest.boots ? null : lastWith('dies-of-v2-entries', one)
      const verdict = older === null ? newest : verdictOf(members, older, false)
      const { boots, fatal, stopsAt } = verdict
      return [one, { boots, fatal, stopsAt, answers: told(verdict), diesUpTo: boots ? null : older }]
    }),
  ) as Verdicts['byRelease']
  const serves = own.after !== null && canAgree(own.runs, own.after)
  return { ...own, answers: told(own), byRelease, serves, warnings: warningsOf(all, own, byRelease) }
}

/**
 * A data dir that has lost its log: etcd takes it for a new member, founds another cluster, and opens the old db. Entries up to the
 * db's consistent index then change nothing.
 */
export function verdictWithoutWal(member: MemberRead, asked: ReleaseName | null = null): Verdicts {
  const { db } = member
  const release = minorNameOf(asked ?? releaseOf([member]))
  const file = db?.ok === true ? db.value : null
  const unread = db !== null && !db.ok ? openError(db.error) : null
  const kept = keptUntil(file?.consistentIndex ?? 0, 0, ENTRIES_OF_A_FOUNDER)
  const starts = MINORS.map((one): readonly [Minor, MinorStart] => {
    const etcd = factsOf(one)
    const layout = file?.storageVersion ?? null
    const isNewer = etcd.marksStorage && layout !== null && minorOf(layout) > minorOf(etcd.version)
    const fatal = unread ?? (isNewer ? `discovery failed: version "${layout}" is not supported` : null)
    const boots = fatal === null
    return [
      one,
      { boots, fatal, stopsAt: null, answers: boots ? answersOf(etcd, kept) : 'nothing', diesUpTo: null },
    ]
  })
  const byRelease = Object.fromEntries(starts) as Verdicts['byRelease']
  const { diesUpTo: _, ...own } = byRelease[release]
  const { boots, fatal } = own
  const problems: VerdictProblem[] = fatal === null ? [{ kind: 'no-wal' }] : [{ kind: 'fatal', line: fatal }]
  if (kept > 0) problems.push({ kind: 'db-kept', index: kept })
  return {
    release,
    ...own,
    repaired: false,
    runs: boots ? [member] : [],
    problems,
    after: boots ? { ...storesOf(file, factsOf(release)), members: [], voters: [] } : null,
    byRelease,
    serves: boots,
    warnings: kept > 0 ? [{ kind: 'db-kept', index: kept }] : [],
  }
}

/** That it is a member, the first one of the term, its name and addresses, the cluster's version. */
const ENTRIES_OF_A_FOUNDER = 4
