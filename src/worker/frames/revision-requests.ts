/** Finds the reads and watches that the revisions close-up shows, from the responses that a member has really sent. */
import { encodeUtf8, fromBinaryString } from '../../base/bytes.ts'
import { toKeyRange, type KeyRange } from '../../etcd/mvcc/tree-index.ts'
import { rangeEndForKeyOption } from '../../model/input/client-request.ts'
import type { ApiResponse } from '../../etcd/pb/rpcpb.ts'
import {
  COMPACTED_ERROR,
  REVISION_LIMITS,
  type RevisionRequest,
  type RevisionWatch,
} from '../../model/frames/revisions.ts'
import type { SimRequest } from '../../sim/cluster/clients/client-state.ts'
import type { SimMember } from '../../sim/cluster/member.ts'
import type { Simulation } from '../../sim/cluster/simulation.ts'
import { findRecentUserRequest } from './storage-memory.ts'
import { formatKey, formatValue } from './storage-text.ts'

/** A request whose lanes are not picked yet. A compaction has no range. */
export type WithRange<T> = Omit<T, 'lanes'> & { readonly range: KeyRange | null }

export function findRevisionRequest(
  sim: Simulation,
  member: SimMember,
  picked?: number,
): WithRange<RevisionRequest> | null {
  const latest = findRecentUserRequest(sim, member, picked)
  if (latest === null) return null
  const { request, what } = latest
  if (what.verb !== 'get' && what.verb !== 'watch' && what.verb !== 'compaction') return null
  const replies = listReplies(sim, latest)
  const error = replies.map(findRevisionError).find((one) => one !== null) ?? null
  const [reply] = replies
  const current = typeof reply === 'object' && reply.kind === 'range' ? reply.header.revision : null
  const revision = what.revision !== undefined && what.revision > 0 ? what.revision : (current ?? 0)
  const isReadable = current !== null && revision >= (member.server?.kv.compactRev ?? 0)
  if (error === null && !isReadable) return null
  const key = encodeUtf8(what.verb === 'compaction' ? '' : what.key)
  return {
    request,
    client: sim.findRequest(request)?.client ?? '',
    verb: what.verb,
    key: formatKey(key),
    range: what.verb === 'compaction' ? null : toKeyRange(key, rangeEndForKeyOption(what.key, what.span)),
    revision,
    error,
  }
}

/** Returns the error of a reply that refuses a compacted or future revision, or null for any other reply. */
function findRevisionError(reply: ApiResponse | string): string | null {
  if (typeof reply !== 'string')
    return reply.kind === 'watch' && reply.compactRevision > 0 ? COMPACTED_ERROR : null
  return /etcdserver: mvcc: required revision.*/.exec(reply)?.[0] ?? null
}

export function listWatches(sim: Simulation, { server }: SimMember): readonly WithRange<RevisionWatch>[] {
  if (server === null) return []
  return server.api.watches.watchers
    .slice(-REVISION_LIMITS.watches)
    .flatMap(({ request, range, minRevision, synced }) => {
      const open = sim.findRequest(request)
      if (open == null) return []
      const events = listReplies(sim, open.opened)
        .flatMap((reply) => (typeof reply === 'object' && reply.kind === 'watch' ? reply.events : []))
        .slice(-REVISION_LIMITS.events)
        .map(({ type, kv }) => ({
          main: kv.modRevision,
          key: formatKey(kv.key),
          value: type === 'DELETE' ? null : formatValue(kv),
        }))
      const position = Math.max(minRevision - 1, synced ? server.kv.rev : 0)
      const key = formatKey(fromBinaryString(range.start))
      return { request, client: open.client, key, range, position, events }
    })
}

/** Lists a request's responses and error messages, oldest first: those that have arrived, then those in flight. */
function listReplies(
  sim: Simulation,
  { request, received, response, error }: SimRequest,
): readonly (ApiResponse | string)[] {
  const flying = [...sim.flights.values()].flatMap(({ request: id, reply }) =>
    id !== request || reply === null ? [] : reply.status === 'ok' ? reply.response : reply.error,
  )
  return [...received.last, response, error, ...flying].filter((reply) => reply !== null)
}
