import { idToHex, ID_NONE } from '../../../../base/id64.ts'
import { shellQuote } from '../../../../base/shell-quote.ts'
import { decodeMember, type Member } from '../../../../model/pb/membership.ts'
import { formatInitialCluster } from '../../../../model/recording/initial-cluster.ts'
import type { RecoveryPlan, RecoveryStep } from '../../model/recovery-plan.ts'
import { valueForRelease, type MinorVersion } from '../../../../model/releases/releases.ts'
import { getBucketRows } from '../../../../etcd/datadir/db-file.ts'
import type { ParsedMemberDir } from '../../../../etcd/datadir/parsed-member.ts'
import type { OpenedDataDirs } from './inspect.ts'
import {
  findLatestMembership,
  assignMemberNames,
  findMemberOfDataDir,
} from '../../../../etcd/datadir/import-cluster.ts'
import { detectRelease } from '../../../../etcd/datadir/detect-release.ts'
import { predictBoot } from './verdict.ts'

/** A member of the cluster being recovered, with its data directory if there is one. */
interface RecoveryMember {
  readonly member: Member
  /** The member's name in the simulator, which is also its etcd name if that is valid in both. */
  readonly name: string
  /** The member's parsed data directory, or null if it was not provided. */
  readonly dir: ParsedMemberDir | null
  /** True if etcd boots from this data directory. */
  readonly canBoot: boolean
}

/** Builds a disaster recovery plan for the opened files. Returns null if there is nothing to recover from. */
export function buildRecoveryPlan(opened: OpenedDataDirs): RecoveryPlan | null {
  const source = findRestoreSource(opened)
  return source === null ? planRestart(opened.members) : planRestore(opened, source)
}

/** A db file from which every member can be restored with `snapshot restore`. */
export interface RestoreSource {
  readonly read: ParsedMemberDir
  /** The file's path as it appears in the restore command. */
  readonly file: string
  /** True if the file has no valid hash, so the restore needs `--skip-hash-check`. */
  readonly skipHashCheck: boolean
}

/**
 * Picks the db to restore from: the opened backup, or the newest db if no voter's data directory boots. Returns null if
 * members can simply restart or no db is usable.
 */
export function findRestoreSource({ backup, members }: OpenedDataDirs): RestoreSource | null {
  const [first] = members
  if (backup !== null) {
    const isRestorable = first !== undefined && backup.state !== 'changed'
    return isRestorable ? { read: first, file: backup.file, skipHashCheck: backup.state !== 'whole' } : null
  }
  if (listRecoveryMembers(members).some(({ canBoot, member }) => canBoot && !member.isLearner)) return null
  const revisionOf = ({ db }: ParsedMemberDir): number => (db?.ok === true ? db.value.currentRevision : 0)
  const [read] = members
    .filter(({ db, dir }) => dir.isDataDir && db?.ok === true && db.value.rows.problem === null)
    .toSorted((a, b) => revisionOf(b) - revisionOf(a))
  return read === undefined ? null : { read, file: `${read.dir.name}/member/snap/db`, skipHashCheck: true }
}

/**
 * Returns the data directories that the recovery plan starts first. `alone` is the index of the one that needs
 * --force-new-cluster, or null if they form a quorum.
 */
export function findRecoverySeedMembers(members: readonly ParsedMemberDir[]): {
  readonly dirs: readonly ParsedMemberDir[]
  readonly alone: number | null
} {
  const targets = listRecoveryMembers(members)
  const dirs = targets.flatMap(({ dir, canBoot }) => (dir !== null && canBoot ? [dir] : []))
  const survivor = pickSurvivor(targets)
  return { dirs, alone: survivor?.dir == null ? null : dirs.indexOf(survivor.dir) }
}

