import { quorumOf } from '../../base/quorum.ts'
import { defined } from '../../base/assert.ts'
import { shellWord } from '../../base/shell-word.ts'
import type {
  BackupView,
  CheckView,
  InspectedMember,
  OpenedView,
  RecoveryView,
  SpaceView,
  VerdictView,
} from '../../model/protocol/view/inspect.ts'
import type { DirWarning } from '../../model/data-dirs/dir-warning.ts'
import { byMachine, type RecoveryPlan } from '../../model/data-dirs/recovery-plan.ts'
import { type Minor, MINORS } from '../../model/releases/releases.ts'
import { startLine } from '../../model/script/start-line.ts'
import type { AreaT } from './catalogue.ts'
import type { inspect } from './en/inspect.ts'

export type InspectT = AreaT<typeof inspect>

/** Something to know, and what to do about it. */
export interface Advice {
  /** What to take home. */
  readonly says: string
  readonly more: string
  /** As it can be pasted into a shell. */
  readonly commands: readonly string[]
}

/** The answer to whoever opens files: what is amiss, else which releases start. */
export function headline(opened: OpenedView, t: InspectT): string {
  const { verdict, backup } = opened
  if (backup !== null)
    return backup.state === 'changed' || backup.state === 'cut'
      ? backupAdvice(backup, t).says
      : t('backupIs', backup)
  if (verdict === null) return t('noVerdict')
  const [worst] = verdict.warnings
  if (worst?.kind === 'no-quorum') return t('alone', worst)
  if (worst !== undefined && worst.kind !== 'snapshot-before-3.7') return adviceOf(worst, opened, t).says
  return verdict.noWal !== null && verdict.boots ? t('bootsAnew') : startsText(opened, verdict, t)
}

/** Which releases start, from the one that the data belongs to. */
function startsText({ members }: OpenedView, verdict: VerdictView, t: InspectT): string {
  const { release, boots, fatal } = verdict
  if (!boots && fatal === null) return t('noLeader', { release })
  const newer = MINORS.slice(MINORS.indexOf(release))
  const opens = newer.filter((one) => verdict.byRelease[one].boots || (one === release && boots))
  const dies = newer.flatMap((one) => {
    const start = verdict.byRelease[one]
    return start.boots
      ? []
      : [start.diesUpTo === null ? one : t('patches', { minor: one, last: start.diesUpTo })]
  })
  const disks = members.length
  if (opens.length === 0) return t('startsNowhere', { disks, older: opensOlder(verdict) })
  return t('startsOn', { opens, dies, disks })
}

