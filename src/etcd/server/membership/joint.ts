import { assert } from '../../../base/assert.ts'
import { EMPTY_BYTES, decodeUtf8, encodeUtf8 } from '../../../base/bytes.ts'
import type { Id64 } from '../../../base/id64.ts'
import { ok, err, type Result } from '../../../base/result.ts'
import { computeAddedMemberId, decodeMember, encodeMember, type Member } from '../../pb/membership.ts'
import { decodeConfChangeV2 } from '../../pb/raftpb-codec.ts'
import type { ConfChangeSingle, ConfChangeV2, Entry } from '../../pb/raftpb.ts'
import type { Name } from '../../../model/name.ts'
import type { EntryKind } from '../../../model/events/entry-summary.ts'
import { flushRaftEvents } from '../leadership.ts'
import { onMembershipChanged } from './members-changed.ts'
import type { ServerHost } from '../server-host.ts'
import type { ServerState } from '../server-state.ts'

/**
 * Joint consensus, which etcd's raft library supports but etcd 3.4's API does not use. DIFF(etcd): a real 3.4 server
 * panics on an EntryConfChangeV2. Here it is applied, with the added members encoded one per line in its context.
 */

/** A voter in the target configuration: the ID of an existing member, or the name and peer URLs of a new one. */
export type JointConfigVoter = Id64 | { readonly name: Name; readonly peerURLs: readonly string[] }

/**
 * Builds the change from the leader's current voters to `voters`. It always uses a joint configuration, even for a
 * single change. Fails if nothing would change.
 */
export function buildJointChange(
  server: ServerState,
  voters: readonly JointConfigVoter[],
  explicit: boolean,
  host: ServerHost,
): Result<ConfChangeV2> {
  const current = server.node.status().voters
  const seconds = Math.floor((server.options.config.epochMs + host.now / 1000) / 1000)
  const added: Member[] = []
  const wanted = voters.map((voter) => {
    if (typeof voter === 'string') return voter
    const { name, peerURLs } = voter
    const member = {
      id: computeAddedMemberId(peerURLs, seconds),
      name: '',
      peerURLs,
      clientURLs: [],
      isLearner: false,
    }
    added.push(member)
    host.registerMember(member.id, name)
    return member.id
  })
  const changes: ConfChangeSingle[] = [
    ...wanted
      .filter((id) => !current.includes(id))
      .map((nodeId) => ({ type: 'ConfChangeAddNode', nodeId }) as const),
    ...current
      .filter((id) => !wanted.includes(id))
      .map((nodeId) => ({ type: 'ConfChangeRemoveNode', nodeId }) as const),
  ]
  if (changes.length === 0) return err('these are the voters already')
  const transition = explicit ? 'ConfChangeTransitionJointExplicit' : 'ConfChangeTransitionJointImplicit'
  const context =
    added.length === 0 ? null : encodeUtf8(added.map((one) => decodeUtf8(encodeMember(one))).join('\n'))
  return ok({ transition, changes, context })
}

/** The empty conf change that leaves an explicit joint configuration. */
export const LEAVE_JOINT: ConfChangeV2 = {
  transition: 'ConfChangeTransitionAuto',
  changes: [],
  context: null,
}

/**
 * Applies a committed ConfChangeV2. Added members join immediately. Removed members stay, and keep voting in the
 * outgoing set, until the joint configuration ends.
 */
export function applyConfChangeV2(server: ServerState, entry: Entry, host: ServerHost): EntryKind {
  const decoded = decodeConfChangeV2(entry.data ?? EMPTY_BYTES)
  assert(decoded.ok, 'a committed ConfChangeV2 decodes')
  const state = server.node.applyConfChange(decoded.value)
  if (state === null) return handleInvalidConfChange(server, host)
  server.confState = state
  const { membership, changes } = server.membership.withConfState(state, decodeAddedMembers(decoded.value))
  server.membership = membership
  const applied = changes.map((change) => ({ index: entry.index, ...change }))
  onMembershipChanged(server, entry.index, applied, host)
  return 'conf-change'
}

/**
 * Handles a committed conf change that raft could not apply, because it removes the last voter or the log has
 * diverged from the cluster's. Keeps the membership and reports raft's panic.
 */
export function handleInvalidConfChange(server: ServerState, host: ServerHost): EntryKind {
  flushRaftEvents(server, host)
  return 'conf-change'
}

/** Decodes the new members that a ConfChangeV2 carries in its context. */
function decodeAddedMembers({ context }: ConfChangeV2): readonly Member[] {
  if (context === null) return []
  return decodeUtf8(context)
    .split('\n')
    .map((line) => {
      const member = decodeMember(encodeUtf8(line))
      assert(member.ok, 'a joint change carries the members it adds')
      return member.value
    })
}