function planRestart(members: readonly ParsedMemberDir[]): RecoveryPlan | null {
  const targets = listRecoveryMembers(members)
  const survivor = pickSurvivor(targets)
  const stay = survivor === null ? targets.filter(({ canBoot }) => canBoot) : [survivor]
  const [first] = stay
  if (first === undefined) return null
  const steps: RecoveryStep[] =
    survivor === null
      ? stay.map((target) => ({
          action: 'start',
          ...onOwnMachine(target),
          command: startCommand(target),
          lab: [],
        }))
      : forceNewClusterSteps(survivor)
  const endpoints = `--endpoints=${shellQuote(first.member.clientURLs.join(',') || 'http://127.0.0.1:2379')}`
  const present = survivor === null ? [...targets] : [survivor]
  for (const target of targets.filter((one) => !stay.includes(one) && !one.member.isLearner)) {
    const { name: member, dir } = target
    const addEtcdctlStep = (
      action: RecoveryStep['action'],
      line: string,
      before: readonly string[] = [],
    ): number =>
      steps.push({
        action,
        member,
        on: first.name,
        command: `etcdctl ${endpoints} ${line}`,
        lab: [...before, `etcdctl ${line}`],
      })
    if (survivor === null) addEtcdctlStep('remove', `member remove ${idToHex(target.member.id)}`)
    // A new member counts as connected only after five seconds.
    addEtcdctlStep(
      'add',
      `member add ${shellQuote(member)} --peer-urls=${shellQuote(target.member.peerURLs.join(','))}`,
      ['wait 6s'],
    )
    if (dir !== null) {
      const command = `mv ${dataDirArg(target)} ${dataDirArg(target)}.old`
      steps.push({ action: 'aside', ...onOwnMachine(target), command, lab: [`wipe ${member}`] })
    }
    if (!present.includes(target)) present.push(target)
    const initialCluster = formatInitialCluster(
      present.map((one) => ({ name: one.name, peerURLs: one.member.peerURLs })),
    )
    const flags = `--initial-cluster ${shellQuote(initialCluster)} --initial-cluster-state existing`
    const command = `${startCommand(target)} ${flags}`
    steps.push({ action: 'join', ...onOwnMachine(target), command, lab: [`start ${member}`] })
  }
  // Starting intact members is harmless. Any other plan first copies every data directory.
  const copies = steps.every(({ action }) => action === 'start')
    ? []
    : targets.flatMap((target) =>
        target.dir === null ? [] : [backUpDirStep(target.name, dataDirArg(target))],
      )
  return {
    strategy: survivor === null ? 'start' : 'alone',
    steps: [...copies, ...steps],
    backupRevision: null,
  }
}

/** Returns the fields for a step that runs on the member's own machine. */
function onOwnMachine({ name }: Pick<RecoveryMember, 'name'>): Pick<RecoveryStep, 'member' | 'on'> {
  return { member: name, on: name }
}

/**
 * Returns the steps to start a member with --force-new-cluster and then restart it without. Left on, the flag would
 * drop the other members at every start.
 */
function forceNewClusterSteps(target: RecoveryMember): RecoveryStep[] {
  const start = startCommand(target)
  const again = [`stop ${target.name}`, `start ${target.name}`, 'wait until leader']
  return [
    { action: 'alone', ...onOwnMachine(target), command: `${start} --force-new-cluster`, lab: [] },
    { action: 'again', ...onOwnMachine(target), command: start, lab: again },
  ]
}

/**
 * Returns the step that backs up a data directory. It comes first, because a repair attempt may make the damage worse.
 */
function backUpDirStep(name: string, dir: string): RecoveryStep {
  return { action: 'keep', ...onOwnMachine({ name }), command: `cp -a ${dir} ${dir}.before`, lab: [] }
}

/**
 * Returns a backup step for every opened data directory. In a single-member cluster, every directory belongs to that
 * member.
 */
function backUpAllDirs(
  members: readonly ParsedMemberDir[],
  initialMembers: readonly Member[],
): readonly RecoveryStep[] {
  const [first, second] = initialMembers
  return members
    .filter(({ dir }) => dir.isDataDir)
    .map((read) => {
      const owner =
        first !== undefined && second === undefined ? first : findMemberOfDataDir(read, initialMembers)
      return backUpDirStep(owner.name, shellQuote(read.dir.name))
    })
}

function planRestore(
  { members }: OpenedDataDirs,
  { read, file, skipHashCheck }: RestoreSource,
): RecoveryPlan {
  const release = detectRelease(members)
  const initialMembers = readBackupMembers(read)
  const initialCluster = shellQuote(formatInitialCluster(initialMembers))
  const flags = [
    ...(skipHashCheck ? ['--skip-hash-check'] : []),
    ...valueForRelease<readonly string[]>(BUMP_FLAGS, release),
  ]
  // Group the commands by machine. A member that starts early waits for the others.
  const steps = initialMembers.flatMap((member): readonly RecoveryStep[] => {
    const { name, peerURLs } = member
    const target = { member, name, dir: null, canBoot: true }
    const usual = dataDirArg(target)
    // Never restore over an existing directory.
    const fresh = members.some(({ dir }) => shellQuote(dir.name) === usual)
      ? shellQuote(`${name}.new.etcd`)
      : usual
    const restore = [
      `${valueForRelease({ '3.4': 'etcdctl', '3.5': 'etcdutl' }, release)} snapshot restore ${shellQuote(file)}`,
      `--name ${shellQuote(name)} --data-dir ${fresh} --initial-cluster ${initialCluster}`,
      `--initial-advertise-peer-urls ${shellQuote(peerURLs.join(','))}`,
      ...flags,
    ]
    return [
      { action: 'restore', ...onOwnMachine(target), command: restore.join(' '), lab: [] },
      { action: 'start', ...onOwnMachine(target), command: startCommand(target, fresh), lab: [] },
    ]
  })
  const backupRevision = read.db?.ok === true ? read.db.value.currentRevision : null
  return { strategy: 'restore', steps: [...backUpAllDirs(members, initialMembers), ...steps], backupRevision }
}

