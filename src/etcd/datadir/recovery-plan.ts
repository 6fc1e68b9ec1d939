import { hexOf, ID_NONE } from '../../base/id64.ts'
import { shellWord } from '../../base/shell-word.ts'
import { decodeMember, type Member } from '../../model/pb/membership.ts'
import { initialClusterText } from '../../model/recording/initial-cluster.ts'
import type { RecoveryPlan, RecoveryStep } from '../../model/data-dirs/recovery-plan.ts'
import { ofRelease, type Minor } from '../../model/releases/releases.ts'
import { rowsOf } from './db-file.ts'
import type { MemberRead } from './facts.ts'
import type { Opened } from './inspect.ts'
import { knownMembers, labNames, ownerOf } from './lab-run.ts'
import { releaseOf, verdictOf } from './verdict.ts'

/** A member of the cluster that the files are of. */
interface Place {
  readonly member: Member
  /** As the lab calls it, and etcd too wherever that is a name for both. */
  readonly name: string
  /** Its files are here; null: they are not. */
  readonly dir: MemberRead | null
  /** A process starts on them. */
  readonly starts: boolean
}

/** What to do with what was opened; null where there is nothing to recover from. */
export function recoveryPlan(opened: Opened): RecoveryPlan | null {
  const source = sourceOfRestore(opened)
  return source === null ? planOfDirs(opened.members) : planOfRestore(opened, source)
}

/** A db that every member can begin anew with. */
export interface RestoreSource {
  readonly read: MemberRead
  /** As a command names it. */
  readonly file: string
  /** It has no hash that fits. */
  readonly skipsHash: boolean
}

/** The backup that was opened, or the newest db where no process starts on any of the data dirs; null where members can go on. */
export function sourceOfRestore({ backup, members }: Opened): RestoreSource | null {
  const [first] = members
  if (backup !== null) {
    const isTaken = first !== undefined && backup.state !== 'changed'
    return isTaken ? { read: first, file: backup.file, skipsHash: backup.state !== 'whole' } : null
  }
  if (placesOf(members).some(({ starts, member }) => starts && !member.isLearner)) return null
  const revisionOf = ({ db }: MemberRead): number => (db?.ok === true ? db.value.currentRevision : 0)
  const [read] = members
    .filter(({ db, dir }) => dir.isDataDir && db?.ok === true && db.value.rows.problem === null)
    .toSorted((a, b) => revisionOf(b) - revisionOf(a))
  return read === undefined ? null : { read, file: `${read.dir.name}/member/snap/db`, skipsHash: true }
}

/** Who starts as the plan begins; `alone`: who of them by itself, null when enough are there to agree. */
export function firstToStart(members: readonly MemberRead[]): {
  readonly dirs: readonly MemberRead[]
  readonly alone: number | null
} {
  const places = placesOf(members)
  const dirs = places.flatMap(({ dir, starts }) => (dir !== null && starts ? [dir] : []))
  const lone = loneOf(places)
  return { dirs, alone: lone?.dir == null ? null : dirs.indexOf(lone.dir) }
}

function planOfDirs(members: readonly MemberRead[]): RecoveryPlan | null {
  const places = placesOf(members)
  const lone = loneOf(places)
  const stay = lone === null ? places.filter(({ starts }) => starts) : [lone]
  const [first] = stay
  if (first === undefined) return null
  const steps: RecoveryStep[] =
    lone === null
      ? stay.map((place) => ({ does: 'start', ...at(place), command: startCommand(place), lab: [] }))
      : beginAlone(lone)
  const endpoints = `--endpoints=${shellWord(first.member.clientURLs.join(',') || 'http://127.0.0.1:2379')}`
  const present = lone === null ? [...places] : [lone]
  for (const place of places.filter((one) => !stay.includes(one) && !one.member.isLearner)) {
    const { name: member, dir } = place
    const ask = (does: RecoveryStep['does'], line: string, before: readonly string[] = []): number =>
      steps.push({
        does,
        member,
        on: first.name,
        command: `etcdctl ${endpoints} ${line}`,
        lab: [...before, `etcdctl ${line}`],
      })
    if (lone === null) ask('remove', `member remove ${hexOf(place.member.id)}`)
    // A new member counts as connected after five seconds.
    ask('add', `member add ${shellWord(member)} --peer-urls=${shellWord(place.member.peerURLs.join(','))}`, [
      'wait 6s',
    ])
    if (dir !== null) {
      const command = `mv ${dirOf(place)} ${dirOf(place)}.before`
      steps.push({ does: 'aside', ...at(place), command, lab: [`wipe ${member}`] })
    }
    if (!present.includes(place)) present.push(place)
    const told = initialClusterText(present.map((one) => ({ name: one.name, peerURLs: one.member.peerURLs })))
    const flags = `--initial-cluster ${shellWord(told)} --initial-cluster-state existing`
    const command = `${startCommand(place)} ${flags}`
    steps.push({ does: 'join', ...at(place), command, lab: [`start ${member}`] })
  }
  return { way: lone === null ? 'start' : 'alone', steps, upTo: null }
}

/** Done to a member on its own machine. */
function at({ name }: Pick<Place, 'name'>): Pick<RecoveryStep, 'member' | 'on'> {
  return { member: name, on: name }
}

/** A flag that is for one start only: with it each start would drop the others again. */
function beginAlone(place: Place): RecoveryStep[] {
  const start = startCommand(place)
  const again = [`stop ${place.name}`, `start ${place.name}`, 'wait until leader']
  return [
    keepStep(place.name, dirOf(place)),
    { does: 'alone', ...at(place), command: `${start} --force-new-cluster`, lab: [] },
    { does: 'again', ...at(place), command: start, lab: again },
  ]
}

