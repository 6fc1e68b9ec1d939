import type { PastedTextDiagnosis } from '../diagnose/diagnosis.ts'
import type { KnownErrorId } from '../diagnose/known-errors.ts'
import { parseRelease } from '../releases/release-name.ts'
import { type AdviceContext, type AdviceStep, buildAdvice, type RemedyChoice } from './advice.ts'

const REBUILD = ['replace-member', 'force-new-cluster'] as const

export const CORRUPTION_REMEDIES: readonly RemedyChoice[] = [
  'compare-hashes',
  { id: 'known-cause', bugs: ['saves-index-before-rows', 'defrags-without-index', 'txn-drops-reads'] },
  'replace-member',
]

export const NO_SPACE_REMEDIES: readonly RemedyChoice[] = ['raise-quota', 'compact', 'disarm']

export const TORN_RECORD_REMEDIES: readonly RemedyChoice[] = [
  'free-disk',
  { id: 'start-fixed-release', bugs: ['rejects-torn-record'] },
]

/** The remedies for each known error that takes more than a look at the cluster. */
const ERROR_REMEDIES: Partial<Record<KnownErrorId, readonly RemedyChoice[]>> = {
  corrupt: CORRUPTION_REMEDIES,
  'no-space': NO_SPACE_REMEDIES,
  'torn-record': TORN_RECORD_REMEDIES,
  unreadable: [{ id: 'start-fixed-release', bugs: ['panics-on-v2-entries'] }, 'snapshot-on-3.6'],
  'out-of-range': ['check-data-dir', ...REBUILD],
  bootstrapped: ['check-data-dir', ...REBUILD],
  'bad-log': [...REBUILD, 'restore-db'],
  'no-snapshot-file': [{ id: 'known-cause', bugs: ['leaves-index-behind'] }, ...REBUILD, 'restore-db'],
  'bad-db': ['check-db-access', ...REBUILD],
  removed: ['rejoin'],
  'bad-backup': ['restore-unchecked'],
  'not-enough-started': ['start-others', 'remove-member'],
  'member-exists': ['remove-member'],
}

/** Errors that only the affected releases print, whatever release the other members report. */
const PROVES_RELEASE: readonly KnownErrorId[] = ['torn-record', 'unreadable']

/** Returns the steps that fix a known error, or none if its `nextCommands` are all there is to do. */
export function adviceForKnownError(id: KnownErrorId, context: AdviceContext): readonly AdviceStep[] {
  const choices = ERROR_REMEDIES[id] ?? []
  const steps = buildAdvice(choices, context)
  const isContradicted = PROVES_RELEASE.includes(id) && steps.every(({ bugs }) => bugs === null)
  return isContradicted ? buildAdvice(choices, { ...context, release: null }) : steps
}

/** Returns the release that all members and logs report, and the cluster size if the text has a member list. */
export function adviceContextOf({ members, loggedVersions }: PastedTextDiagnosis): AdviceContext {
  const [version, other] = new Set([...members.flatMap((member) => member.version ?? []), ...loggedVersions])
  const release = version === undefined || other !== undefined ? null : parseRelease(version)
  const isListed = members.some(({ peerUrls }) => peerUrls.length > 0)
  return {
    release: release?.ok === true ? release.value : null,
    voters: isListed ? members.filter(({ learner }) => !learner).length : null,
  }
}
