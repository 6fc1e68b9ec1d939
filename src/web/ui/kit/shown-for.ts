import type { Lit } from '../../../model/story/lit.ts'
import type { TermId } from '../../../model/story/terms.ts'
import type { MarkedPart } from '../../i18n/mark-terms.ts'
import { EVERYTHING, SIGNS, type Shown, type Sign } from '../../../model/protocol/view/signs.ts'
import type { Flight, MemberView, World } from '../../../model/protocol/view/world.ts'
import type { LogPoint } from '../../../model/pb/raft-state.ts'
import { termAt } from '../../scene/dial.ts'

/** The moment that a sentence speaks of. */
export interface SpokenOf {
  readonly world: World
  readonly flights: Iterable<Flight>
}

const LISTS: readonly Sign[] = ['list', 'value', 'client']
const NAMES: readonly Sign[] = ['name', 'crown']
const LOGS: readonly Sign[] = ['log', 'term']

/** Terms that have a sign of their own in the picture. All others can be told of servers and lists. */
const BY_TERM: Partial<Record<TermId, readonly Sign[]>> = {
  leader: NAMES,
  follower: NAMES,
  candidate: ['name', 'votes'],
  vote: ['name', 'votes'],
  heartbeat: ['crown', 'heartbeat'],
  'election-timeout': ['timer'],
  term: LOGS,
  log: LOGS,
  entry: LOGS,
  truncated: LOGS,
}

const BY_MESSAGE: Partial<Record<Flight['type'], readonly Sign[]>> = {
  MsgVote: ['name', 'votes'],
  MsgVoteResp: ['name', 'votes'],
  MsgPreVoteResp: ['name', 'votes'],
  MsgHeartbeat: ['crown', 'heartbeat'],
  MsgHeartbeatResp: ['crown', 'heartbeat'],
  MsgApp: [],
  ClientRequest: [],
  ClientReply: [],
}

/**
 * The signs that a sentence needs, by its words and by what is lit beside it: nothing else is drawn. A write that was applied stands in
 * the lists; of one that was not, only the logs can tell; and of one that is on no disk yet, the whole dial.
 */
export function shownFor(
  lit: readonly Lit[],
  say: readonly MarkedPart[],
  { world, flights }: SpokenOf,
): Shown {
  const types = new Map([...flights].map(({ id, type }) => [id, type]))
  const needs = new Set<Sign>([
    ...LISTS,
    ...say.flatMap((part) => signsOfPart(part, world)),
    ...lit.flatMap((one) => signsOfLit(one, world, types)),
  ])
  if (needs.has('instrument')) return EVERYTHING
  // Names say more than sheets on which nothing was ever written.
  if (needs.has('name') && !hasWords(world)) needs.delete('list')
  return { signs: SIGNS.filter((sign) => needs.has(sign)), named: null }
}

function signsOfPart(part: MarkedPart, world: World): readonly Sign[] {
  switch (part.kind) {
    case 'member':
      return NAMES
    case 'term':
    case 'entry':
      return LOGS
    case 'write':
      return signsOfWrite(part, world)
    default:
      return part.about === null ? [] : (BY_TERM[part.about] ?? [])
  }
}

function signsOfLit(one: Lit, world: World, types: ReadonlyMap<number, Flight['type']>): readonly Sign[] {
  switch (one.kind) {
    case 'timer':
      return ['name', 'timer']
    case 'votes':
      return ['name', 'votes']
    case 'log-end':
      return LOGS
    case 'entry':
      return signsOfWrite(one, world)
    case 'disk':
      return world.members.some((member) => member.name === one.member && isBehind(member))
        ? ['instrument']
        : []
    case 'message': {
      const type = types.get(one.id)
      return type === undefined ? [] : (BY_MESSAGE[type] ?? ['instrument'])
    }
    default:
      return []
  }
}

function signsOfWrite(at: LogPoint, { members }: World): readonly Sign[] {
  const isApplied = members.some(
    ({ runs, applied }) => at.index <= applied && termAt(runs, at.index) === at.term,
  )
  return isApplied ? [] : ['log']
}

/** It runs, and its disk has not all that it has. */
function isBehind({ status, durable, last }: MemberView): boolean {
  return status !== 'down' && durable < last.index
}

function hasWords({ members, clients }: World): boolean {
  return (
    members.some(({ list }) => list.words.length > 0) ||
    clients.some(({ requests }) => requests.some(({ what }) => what.verb === 'put'))
  )
}