/** Before anything else: whoever tries something on a damaged disk may need it as it was. */
function keepStep(name: string, dir: string): RecoveryStep {
  return { does: 'keep', ...at({ name }), command: `cp -a ${dir} ${dir}.before`, lab: [] }
}

/** Every data dir that was opened; one that says of no member is the only one's. */
function keepAll(members: readonly MemberRead[], founders: readonly Member[]): readonly RecoveryStep[] {
  const [first, second] = founders
  return members
    .filter(({ dir }) => dir.isDataDir)
    .map((read) => {
      const owner = first !== undefined && second === undefined ? first : ownerOf(read, founders)
      return keepStep(owner.name, shellWord(read.dir.name))
    })
}

function planOfRestore({ members }: Opened, { read, file, skipsHash }: RestoreSource): RecoveryPlan {
  const release = releaseOf(members)
  const founders = backupMembers(read)
  const told = shellWord(initialClusterText(founders))
  const flags = [...(skipsHash ? ['--skip-hash-check'] : []), ...ofRelease<readonly string[]>(JUMP, release)]
  // Each machine's own commands follow each other: who is started waits for the others.
  const steps = founders.flatMap((member): readonly RecoveryStep[] => {
    const { name, peerURLs } = member
    const place = { member, name, dir: null, starts: true }
    const usual = dirOf(place)
    // What is there already stays as it is.
    const fresh = members.some(({ dir }) => shellWord(dir.name) === usual)
      ? shellWord(`${name}.new.etcd`)
      : usual
    const restore = [
      `${ofRelease({ '3.4': 'etcdctl', '3.5': 'etcdutl' }, release)} snapshot restore ${shellWord(file)}`,
      `--name ${shellWord(name)} --data-dir ${fresh} --initial-cluster ${told}`,
      `--initial-advertise-peer-urls ${shellWord(peerURLs.join(','))}`,
      ...flags,
    ]
    return [
      { does: 'restore', ...at(place), command: restore.join(' '), lab: [] },
      { does: 'start', ...at(place), command: startCommand(place, fresh), lab: [] },
    ]
  })
  const upTo = read.db?.ok === true ? read.db.value.currentRevision : null
  return { way: 'restore', steps: [...keepAll(members, founders), ...steps], upTo }
}

/** Clients that remember a lost revision must be told so, instead of meeting it again with other changes. */
export const BUMP = 1_000_000_000
const JUMP = { '3.4': [], '3.5': [`--bump-revision ${BUMP}`, '--mark-compacted'] } as const

/** Those that the backup's cluster had, under names that the lab takes too; one by itself when it does not say. */
export function backupMembers({ db }: MemberRead): readonly Member[] {
  const rows = db?.ok === true ? rowsOf(db.value, 'members') : []
  const members = rows.flatMap(({ value }) => {
    const member = decodeMember(value)
    return member.ok && !member.value.isLearner && member.value.peerURLs.length > 0 ? [member.value] : []
  })
  const names = labNames(members)
  const named = members.map((member, i) => ({ ...member, name: names[i] ?? '' }))
  return named.length > 0 ? named.toSorted((a, b) => (a.name < b.name ? -1 : 1)) : [SINGLE]
}

const SINGLE: Member = {
  id: ID_NONE,
  name: 'default',
  peerURLs: ['http://localhost:2380'],
  clientURLs: ['http://localhost:2379'],
  isLearner: false,
}

function placesOf(members: readonly MemberRead[]): readonly Place[] {
  const dirs = members.filter(({ wal }) => wal.segments.length > 0)
  const known = knownMembers(dirs).members
  const names = labNames(known)
  const release = releaseOf(members)
  return known.map((member, i) => {
    const dir = dirs.find((one) => ownerOf(one, known).id === member.id) ?? null
    return { member, name: names[i] ?? '', dir, starts: dir !== null && doesStart(dir, release) }
  })
}

function doesStart(dir: MemberRead, release: Minor): boolean {
  return verdictOf([dir], release, false).problems.length === 0
}

/** The one with the newest log, when fewer than a majority of the voters start. */
function loneOf(places: readonly Place[]): Place | null {
  const voters = places.filter(({ member }) => !member.isLearner)
  const here = voters.filter(({ starts }) => starts)
  if (here.length > voters.length / 2) return null
  const end = ({ dir }: Place): readonly number[] => [dir?.wal.lastTerm ?? 0, dir?.wal.lastIndex ?? 0]
  const [newest = null] = here.toSorted((a, b) => {
    const [[termA = 0, indexA = 0], [termB = 0, indexB = 0]] = [end(a), end(b)]
    return termB - termA || indexB - indexA
  })
  return newest
}

function startCommand(place: Place, dir = dirOf(place)): string {
  const { peerURLs, clientURLs } = place.member
  const [peer, client] = [peerURLs, clientURLs].map((urls) => shellWord(urls.join(',')))
  const clients =
    clientURLs.length === 0 ? '' : ` --listen-client-urls ${client} --advertise-client-urls ${client}`
  return `etcd --name ${shellWord(place.name)} --data-dir ${dir} --listen-peer-urls ${peer} --initial-advertise-peer-urls ${peer}${clients}`
}

/** Its directory as it was opened; etcd's default for one that is still to come. */
function dirOf({ name, dir }: Pick<Place, 'name' | 'dir'>): string {
  return shellWord(dir?.dir.name ?? `${name}.etcd`)
}
