import { quorumSize } from '../../../base/quorum.ts'
import { defined } from '../../../base/assert.ts'
import { shellQuote } from '../../../base/shell-quote.ts'
import type {
  BackupSummary,
  ConsistencyCheckResult,
  InspectedMember,
  InspectedFilesReport,
  SimulatedRecoveryPlan,
  SpaceUsageView,
  BootVerdictSummary,
} from '../model/protocol.ts'
import { type AdviceContext, type AdviceStep, buildAdvice, type RemedyChoice } from '../model/advice.ts'
import type { DataDirWarning } from '../model/dir-warning.ts'
import { groupRecoveryStepsByMachine, type RecoveryPlan } from '../model/recovery-plan.ts'
import { type MinorVersion, MINOR_VERSIONS } from '../../../model/releases/releases.ts'
import { formatEtcdStartCommand } from '../model/start-command.ts'
import type { InspectTranslator } from './inspect.ts'

const CORRUPTION_REMEDIES: readonly RemedyChoice[] = [
  'compare-hashes',
  { id: 'known-cause', bugs: ['saves-index-before-rows', 'defrags-without-index', 'txn-drops-reads'] },
  'replace-member',
]

const NO_SPACE_REMEDIES: readonly RemedyChoice[] = ['raise-quota', 'compact', 'disarm']

const TORN_RECORD_REMEDIES: readonly RemedyChoice[] = [
  'free-disk',
  { id: 'start-fixed-release', bugs: ['rejects-torn-record'] },
]

/** A finding about inspected files, with an explanation and the steps that address it. */
export interface InspectAdvice {
  /** The finding in one sentence. */
  readonly summary: string
  readonly details: string
  readonly steps: readonly AdviceStep[]
}

/**
 * Returns the headline of the Inspect verdict: the most serious problem, or else which etcd releases start on the
 * files.
 */
export function formatBootVerdictHeadline(opened: InspectedFilesReport, t: InspectTranslator): string {
  const { verdict, backup } = opened
  if (backup !== null)
    return backup.state === 'changed' || backup.state === 'cut'
      ? adviceForBackup(backup, t).summary
      : t('backupIs', backup)
  if (verdict === null) return t('noVerdict')
  const [worst] = verdict.warnings
  if (worst?.kind === 'no-quorum') return t('alone', worst)
  if (worst !== undefined && worst.kind !== 'snapshot-before-3.7')
    return adviceForWarning(worst, opened, t).summary
  return verdict.noWal !== null && verdict.boots
    ? t('bootsAsNew')
    : formatStartableReleases(opened, verdict, t)
}

/** Describes which etcd releases start on the files, from the release that wrote them onward. */
function formatStartableReleases(
  { members }: InspectedFilesReport,
  verdict: BootVerdictSummary,
  t: InspectTranslator,
): string {
  const { release, boots, fatal } = verdict
  if (!boots && fatal === null) return t('noLeader', { release })
  const newer = MINOR_VERSIONS.slice(MINOR_VERSIONS.indexOf(release))
  const opens = newer.filter((one) => verdict.byRelease[one].boots || (one === release && boots))
  const dies = newer.flatMap((one) => {
    const start = verdict.byRelease[one]
    return start.boots
      ? []
      : [start.lastFailingPatch === null ? one : t('patches', { minor: one, last: start.lastFailingPatch })]
  })
  const disks = members.length
  if (opens.length === 0) return t('startsNowhere', { disks, older: olderStartableReleases(verdict) })
  return t('startsOn', { opens, dies, disks })
}

/** Returns the details shown below the verdict headline, such as what was lost and what a start would do. */
export function formatBootVerdictDetails(
  opened: InspectedFilesReport,
  t: InspectTranslator,
): readonly string[] {
  const { verdict, members, backup } = opened
  if (verdict === null || backup !== null) return []
  const [worst] = verdict.warnings
  const starts = formatStartableReleases(opened, verdict, t)
  switch (worst?.kind) {
    case 'no-quorum':
      return [t('noQuorum', { ...worst, quorum: quorumSize(worst.voters) }), starts]
    case 'db-kept':
      return [
        ...firstFailedCheck(members, t),
        verdict.byRelease[verdict.release].answers === 'reads' ? t('keptReads', worst) : t('keptMute'),
      ]
    case 'dies':
      return firstFailedCheck(members, t)
    case 'removed':
    case 'hashes-differ':
    case 'no-space':
      return verdict.serves ? [starts] : []
    case 'snapshot-before-3.7':
    case undefined:
      break
    default:
      return []
  }
  const { release, after, byRelease, boots, noWal } = verdict
  const [next, afterNext] = MINOR_VERSIONS.slice(MINOR_VERSIONS.indexOf(release) + 1)
  const skips = next !== undefined && afterNext !== undefined && byRelease[afterNext].boots
  // A majority has every acknowledged write, so its member with the most up-to-date log has them all.
  const isRead = members.every(({ checks }) => checks.every(({ kind }) => kind !== 'rest-not-zero'))
  const hasAll = boots && noWal === null && after !== null && isRead
  return [...(hasAll ? [t('nothingLost', after)] : []), ...(skips ? [t('oneByOne', { next })] : [])]
}

