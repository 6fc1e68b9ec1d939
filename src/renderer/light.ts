/** Finds the things that a word of the host page names, so that the stage can light them up. See `docs/embed.md`. */
import type { FlightMessageType } from '../model/events/network.ts'
import { trueCommitIndex } from '../model/frames/entry-status.ts'
import type { EntryView, MemberView } from '../model/frames/world.ts'
import { boxPath } from './graphics/geometry.ts'
import { listDrawnItems, shapeMark, textBox } from './graphics/mark.ts'
import type { ColorToken, Mark, ShapeMark } from './graphics/mark.ts'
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
  partition: { color: 'bad', matches: hasId(/^partition\b/) },
  client: { color: 'i1', matches: ({ item }) => item?.kind === 'client' },
  heartbeat: { color: 't2', matches: isMessage((type) => type === 'MsgHeartbeat') },
  timer: { color: 'i1', matches: hasId(/:timer:(track|left)$/) },
  vote: { color: 't3', matches: isVote },
  log: { color: 'i1', matches: hasId(/^(entry|fold|log):/) },
  committed: { color: 't2', matches: isCommitted },
  quorum: { color: 'i1', matches: hasId(/^(quorum|brace|bracket)\b/) },
  revision: { color: 'i1', matches: hasId(/^(counter:|index:\d+:\d+$)|^member:.*:revision$/) },
  tombstone: { color: 'i1', matches: (mark, moment) => findEntry(mark, moment)?.kind === 'delete' },
  db: { color: 'i1', matches: hasId(/^(wal:)?db:/) },
  index: { color: 'i1', matches: hasId(/^(lane:|index:(\D|\d+:))/) },
  wal: { color: 'i1', matches: hasId(/^wal:(title|.*\.wal)$|^member:.*:wal$/) },
  segment: { color: 'i1', matches: ({ item }) => item?.kind === 'wal-segment' },
  snapshot: { color: 'i1', matches: ({ item }) => item?.kind === 'snapshot' },
}

/**
 * Returns the light with this name: a kind of thing such as `leader`, a member such as `n2`, or a write such as `tea=hot`.
 * Throws an error that lists the names if there is none.
 */
export function getLight(name: string): Light {
  if (/^n\d+$/.test(name)) return { color: 'i1', matches: isMember((member) => member.name === name) }
  if (/^[^=]+=/.test(name)) return { color: 'i1', matches: isWrite(name) }
  const light = Object.hasOwn(LIGHTS, name) ? LIGHTS[name] : undefined
  if (light !== undefined) return light
  const known = Object.keys(LIGHTS).join(', ')
  throw new Error(`"${name}" names nothing to light up. Use n2, key=value, or one of ${known}.`)
}

/** Returns the marks of everything that a light matches. A thing includes the marks whose IDs extend its own. */
export function findLitMarks({ matches }: Light, marks: readonly Mark[], moment: Moment): readonly Mark[] {
  const prefixes = marks.filter((mark) => matches(mark, moment)).map(({ id }) => `${id}:`)
  // A line that ties a thing to a member runs on under that member.
  const parts = marks.filter(({ id }) => !/:(line|tether)$/.test(id))
  return parts.filter(({ id }) => prefixes.some((prefix) => `${id}:`.startsWith(prefix)))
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

function hasId(pattern: RegExp): MarkPredicate {
  return ({ id }) => pattern.test(id)
}

function isMember(test: (member: MemberView) => boolean): MarkPredicate {
  return (mark, moment) => {
    const member = mark.item?.kind === 'member' ? findMember(mark, moment) : undefined
    return member !== undefined && test(member)
  }
}

function isMessage(test: (type: FlightMessageType) => boolean): MarkPredicate {
  return ({ id, item }, { flights }) =>
    item !== undefined && [...flights].some((flight) => id === `message:${flight.id}` && test(flight.type))
}

/** Matches the requests for votes, their responses and a candidate's tally. */
function isVote(mark: Mark, moment: Moment): boolean {
  if (mark.item?.kind === 'quorum') return findMember(mark, moment)?.ballots != null
  return isMessage((type) => type.includes('Vote'))(mark, moment)
}

/** Matches an entry that is drawn as committed: its member knows that it is, or is down. */
function isCommitted(mark: Mark, moment: Moment): boolean {
  const entry = mark.item?.kind === 'entry' ? mark.item.entry : undefined
  const member = findMember(mark, moment)
  if (entry === undefined || member === undefined) return false
  return entry.index <= (member.status === 'down' ? trueCommitIndex(member, moment.world) : member.commit)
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