/**
 * Amount for `--bump-revision`. A client that remembers a lost revision must get an error, and not see that revision
 * reused for other changes.
 */
export const RESTORE_REVISION_BUMP = 1_000_000_000
const BUMP_FLAGS = {
  '3.4': [],
  '3.5': [`--bump-revision ${RESTORE_REVISION_BUMP}`, '--mark-compacted'],
} as const

/**
 * Returns the voters recorded in a backup, with names that the simulator accepts. Defaults to a single member if there
 * are none.
 */
export function readBackupMembers({ db }: ParsedMemberDir): readonly Member[] {
  const rows = db?.ok === true ? getBucketRows(db.value, 'members') : []
  const members = rows.flatMap(({ value }) => {
    const member = decodeMember(value)
    return member.ok && !member.value.isLearner && member.value.peerURLs.length > 0 ? [member.value] : []
  })
  const names = assignMemberNames(members)
  const named = members.map((member, i) => ({ ...member, name: names[i] ?? '' }))
  return named.length > 0 ? named.toSorted((a, b) => (a.name < b.name ? -1 : 1)) : [DEFAULT_MEMBER]
}

const DEFAULT_MEMBER: Member = {
  id: ID_NONE,
  name: 'default',
  peerURLs: ['http://localhost:2380'],
  clientURLs: ['http://localhost:2379'],
  isLearner: false,
}

function listRecoveryMembers(members: readonly ParsedMemberDir[]): readonly RecoveryMember[] {
  const dirs = members.filter(({ wal }) => wal.segments.length > 0)
  const known = findLatestMembership(dirs).members
  const names = assignMemberNames(known)
  const release = detectRelease(members)
  return known.map((member, i) => {
    const dir = dirs.find((one) => findMemberOfDataDir(one, known).id === member.id) ?? null
    return { member, name: names[i] ?? '', dir, canBoot: dir !== null && bootsCleanly(dir, release) }
  })
}

function bootsCleanly(dir: ParsedMemberDir, release: MinorVersion): boolean {
  return predictBoot([dir], release, false).problems.length === 0
}

/**
 * Picks the voter with the most up-to-date log for --force-new-cluster. Returns null if a majority of the voters can
 * boot, or none can.
 */
function pickSurvivor(targets: readonly RecoveryMember[]): RecoveryMember | null {
  const voters = targets.filter(({ member }) => !member.isLearner)
  const bootable = voters.filter(({ canBoot }) => canBoot)
  if (bootable.length > voters.length / 2) return null
  const end = ({ dir }: RecoveryMember): readonly number[] => [
    dir?.wal.lastTerm ?? 0,
    dir?.wal.lastIndex ?? 0,
  ]
  const [newest = null] = bootable.toSorted((a, b) => {
    const [[termA = 0, indexA = 0], [termB = 0, indexB = 0]] = [end(a), end(b)]
    return termB - termA || indexB - indexA
  })
  return newest
}

function startCommand(target: RecoveryMember, dir = dataDirArg(target)): string {
  const { peerURLs, clientURLs } = target.member
  const [peer, client] = [peerURLs, clientURLs].map((urls) => shellQuote(urls.join(',')))
  const clients =
    clientURLs.length === 0 ? '' : ` --listen-client-urls ${client} --advertise-client-urls ${client}`
  return `etcd --name ${shellQuote(target.name)} --data-dir ${dir} --listen-peer-urls ${peer} --initial-advertise-peer-urls ${peer}${clients}`
}

/** Returns the shell-quoted name of the member's data directory, or etcd's default `<name>.etcd` if it has none yet. */
function dataDirArg({ name, dir }: Pick<RecoveryMember, 'name' | 'dir'>): string {
  return shellQuote(dir?.dir.name ?? `${name}.etcd`)
}
