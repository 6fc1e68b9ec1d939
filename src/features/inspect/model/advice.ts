import { ETCD_BUGS, isReleaseInRanges } from '../../../model/releases/bugs.ts'
import { LOW_SEVERITY_BUGS } from '../../../model/releases/low-severity-bugs.ts'
import type { BugName } from '../../../model/releases/release-behavior.ts'
import {
  allReleases,
  type EtcdRelease,
  MINOR_VERSIONS,
  minorVersionOf,
  type ReleaseName,
} from '../../../model/releases/release-name.ts'
import { REMEDIES, type RemedyId, RISKS } from './remedies.ts'

/** Known facts about the cluster being advised. Null means unknown, and the advice then covers every case. */
export interface AdviceContext {
  /** A minor version stands for any of its patches. */
  readonly release: ReleaseName | null
  readonly voters: number | null
  /** Commands that replace a step's placeholders with the cluster's own names and paths. */
  readonly commands?: Partial<Record<RemedyId, readonly string[]>>
}

/** A step to recommend. With `bugs`, it is recommended only to releases that may have one of them. */
export type RemedyChoice = RemedyId | { readonly id: RemedyId; readonly bugs: readonly BugName[] }

export interface AdviceStep {
  readonly id: RemedyId
  readonly commands: readonly string[]
  /** The known bugs that the step fixes or can trigger, or null if the release has none of them. */
  readonly bugs: KnownBugsNote | null
}

export interface KnownBugsNote {
  /** Issue numbers in etcd-io/etcd. */
  readonly issues: readonly number[]
  /** The first and last affected patch of each minor release. */
  readonly affected: readonly (readonly [EtcdRelease, EtcdRelease])[]
  /** The first patch without these bugs, for each minor release that has one. */
  readonly fixed: readonly EtcdRelease[]
}

/**
 * Turns the chosen remedies into safe advice. The steps are sorted by risk, a backup precedes the first one that changes
 * data, and each step that needs other members comes with its single-member alternative, or is replaced by it.
 */
export function buildAdvice(choices: readonly RemedyChoice[], context: AdviceContext): readonly AdviceStep[] {
  const { release, voters } = context
  const chosen = new Map<RemedyId, KnownBugsNote | null>()
  const alternatives: RemedyId[] = []
  for (const choice of choices) {
    const id = typeof choice === 'string' ? choice : choice.id
    const { hazards = [], ifOnlyMember, ifTwoMembers } = REMEDIES[id]
    const bugs = findKnownBugs(typeof choice === 'string' ? hazards : choice.bugs, release)
    if (typeof choice !== 'string' && bugs === null) continue
    if (ifTwoMembers !== undefined && (voters ?? 2) === 2) chosen.set(ifTwoMembers, null)
    if (ifOnlyMember !== undefined && (voters ?? 1) === 1) alternatives.push(ifOnlyMember)
    if (ifOnlyMember === undefined || voters !== 1) chosen.set(id, bugs)
  }
  for (const id of alternatives) if (!chosen.has(id)) chosen.set(id, null)
  const risky = [...chosen.keys()].filter((id) => riskRank(id) > RISKS.indexOf('backup'))
  if (risky.length > 0)
    chosen.set(risky.every((id) => REMEDIES[id].isOnline) ? 'save-snapshot' : 'copy-data-dir', null)
  const hasEtcdutl = release === null || minorVersionOf(release) !== '3.4'
  return [...chosen]
    .toSorted(([a], [b]) => riskRank(a) - riskRank(b))
    .map(([id, bugs]) => ({
      id,
      bugs,
      commands: (context.commands?.[id] ?? REMEDIES[id].commands).map((command) =>
        hasEtcdutl ? command : command.replace(/^etcdutl /, 'etcdctl '),
      ),
    }))
}

/** Returns the steps that lose no write, to try before a disaster recovery. Empty if they would only be a backup. */
export function stepsBeforeRecovery(steps: readonly AdviceStep[]): readonly AdviceStep[] {
  const lossless = steps.filter(({ id }) => REMEDIES[id].risk !== 'discards-writes')
  return lossless.slice(0, lossless.findLastIndex(({ id }) => REMEDIES[id].risk !== 'backup') + 1)
}

function riskRank(id: RemedyId): number {
  return RISKS.indexOf(REMEDIES[id].risk)
}

const ALL_BUGS = { ...ETCD_BUGS, ...LOW_SEVERITY_BUGS }

/** Summarizes those of the bugs that `release` may have. Returns null if it has none. */
function findKnownBugs(names: readonly BugName[], release: ReleaseName | null): KnownBugsNote | null {
  const known = allReleases()
  const candidates = known.filter(
    (one) => release === null || one === release || minorVersionOf(one) === release,
  )
  const bugs = names
    .map((name) => ALL_BUGS[name])
    .filter(({ releases }) => candidates.some((one) => isReleaseInRanges(one, releases)))
  if (bugs.length === 0) return null
  const affected: (readonly [EtcdRelease, EtcdRelease])[] = []
  const fixed: EtcdRelease[] = []
  for (const minor of release === null ? MINOR_VERSIONS : [minorVersionOf(release)]) {
    const patches = known.filter((one) => minorVersionOf(one) === minor)
    const buggy = patches.filter((one) => bugs.some(({ releases }) => isReleaseInRanges(one, releases)))
    const [first, last] = [buggy[0], buggy.at(-1)]
    if (first === undefined || last === undefined) continue
    affected.push([first, last])
    const next = patches[patches.indexOf(last) + 1]
    if (next !== undefined) fixed.push(next)
  }
  return { issues: bugs.flatMap(({ issue }) => issue ?? []), affected, fixed }
}