/** Describes the first failed consistency check, if exactly one member was opened. */
function firstFailedCheck(members: readonly InspectedMember[], t: InspectTranslator): readonly string[] {
  const wrong = members.length === 1 ? members[0]?.checks.find(({ ok }) => !ok) : undefined
  return wrong === undefined ? [] : [formatConsistencyCheck(wrong, t)]
}

/** Describes the result of one consistency check on a member's files. */
export function formatConsistencyCheck(check: ConsistencyCheckResult, t: InspectTranslator): string {
  switch (check.kind) {
    case 'crc-chain':
      return t('crcChain', check)
    case 'broken':
      return t('broken', check)
    case 'torn':
      return t('torn', check)
    case 'rest-not-zero':
      return t('restNotZero', check)
    case 'missing-segment':
      return t('missingSegment')
    case 'commit':
      return t(check.ok ? 'commit' : 'commitOut', check)
    case 'snapshot':
      return t('snapshot', check)
    case 'snapshot-lost':
      return t('snapshotLost', check)
    case 'snapshot-broken':
      return t('snapshotBroken', check)
    case 'db-behind':
      return t('dbBehind', check)
    case 'db-ahead':
      return t('dbAhead', check)
    case 'db-level':
      return t('dbLevel', check)
    case 'db-unreadable':
      return t('dbUnreadable', check)
  }
}

function olderStartableReleases({ release, byRelease }: BootVerdictSummary): readonly MinorVersion[] {
  return MINOR_VERSIONS.slice(0, MINOR_VERSIONS.indexOf(release)).filter((one) => byRelease[one].boots)
}

/** Summarizes how an etcd release behaves when started on the files. Its fatal log line is displayed separately. */
export function formatReleaseBootResult(
  verdict: BootVerdictSummary,
  release: MinorVersion,
  t: InspectTranslator,
): string {
  const { boots, entryIndex, answers, lastFailingPatch } = verdict.byRelease[release]
  if (release === verdict.release && verdict.warnings[0]?.kind === 'torn-record')
    return t(boots ? 'startsUnlessTorn' : 'diesOnTorn')
  if (lastFailingPatch !== null && entryIndex !== null)
    return t('diesUpTo', { last: lastFailingPatch, index: entryIndex })
  if (!boots) return entryIndex === null ? t('diesWith') : t('diesAt', { index: entryIndex })
  if (answers !== 'all') return t(answers === 'reads' ? 'startsReads' : 'startsMute')
  const revision = release === verdict.release ? (verdict.after?.revision ?? null) : null
  return revision === null ? t('starts') : t('startsAt', { revision, repaired: verdict.repaired })
}

/**
 * Returns the first warning that needs a step-by-step recovery plan. Undefined if there is none, or if the db and the
 * log disagree about the voters.
 */
export function findWarningNeedingRecovery(warnings: readonly DataDirWarning[]): DataDirWarning | undefined {
  const needsPlan = ({ kind }: DataDirWarning): boolean =>
    ['dies', 'db-kept', 'log-cut', 'no-quorum'].includes(kind)
  return warnings.some(({ kind }) => kind === 'voters-differ') ? undefined : warnings.find(needsPlan)
}

