/** Finds the things that a word of the host page names, so that the stage can light them up. See `docs/embed.md`. */
import { isValidMemberName } from '../model/input/member-name.ts'
import { getOwn } from '../base/get-own.ts'
import type { FlightMessageType } from '../model/events/network.ts'
import type { EntryView, MemberView } from '../model/frames/world.ts'
import type { Name } from '../model/name.ts'
import { boxPath } from './graphics/geometry.ts'
import { listDrawnItems, shapeMark, textBox } from './graphics/mark.ts'
import type { ColorToken, Mark, MarkItem, MarkRole, ShapeMark } from './graphics/mark.ts'
import type { StageMoment } from './shared/input.ts'

type Moment = Pick<StageMoment, 'world' | 'flights' | 'entryAt'>
type MarkPredicate = (mark: Mark, moment: Moment) => boolean

/** The color and the matching marks of a name such as `leader`. */
export interface Light {
  /** The color of the word and of the glow. `t2` is that of the first leader's term, and `i1` is neutral. */
  readonly color: Extract<ColorToken, 't2' | 't3' | 'bad' | 'i1'>
  readonly matches: MarkPredicate
}

const LIGHTS: Readonly<Record<string, Light>> = {
  leader: { color: 't2', matches: isMember(({ role, status }) => role === 'leader' && status !== 'down') },
  follower: {
    color: 'i1',
    matches: isMember(({ role, status }) => role === 'follower' && status !== 'down'),
  },
  candidate: {
    color: 't3',
    matches: isMember(({ role, status }) => role.endsWith('candidate') && status !== 'down'),
  },
  down: { color: 'bad', matches: isMember(({ status }) => status === 'down') },
  partition: { color: 'bad', matches: hasRoleOrKind('partition', 'partition') },
  client: { color: 'i1', matches: ({ item }) => item?.kind === 'client' },
  heartbeat: { color: 't2', matches: isMessage((type) => type === 'MsgHeartbeat') },
  timer: { color: 'i1', matches: hasRoleOrKind('timer') },
  vote: { color: 't3', matches: isVote },
  log: { color: 'i1', matches: isLog },
  committed: { color: 't2', matches: ({ item }) => item?.state === 'committed' || item?.state === 'applied' },
  quorum: { color: 'i1', matches: hasRoleOrKind('quorum', 'quorum') },
  revision: { color: 'i1', matches: hasRoleOrKind('revision', 'revision') },
  tombstone: { color: 'i1', matches: (mark, moment) => findEntry(mark, moment)?.kind === 'delete' },
  db: { color: 'i1', matches: hasRoleOrKind('db', 'db-row', 'db-page') },
  index: { color: 'i1', matches: hasRoleOrKind('index', 'revision') },
  wal: { color: 'i1', matches: hasRoleOrKind('wal', 'wal-segment') },
  segment: { color: 'i1', matches: ({ item }) => item?.kind === 'wal-segment' },
  snapshot: { color: 'i1', matches: ({ item }) => item?.kind === 'snapshot' },
}

/**
 * Returns the light with this name: a kind of thing such as `leader`, a member such as `n2`, or a write such as `tea=hot`.
 * Throws an error that lists the names if there is none.
 */
export function getLight(name: string, members: readonly Name[] = []): Light {
  // A member that has not joined yet is known by the digit or punctuation in its name, which no kind of thing has.
  if (members.includes(name) || (isValidMemberName(name) && /[\d.-]/.test(name)))
    return { color: 'i1', matches: isMember((member) => member.name === name) }
  if (/^[^=]+=/.test(name)) return { color: 'i1', matches: isWrite(name) }
  const light = getOwn(LIGHTS, name)
  if (light !== undefined) return light
  const known = Object.keys(LIGHTS).join(', ')
  throw new Error(`"${name}" names nothing to light up. Use a member's name, key=value, or one of ${known}.`)
}

/** Returns the marks that a light matches, and a lit member's ornaments. Their silhouettes cover whatever is drawn on them. */
export function findLitMarks({ matches }: Light, marks: readonly Mark[], moment: Moment): readonly Mark[] {
  let isMemberLit = false
  return marks.filter((mark) => {
    const isLit = matches(mark, moment)
    if (mark.item?.kind === 'member') isMemberLit = isLit
    return isLit || (isMemberLit && mark.roles.includes('ornament'))
  })
}

/** Returns a solid shape of one color that covers a mark, with a margin in stage pixels. */
export function silhouetteMark(mark: Mark, margin: number, color: ColorToken): ShapeMark {
  const paint = { fill: color, stroke: color, width: 2 * margin, round: true }
  if (mark.kind === 'text') return shapeMark(mark.id, boxPath(textBox(mark)), paint)
  const [item] = listDrawnItems([mark])
  if (mark.d === '') return shapeMark(mark.id, item === undefined ? '' : boxPath(item.box), paint)
  const { x, y, rotate, scale } = mark
  // A line or a ring stays one.
  const fill = mark.fill === null && item === undefined ? null : color
  const width = mark.width + (2 * margin) / scale
  return shapeMark(mark.id, mark.d, { ...paint, x, y, rotate, scale, fill, width })
}

function hasRoleOrKind(role: MarkRole, ...kinds: readonly MarkItem['kind'][]): MarkPredicate {
  return ({ roles, item }) => roles.includes(role) || (item !== undefined && kinds.includes(item.kind))
}

/** Matches a Raft log. The WAL and the db have folds too. */
function isLog(mark: Mark, moment: Moment): boolean {
  const isOnDisk = mark.roles.includes('wal') || mark.roles.includes('db')
  return !isOnDisk && hasRoleOrKind('log', 'entry', 'fold')(mark, moment)
}

function isMember(test: (member: MemberView) => boolean): MarkPredicate {
  return (mark, moment) => {
    const member = mark.item?.kind === 'member' ? findMember(mark, moment) : undefined
    return member !== undefined && test(member)
  }
}

function isMessage(test: (type: FlightMessageType) => boolean): MarkPredicate {
  return ({ item }, { flights }) =>
    item?.message !== undefined && [...flights].some(({ id, type }) => id === item.message && test(type))
}

/** Matches the requests for votes, their responses and a candidate's tally. */
function isVote(mark: Mark, moment: Moment): boolean {
  if (mark.item?.kind === 'quorum') return findMember(mark, moment)?.ballots != null
  return isMessage((type) => type.includes('Vote'))(mark, moment)
}

/** Matches whatever is, holds or results from a put. A value in a member and a message have only their text to go by. */
function isWrite(write: string): MarkPredicate {
  return (mark, moment) => {
    const entry = findEntry(mark, moment)
    if (entry !== undefined) return entry.kind === 'put' && `${entry.key}=${entry.value}` === write
    return mark.item?.text === write
  }
}

function findMember({ item }: Mark, { world }: Moment): MemberView | undefined {
  return world.members.find(({ name }) => name === item?.member)
}

function findEntry({ item }: Mark, { entryAt }: Moment): EntryView | undefined {
  return item?.entry && entryAt(item.entry.index, item.entry.term, item.member)
}