/** What stands behind the headline: what was lost, what comes of a start. */
export function behindIt(opened: OpenedView, t: InspectT): readonly string[] {
  const { verdict, members, backup } = opened
  if (verdict === null || backup !== null) return []
  const [worst] = verdict.warnings
  const starts = startsText(opened, verdict, t)
  switch (worst?.kind) {
    case 'no-quorum':
      return [t('noQuorum', { ...worst, quorum: quorumOf(worst.voters) }), starts]
    case 'db-kept':
      return [
        ...causeOf(members, t),
        verdict.byRelease[verdict.release].answers === 'reads' ? t('keptReads', worst) : t('keptMute'),
      ]
    case 'dies':
      return causeOf(members, t)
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
  const [next, afterNext] = MINORS.slice(MINORS.indexOf(release) + 1)
  const skips = next !== undefined && afterNext !== undefined && byRelease[afterNext].boots
  // A majority has every write that was answered, and among its members the one whose log is longest has them all.
  const isRead = members.every(({ checks }) => checks.every(({ kind }) => kind !== 'rest-not-zero'))
  const hasAll = boots && noWal === null && after !== null && isRead
  return [...(hasAll ? [t('nothingLost', after)] : []), ...(skips ? [t('oneByOne', { next })] : [])]
}

/** Of a member by itself: the first thing that is wrong with its files. */
function causeOf(members: readonly InspectedMember[], t: InspectT): readonly string[] {
  const wrong = members.length === 1 ? members[0]?.checks.find(({ ok }) => !ok) : undefined
  return wrong === undefined ? [] : [checkText(wrong, t)]
}

/** What fits in a member's files, or does not. */
export function checkText(check: CheckView, t: InspectT): string {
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

function opensOlder({ release, byRelease }: VerdictView): readonly Minor[] {
  return MINORS.slice(0, MINORS.indexOf(release)).filter((one) => byRelease[one].boots)
}

/** What a release does with it, in a few words; its own last words stand beside them. */
export function startText(verdict: VerdictView, release: Minor, t: InspectT): string {
  const { boots, stopsAt, answers, diesUpTo } = verdict.byRelease[release]
  if (diesUpTo !== null && stopsAt !== null) return t('diesUpTo', { last: diesUpTo, index: stopsAt })
  if (!boots) return stopsAt === null ? t('diesWith') : t('diesAt', { index: stopsAt })
  if (answers !== 'all') return t(answers === 'reads' ? 'startsReads' : 'startsMute')
  const revision = release === verdict.release ? (verdict.after?.revision ?? null) : null
  return revision === null ? t('starts') : t('startsAt', { revision, repaired: verdict.repaired })
}

/** The first warning that takes more than a command: a way back, step by step. None, where nobody knows which of the files are right. */
export function plannedFor(warnings: readonly DirWarning[]): DirWarning | undefined {
  const needsPlan = ({ kind }: DirWarning): boolean =>
    ['dies', 'db-kept', 'log-cut', 'no-quorum'].includes(kind)
  return warnings.some(({ kind }) => kind === 'voters-differ') ? undefined : warnings.find(needsPlan)
}

export function adviceOf(warning: DirWarning, opened: OpenedView, t: InspectT): Advice {
  const { members, verdict } = opened
  const ahead = furthest(opened)
  const none: readonly string[] = []
  switch (warning.kind) {
    case 'snapshot-before-3.7': {
      const release = verdict?.release ?? '3.6'
      return {
        says: t('trap'),
        more: t('trapHow', { entry: warning.entry, release }),
        commands: [
          'etcdctl snapshot save backup.db',
          ...members.flatMap((member) =>
            member.wal === null ? [] : [`${lineOf(member)} --snapshot-count=1`],
          ),
        ],
      }
    }
    case 'no-quorum':
      if (warning.here === 0) return { says: t('othersGone'), ...restoreOf(opened, t) }
      return {
        says: t('othersGone'),
        more: t('noQuorumHow', {
          name: ahead.name ?? ahead.dir,
          revision: verdict?.after?.revision ?? 0,
        }),
        commands: [`${lineOf(ahead)} --force-new-cluster`],
      }
    case 'db-kept':
      return { says: t(verdict?.noWal == null ? 'dbKept' : 'noLog'), ...restoreOf(opened, t) }
    case 'log-cut':
      return { says: t('logCut', warning), more: t('logCutHow'), commands: none }
    case 'dies': {
      const { dirs } = warning
      if (members.length === 1 && verdict !== null)
        return { says: startsText(opened, verdict, t), ...restoreOf(opened, t) }
      const rest = verdict?.serves === true
      return { says: t('someDie', { dirs, rest }), more: rest ? t('joinAnew') : '', commands: none }
    }
    case 'other-cluster':
      return { says: t('otherClusters', warning), more: t('otherClustersHow'), commands: none }
    case 'same-member':
      return { says: t('sameMember', warning), more: t('sameMemberHow'), commands: none }
    case 'removed':
      return { says: t('wasRemoved', warning), more: t('wasRemovedHow'), commands: none }
    case 'voters-differ':
      return { says: t('votersDiffer', warning), more: t('votersDifferHow', warning), commands: none }
    case 'old-members':
      return { says: t('oldMembers', warning), more: t('oldMembersHow', warning), commands: none }
    case 'hashes-differ':
      return { says: t('hashesDiffer'), more: t('hashesDifferHow', warning), commands: none }
    case 'no-space':
      return {
        says: t('noSpace'),
        more: t('noSpaceHow'),
        commands: [
          `etcdctl compact ${verdict?.after?.revision ?? 'REVISION'}`,
          'etcdctl defrag --cluster',
          'etcdctl alarm disarm',
        ],
      }
  }
}

/** A member by itself begins anew with its db. */
function restoreOf({ members, verdict }: OpenedView, t: InspectT): Omit<Advice, 'says'> {
  const [only] = members.length === 1 ? members : []
  const db = only?.db ?? null
  const isForeign = verdict?.warnings.some(({ kind }) => kind === 'voters-differ') === true
  if (only === undefined || db === null || 'problem' in db || isForeign)
    return { more: t('useAnother'), commands: [] }
  const tool = verdict?.release === '3.4' ? 'etcdctl' : 'etcdutl'
  const [from, to] = [`${only.dir}/member/snap/db`, `${only.dir}.new`].map(shellWord)
  const command = `${tool} snapshot restore ${from} --skip-hash-check --data-dir ${to}`
  return { more: t('useDb', db), commands: [command] }
}

/** What restoring it takes. */
export function backupAdvice(backup: BackupView, t: InspectT): Advice {
  const { state, file } = backup
  const none: readonly string[] = []
  const restore = `etcdutl snapshot restore ${file} --data-dir restored.etcd`
  switch (state) {
    case 'whole':
      return { says: t('backupWhole'), more: '', commands: [restore] }
    case 'opened':
    case 'no-hash':
      return {
        says: t(state === 'opened' ? 'backupOpened' : 'backupNoHash'),
        more: '',
        commands: [`${restore} --skip-hash-check`],
      }
    case 'changed':
      return { says: t('backupChanged'), more: t('backupChangedHow'), commands: none }
    case 'cut':
      return { says: t('backupCut'), more: t('backupCutHow', backup), commands: none }
  }
}

/** Where the db's bytes are: together as many as it has. */
export function spaceParts({ size, bytes, livingBytes, freeBytes }: SpaceView) {
  return [
    ['living', livingBytes],
    ['history', bytes - livingBytes],
    ['free', freeBytes],
    ['other', Math.max(0, size - bytes - freeBytes)],
  ] as const
}

/** What eats the space? The pages that nothing uses, or the keys that take most. */
export function spaceHeadline({ prefixes, size, freeBytes }: SpaceView, t: InspectT): string {
  const [top] = prefixes
  if (top === undefined) return t('emptyDb')
  const percentOf = (bytes: number): number => Math.round((100 * bytes) / Math.max(1, size))
  if (freeBytes > top.bytes) return t('mostlyFree', { percent: percentOf(freeBytes) })
  const { prefix, bytes, livingBytes } = top
  return t('eats', { prefix, percent: percentOf(bytes), old: bytes > 2 * livingBytes })
}

/** What a compaction and a defragmentation give back; null when that is nothing. */
export function spaceAdvice(
  { bytes, livingBytes, size, leastSize, revision }: SpaceView,
  t: InspectT,
): Advice | null {
  if (size <= leastSize) return null
  const compact = bytes > livingBytes ? [`etcdctl compact ${revision}`] : []
  return {
    says: t('givesBack', { least: leastSize }),
    more: t('defragBlocks'),
    commands: [...compact, 'etcdctl defrag --cluster'],
  }
}

/** A way back as lines that a shell takes: each machine's own under its name, and each under what it does. */
export function planLines(plan: RecoveryPlan, t: InspectT): string {
  const blocks = byMachine(plan).map(({ on, steps }) =>
    [
      `### ${t('onMachine', { name: on })}`,
      ...steps.map(({ does, member, command }) => `# ${t(`does-${does}`, { member })}\n${command}`),
    ].join('\n'),
  )
  return blocks.join('\n\n')
}

/** What a plan makes of the files, what is lost by it, and what came of it when it was played. */
export function planWords({ plan, tried }: RecoveryView, t: InspectT): readonly string[] {
  const isOfMany = plan.steps.some(({ on }) => on !== plan.steps[0]?.on)
  const kept = plan.upTo ?? ('problem' in tried ? null : tried.revision)
  return [
    ...(plan.way === 'restore' && isOfMany ? [t('way-restore')] : []),
    ...(plan.way === 'start' || kept === null ? [] : [t('lost', { revision: kept })]),
    'problem' in tried ? t('planFails', tried) : t('planEnds', tried),
  ]
}

/** Whose log is longest: who goes on alone loses least. */
function furthest({ members, compared }: OpenedView): InspectedMember {
  const found = members.find(({ dir }) => compared?.ahead.includes(dir) === true) ?? members[0]
  return defined(found, 'who opens files opens at least one directory')
}

/** The line that starts a member's etcd on its directory. */
function lineOf({ dir, name, memberId, members }: InspectedMember): string {
  const own = members.find(({ id }) => id === memberId)
  const called = name ?? dir
  const { peerUrls: peerURLs = [], clientUrls: clientURLs = [] } = own ?? {}
  return startLine({ name: called, dir, peerURLs, clientURLs })
}