export function adviceForWarning(
  warning: DataDirWarning,
  opened: InspectedFilesReport,
  t: InspectTranslator,
): InspectAdvice {
  const { members, verdict } = opened
  const ahead = mostUpToDateMember(opened)
  const advise = (
    summary: string,
    details: string,
    choices: readonly RemedyChoice[] = [],
  ): InspectAdvice => ({
    summary,
    details,
    steps: buildAdvice(choices, adviceContextOfFiles(opened)),
  })
  // Rebuilding from the db is possible only for a single data dir whose db is readable and its own.
  const db = members.length === 1 ? ahead.db : null
  const isForeign = verdict?.warnings.some(({ kind }) => kind === 'voters-differ') === true
  const rebuild = (summary: string, first: readonly RemedyChoice[]): InspectAdvice =>
    db === null || 'problem' in db || isForeign
      ? advise(summary, t('useAnother'), [...first, 'restore-backup'])
      : advise(summary, t('useDb', db), [...first, 'restore-db'])
  switch (warning.kind) {
    case 'snapshot-before-3.7': {
      const release = verdict?.release ?? '3.6'
      return advise(t('trap'), t('trapHow', { entry: warning.entry, release }), ['snapshot-on-3.6'])
    }
    case 'torn-record':
      return advise(t('tornRecord', warning), t('tornRecordHow'), TORN_RECORD_REMEDIES)
    case 'no-quorum': {
      if (warning.here === 0) return rebuild(t('othersGone'), ['start-others'])
      const how = t('noQuorumHow', { name: ahead.name ?? ahead.dir, revision: verdict?.after?.revision ?? 0 })
      return advise(t('othersGone'), how, ['start-others', 'force-new-cluster'])
    }
    case 'db-kept':
      return rebuild(t(verdict?.noWal == null ? 'dbKept' : 'noLog'), ['replace-member'])
    case 'log-cut':
      return advise(t('logCut', warning), t('logCutHow'), ['replace-member', 'restore-backup'])
    case 'dies': {
      if (members.length === 1 && verdict !== null)
        return rebuild(formatStartableReleases(opened, verdict, t), ['replace-member'])
      const rest = verdict?.serves === true
      const choices: readonly RemedyChoice[] = rest
        ? ['replace-member']
        : ['replace-member', 'restore-backup']
      return advise(t('someDie', { dirs: warning.dirs, rest }), rest ? t('rejoin') : '', choices)
    }
    case 'other-cluster':
      return advise(t('otherClusters', warning), t('otherClustersHow'))
    case 'same-member':
      return advise(t('sameMember', warning), t('sameMemberHow'))
    case 'removed':
      // The removed member's own files may predate the cluster that it left, so its size is unknown.
      return {
        summary: t('wasRemoved', warning),
        details: t('wasRemovedHow'),
        steps: buildAdvice(['rejoin'], { ...adviceContextOfFiles(opened), voters: null }),
      }
    case 'voters-differ':
      return advise(t('votersDiffer', warning), t('votersDifferHow', warning))
    case 'old-members':
      return advise(t('oldMembers', warning), t('oldMembersHow', warning))
    case 'hashes-differ':
      return advise(t('hashesDiffer'), t('hashesDifferHow', warning), CORRUPTION_REMEDIES)
    case 'no-space':
      return advise(t('noSpace'), t('noSpaceHow'), NO_SPACE_REMEDIES)
  }
}

/** Returns the release and size of the cluster in the opened data dirs, and commands that use its names and paths. */
function adviceContextOfFiles(opened: InspectedFilesReport): AdviceContext {
  const { members, verdict } = opened
  const ahead = mostUpToDateMember(opened)
  const [db, fresh] = [`${ahead.dir}/member/snap/db`, `${ahead.dir}.new`].map(shellQuote)
  // Learners are counted too, which at worst keeps a step whose text says when it applies.
  const size = Math.max(...members.map((member) => member.members.length))
  return {
    release: verdict?.requested ?? verdict?.release ?? null,
    voters: size === 0 ? null : size,
    commands: {
      'copy-data-dir': members.map(({ dir }) => `cp -a ${shellQuote(dir)} ${shellQuote(`${dir}.before`)}`),
      'snapshot-on-3.6': members.flatMap((member) =>
        member.wal === null ? [] : [`${startCommandFor(member)} --snapshot-count=1`],
      ),
      'force-new-cluster': [`${startCommandFor(ahead)} --force-new-cluster`],
      'restore-db': [`etcdutl snapshot restore ${db} --skip-hash-check --data-dir ${fresh}`],
      compact: [`etcdctl compact ${verdict?.after?.revision ?? 'REVISION'}`, DEFRAG],
    },
  }
}

const DEFRAG = 'etcdctl defrag --cluster'

