import type { HighlightTarget } from '../../../model/story/highlight-target.ts'
import type { PlayedStoryCaption } from '../../../model/story/story.ts'
import type { GlossaryTermId } from '../../../model/story/terms.ts'
import type { GlossaryTextPart } from '../../i18n/mark-glossary-terms.ts'
import {
  FULL_DETAIL_LEVEL,
  STAGE_LAYERS,
  type StageDetailLevel,
  type StageLayer,
} from '../../../model/protocol/view/layers.ts'
import type { Flight, MemberView, World } from '../../../model/protocol/view/world.ts'
import type { TermAndIndex } from '../../../model/pb/raft-state.ts'
import { termAtIndex } from '../../../model/explain/term-at-index.ts'

/** The world and the messages in flight at the moment that a caption describes. */
export interface CaptionMoment {
  readonly world: World
  readonly flights: Iterable<Flight>
}

const LISTS: readonly StageLayer[] = ['list', 'value', 'client']
const NAMES: readonly StageLayer[] = ['name', 'crown']
const LOGS: readonly StageLayer[] = ['log', 'term']

/** Layers required by glossary terms. Other terms need only the members and their key lists. */
const BY_TERM: Partial<Record<GlossaryTermId, readonly StageLayer[]>> = {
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

const BY_MESSAGE: Partial<Record<Flight['type'], readonly StageLayer[]>> = {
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
 * Returns the layers that the story sets for a caption, or else the fewest that its text and highlights need. An applied
 * write needs the key lists, an unapplied one the logs, and a highlighted disk with unsynced entries the full detail.
 */
export function stageLayersForCaption(
  { highlights, layers }: Pick<PlayedStoryCaption, 'highlights' | 'layers'>,
  caption: readonly GlossaryTextPart[],
  { world, flights }: CaptionMoment,
): StageDetailLevel {
  if (layers !== null) return { layers, named: null }
  const types = new Map([...flights].map(({ id, type }) => [id, type]))
  const needs = new Set<StageLayer>([
    ...LISTS,
    ...caption.flatMap((part) => layersForPart(part, world)),
    ...highlights.flatMap((one) => layersForHighlight(one, world, types)),
  ])
  if (needs.has('menu')) return FULL_DETAIL_LEVEL
  // Names are more useful than key lists that have always been empty.
  if (needs.has('name') && !hasWrites(world)) needs.delete('list')
  return { layers: STAGE_LAYERS.filter((layer) => needs.has(layer)), named: null }
}

function layersForPart(part: GlossaryTextPart, world: World): readonly StageLayer[] {
  switch (part.kind) {
    case 'member':
      return NAMES
    case 'term':
    case 'entry':
      return LOGS
    case 'write':
      return layersForWrite(part, world)
    default:
      return part.about === null ? [] : (BY_TERM[part.about] ?? [])
  }
}

function layersForHighlight(
  one: HighlightTarget,
  world: World,
  types: ReadonlyMap<number, Flight['type']>,
): readonly StageLayer[] {
  switch (one.kind) {
    case 'timer':
      return ['name', 'timer']
    case 'votes':
      return ['name', 'votes']
    case 'log-end':
      return LOGS
    case 'entry':
      return layersForWrite(one, world)
    case 'disk':
      return world.members.some((member) => member.name === one.member && hasUnsyncedEntries(member))
        ? ['menu']
        : []
    case 'message': {
      const type = types.get(one.id)
      return type === undefined ? [] : (BY_MESSAGE[type] ?? ['menu'])
    }
    default:
      return []
  }
}

function layersForWrite(at: TermAndIndex, { members }: World): readonly StageLayer[] {
  const isApplied = members.some(
    (member) => at.index <= member.applied && termAtIndex({ ...member, firstIndex: 0 }, at.index) === at.term,
  )
  return isApplied ? [] : ['log']
}

/** Returns whether a member is up and has entries that are not yet on disk. */
function hasUnsyncedEntries({ status, durable, last }: MemberView): boolean {
  return status !== 'down' && durable < last.index
}

function hasWrites({ members, clients }: World): boolean {
  return (
    members.some(({ list }) => list.items.length > 0) ||
    clients.some(({ requests }) => requests.some(({ what }) => what.verb === 'put'))
  )
}
