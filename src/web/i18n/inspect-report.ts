import { quorumSize } from '../../base/quorum.ts'
import { defined } from '../../base/assert.ts'
import { shellQuote } from '../../base/shell-quote.ts'
import type {
  BackupSummary,
  ConsistencyCheckResult,
  InspectedMember,
  InspectedFilesReport,
  SimulatedRecoveryPlan,
  SpaceUsageView,
  BootVerdictSummary,
} from '../../model/protocol/view/inspect.ts'
import type { DataDirWarning } from '../../model/data-dirs/dir-warning.ts'
import { groupRecoveryStepsByMachine, type RecoveryPlan } from '../../model/data-dirs/recovery-plan.ts'
import { type MinorVersion, MINOR_VERSIONS } from '../../model/releases/releases.ts'
import { formatEtcdStartCommand } from '../../model/script/start-command.ts'
import type { CatalogTranslator } from './catalog.ts'

export type InspectTranslator = CatalogTranslator<'inspect'>

/** A finding about inspected files, with an explanation and the commands that address it. */
export interface InspectAdvice {
  /** The finding in one sentence. */
  readonly summary: string
  readonly details: string
  /** Commands that can be pasted into a shell as they are. */
  readonly commands: readonly string[]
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
  const none: readonly string[] = []
  switch (warning.kind) {
    case 'snapshot-before-3.7': {
      const release = verdict?.release ?? '3.6'
      return {
        summary: t('trap'),
        details: t('trapHow', { entry: warning.entry, release }),
        commands: [
          'etcdctl snapshot save backup.db',
          ...members.flatMap((member) =>
            member.wal === null ? [] : [`${startCommandFor(member)} --snapshot-count=1`],
          ),
        ],
      }
    }
    case 'no-quorum':
      if (warning.here === 0) return { summary: t('othersGone'), ...restoreAdvice(opened, t) }
      return {
        summary: t('othersGone'),
        details: t('noQuorumHow', {
          name: ahead.name ?? ahead.dir,
          revision: verdict?.after?.revision ?? 0,
        }),
        commands: [`${startCommandFor(ahead)} --force-new-cluster`],
      }
    case 'db-kept':
      return { summary: t(verdict?.noWal == null ? 'dbKept' : 'noLog'), ...restoreAdvice(opened, t) }
    case 'log-cut':
      return { summary: t('logCut', warning), details: t('logCutHow'), commands: none }
    case 'dies': {
      const { dirs } = warning
      if (members.length === 1 && verdict !== null)
        return { summary: formatStartableReleases(opened, verdict, t), ...restoreAdvice(opened, t) }
      const rest = verdict?.serves === true
      return { summary: t('someDie', { dirs, rest }), details: rest ? t('rejoin') : '', commands: none }
    }
    case 'other-cluster':
      return { summary: t('otherClusters', warning), details: t('otherClustersHow'), commands: none }
    case 'same-member':
      return { summary: t('sameMember', warning), details: t('sameMemberHow'), commands: none }
    case 'removed':
      return { summary: t('wasRemoved', warning), details: t('wasRemovedHow'), commands: none }
    case 'voters-differ':
      return { summary: t('votersDiffer', warning), details: t('votersDifferHow', warning), commands: none }
    case 'old-members':
      return { summary: t('oldMembers', warning), details: t('oldMembersHow', warning), commands: none }
    case 'hashes-differ':
      return { summary: t('hashesDiffer'), details: t('hashesDifferHow', warning), commands: none }
    case 'no-space':
      return {
        summary: t('noSpace'),
        details: t('noSpaceHow'),
        commands: [
          `etcdctl compact ${verdict?.after?.revision ?? 'REVISION'}`,
          'etcdctl defrag --cluster',
          'etcdctl alarm disarm',
        ],
      }
  }
}

/** Returns advice to restore a single member from its own db, or to use another source if that db is unusable. */
function restoreAdvice(
  { members, verdict }: InspectedFilesReport,
  t: InspectTranslator,
): Omit<InspectAdvice, 'summary'> {
  const [only] = members.length === 1 ? members : []
  const db = only?.db ?? null
  const isForeign = verdict?.warnings.some(({ kind }) => kind === 'voters-differ') === true
  if (only === undefined || db === null || 'problem' in db || isForeign)
    return { details: t('useAnother'), commands: [] }
  const tool = verdict?.release === '3.4' ? 'etcdctl' : 'etcdutl'
  const [from, to] = [`${only.dir}/member/snap/db`, `${only.dir}.new`].map(shellQuote)
  const command = `${tool} snapshot restore ${from} --skip-hash-check --data-dir ${to}`
  return { details: t('useDb', db), commands: [command] }
}

/** Returns the state of a backup file and the command that restores it, if it can be restored. */
export function adviceForBackup(backup: BackupSummary, t: InspectTranslator): InspectAdvice {
  const { state, file } = backup
  const none: readonly string[] = []
  const restore = `etcdutl snapshot restore ${file} --data-dir restored.etcd`
  switch (state) {
    case 'whole':
      return { summary: t('backupWhole'), details: '', commands: [restore] }
    case 'opened':
    case 'no-hash':
      return {
        summary: t(state === 'opened' ? 'backupOpened' : 'backupNoHash'),
        details: '',
        commands: [`${restore} --skip-hash-check`],
      }
    case 'changed':
      return { summary: t('backupChanged'), details: t('backupChangedHow'), commands: none }
    case 'cut':
      return { summary: t('backupCut'), details: t('backupCutHow', backup), commands: none }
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
  return t('eats', { prefix, percent: percentOf(bytes), old: bytes > 2 * liveBytes })
}

/**
 * Returns how much space compaction and defragmentation would reclaim, with the commands, or null if they would reclaim
 * none.
 */
export function adviceForSpaceUsage(
  { bytes, liveBytes, size, compactedSize, revision }: SpaceUsageView,
  t: InspectTranslator,
): InspectAdvice | null {
  if (size <= compactedSize) return null
  const compact = bytes > liveBytes ? [`etcdctl compact ${revision}`] : []
  return {
    summary: t('givesBack', { least: compactedSize }),
    details: t('defragBlocks'),
    commands: [...compact, 'etcdctl defrag --cluster'],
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