/** Returns the state of a backup file and the steps that restore it, if it can be restored. */
export function adviceForBackup(backup: BackupSummary, t: InspectTranslator): InspectAdvice {
  const { state, file } = backup
  const restore = (flags: string): readonly AdviceStep[] =>
    buildAdvice(['restore-file'], {
      release: null,
      voters: null,
      commands: { 'restore-file': [`etcdutl snapshot restore ${file} --data-dir restored.etcd${flags}`] },
    })
  switch (state) {
    case 'whole':
      return { summary: t('backupWhole'), details: '', steps: restore('') }
    case 'opened':
    case 'no-hash':
      return {
        summary: t(state === 'opened' ? 'backupOpened' : 'backupNoHash'),
        details: '',
        steps: restore(' --skip-hash-check'),
      }
    case 'changed':
      return { summary: t('backupChanged'), details: t('backupChangedHow'), steps: [] }
    case 'cut':
      return { summary: t('backupCut'), details: t('backupCutHow', backup), steps: [] }
  }
}

/** Splits the db size into live data, history, free pages and overhead, in bytes. */
export function dbSpaceBreakdown({ size, bytes, liveBytes, freeBytes }: SpaceUsageView) {
  return [
    ['living', liveBytes],
    ['history', bytes - liveBytes],
    ['free', freeBytes],
    ['other', Math.max(0, size - bytes - freeBytes)],
  ] as const
}

/** Names the largest use of space in the db: free pages or the biggest key prefix. */
export function formatDbSpaceHeadline(
  { prefixes, size, freeBytes }: SpaceUsageView,
  t: InspectTranslator,
): string {
  const [top] = prefixes
  if (top === undefined) return t('emptyDb')
  const percentOf = (bytes: number): number => Math.round((100 * bytes) / Math.max(1, size))
  if (freeBytes > top.bytes) return t('mostlyFree', { percent: percentOf(freeBytes) })
  const { prefix, bytes, liveBytes } = top
  return t('largestPrefix', { prefix, percent: percentOf(bytes), old: bytes > 2 * liveBytes })
}

/**
 * Returns how much space compaction and defragmentation would reclaim, with the commands, or null if they would reclaim
 * none.
 */
export function adviceForSpaceUsage(
  { bytes, liveBytes, size, compactedSize, revision }: SpaceUsageView,
  t: InspectTranslator,
  release: AdviceContext['release'] = null,
): InspectAdvice | null {
  if (size <= compactedSize) return null
  const commands = { defragment: [DEFRAG], compact: [`etcdctl compact ${revision}`, DEFRAG] }
  return {
    summary: t('givesBack', { least: compactedSize }),
    details: t('defragBlocks'),
    steps: buildAdvice([bytes > liveBytes ? 'compact' : 'defragment'], { release, voters: null, commands }),
  }
}

/** Formats a recovery plan as shell commands, grouped by machine, with a comment above each. */
export function formatRecoveryCommands(plan: RecoveryPlan, t: InspectTranslator): string {
  const blocks = groupRecoveryStepsByMachine(plan).map(({ on, steps }) =>
    [
      `### ${t('onMachine', { name: on })}`,
      ...steps.map(({ action, member, command }) => `# ${t(`does-${action}`, { member })}\n${command}`),
    ].join('\n'),
  )
  return blocks.join('\n\n')
}

/** Summarizes a recovery plan: its approach, the data it loses and the result of its simulated trial. */
export function describeRecoveryPlan(
  { plan, trial }: SimulatedRecoveryPlan,
  t: InspectTranslator,
): readonly string[] {
  const spansMachines = plan.steps.some(({ on }) => on !== plan.steps[0]?.on)
  const kept = plan.backupRevision ?? ('problem' in trial ? null : trial.revision)
  return [
    ...(plan.strategy !== 'start' && spansMachines ? [t('lastResort')] : []),
    ...(plan.strategy === 'restore' && spansMachines ? [t('way-restore')] : []),
    ...(plan.strategy === 'start' || kept === null ? [] : [t('lost', { revision: kept })]),
    'problem' in trial ? t('planFails', trial) : t('planEnds', trial),
  ]
}

/** Returns the member with the most up-to-date log, which loses the least if it continues alone. */
function mostUpToDateMember({ members, compared }: InspectedFilesReport): InspectedMember {
  const found = members.find(({ dir }) => compared?.ahead.includes(dir) === true) ?? members[0]
  return defined(found, 'opened files include at least one directory')
}

/** Returns the etcd command line that starts a member on its data dir. */
function startCommandFor({ dir, name, memberId, members }: InspectedMember): string {
  const own = members.find(({ id }) => id === memberId)
  const called = name ?? dir
  const { peerUrls: peerURLs = [], clientUrls: clientURLs = [] } = own ?? {}
  return formatEtcdStartCommand({ name: called, dir, peerURLs, clientURLs })
}
