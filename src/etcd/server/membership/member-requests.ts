import { quorumSize } from '../../../base/quorum.ts'
import { ID_NONE, parseId64, type Id64 } from '../../../base/id64.ts'
import {
  computeAddedMemberId,
  encodeMember,
  encodeLearnerPromotion,
  type Member,
} from '../../pb/membership.ts'
import type { ConfChange, ConfChangeType } from '../../pb/raftpb.ts'
import type { MembershipRequest } from '../../../model/input/client-request.ts'
import { MEMBER_CHANGE_ERROR_MESSAGES, type MemberChangeError } from '../../../model/events/membership.ts'
import { connectionsNeededToAddMember, needsAllVotersToAddMember } from '../../../model/releases/releases.ts'
import { submitProposal } from '../propose.ts'
import {
  countConnectedVoters,
  isCaughtUp,
  validateMemberAdd,
  validateMemberPromotion,
  validateMemberRemoval,
  countStartedVotersAfterChange,
  type PeerConnections,
} from './reconfig-check.ts'
import { buildMembershipRpcResponse } from './member-response.ts'
import { queueLinearizableRead } from '../rpc/read-index.ts'
import { forwardToLeader } from '../rpc/forward-to-leader.ts'
import { errorResponse, type ServerResponse, type ServerHost, type ServerRequest } from '../server-host.ts'
import {
  type ReconfigRejection,
  memberAddRejectedLogLine,
  promotionRejectedLogLine,
  removalRejectedLogLine,
} from '../server-log.ts'
import type { ServerState } from '../server-state.ts'

/** Handles an RPC of the Cluster service (etcdserver's AddMember, RemoveMember and so on). */
export function handleMembershipRpc(
  server: ServerState,
  incoming: ServerRequest,
  memberReq: MembershipRequest,
  host: ServerHost,
): void {
  const { request, via } = incoming
  if (memberReq.verb === 'member-list') {
    const isLinearizable = memberReq.linearizable === true && server.options.etcd.hasLinearizableMemberList
    if (isLinearizable) return queueLinearizableRead(server, incoming, host)
    return host.respond(request, buildMembershipRpcResponse(server, memberReq.verb))
  }
  if (memberReq.verb === 'member-promote' && server.node.status().role !== 'leader') {
    // Only the Raft leader knows whether a learner has caught up, so check raft's role and not the server's view of it.
    return forwardToLeader(server, incoming, host)
  }
  // The leader rejects the forwarded request, and the follower retries until the request times out.
  if (via !== null && server.api.auth.enabled && server.options.etcd.has('promote-drops-credentials')) return
  const rejection = validateMemberRequest(server, memberReq, host)
  if (rejection !== null) return rejectMemberChange(server, request, memberReq, rejection, 0, host)
  const change = buildConfChange(server, memberReq, host)
  if (memberReq.verb === 'member-add') host.registerMember(change.nodeId, memberReq.name)
  submitProposal(
    server,
    { id: change.id, data: change },
    { kind: 'client', request, member: memberReq, via },
    host,
  )
}

/**
 * Rejects a membership change: emits an event with the numbers behind the decision, and responds with the error.
 * `index` is the change's log index, or 0 if it was never proposed.
 */
export function rejectMemberChange(
  server: ServerState,
  request: number,
  memberReq: MembershipRequest,
  reason: MemberChangeError,
  index: number,
  host: ServerHost,
): void {
  const { lastIndex } = server.node.status()
  const match =
    memberReq.verb === 'member-promote' ? (progressOf(server, parseMemberId(memberReq.id))?.match ?? 0) : 0
  const counts = countConnectedVoters(server.membership, connectionsOf(server, host))
  const removed = memberReq.verb === 'member-remove' ? parseMemberId(memberReq.id) : null
  const joins = memberReq.verb === 'member-promote' || (memberReq.verb === 'member-add' && !memberReq.learner)
  const after = server.membership.voters.filter(({ id }) => id !== removed).length + (joins ? 1 : 0)
  host.event({
    kind: 'member-change-rejected',
    request,
    what: memberReq,
    reason,
    index,
    ...counts,
    needs: connectionsNeededToAddMember(server.options.etcd, counts.voters),
    ...(needsAllVotersToAddMember(server.options.etcd) && { needsAll: true }),
    after,
    quorum: quorumSize(after),
    started: countStartedVotersAfterChange(server.membership, {
      promoted: memberReq.verb === 'member-promote' ? parseMemberId(memberReq.id) : null,
      removed,
    }),
    match,
    last: lastIndex,
    percent: Math.floor((match * 100) / Math.max(1, lastIndex)),
  })
  if (reason === 'not-enough-started' || reason === 'unhealthy') logRejection(server, memberReq, reason, host)
  host.respond(request, errorResponse(MEMBER_CHANGE_ERROR_MESSAGES[reason]))
}

function logRejection(
  server: ServerState,
  memberReq: MembershipRequest,
  reason: ReconfigRejection,
  host: ServerHost,
): void {
  const error = MEMBER_CHANGE_ERROR_MESSAGES[reason]
  if (memberReq.verb === 'member-add')
    host.log(memberAddRejectedLogLine(reason, buildNewMember(server, memberReq, host), error))
  if (memberReq.verb === 'member-remove')
    host.log(removalRejectedLogLine(reason, parseMemberId(memberReq.id), error))
  if (memberReq.verb === 'member-promote')
    host.log(promotionRejectedLogLine(parseMemberId(memberReq.id), error))
}

function buildNewMember(
  { options }: ServerState,
  { peerURLs, learner }: Extract<MembershipRequest, { readonly verb: 'member-add' }>,
  host: ServerHost,
): Member {
  const seconds = Math.floor((options.config.epochMs + host.now / 1000) / 1000)
  return {
    id: computeAddedMemberId(peerURLs, seconds),
    name: '',
    peerURLs,
    clientURLs: [],
    isLearner: learner,
  }
}

/** Builds the response to a membership change that has been applied. */
export function buildMemberChangeResponse(
  server: ServerState,
  memberReq: MembershipRequest,
  id: Id64,
  via: Id64 | null,
): ServerResponse {
  return buildMembershipRpcResponse(server, memberReq.verb, memberReq.verb === 'member-add' ? id : null, via)
}

function connectionsOf({ options }: ServerState, host: ServerHost): PeerConnections {
  return { self: options.id, now: host.now, since: (id) => host.connectedSince(id) }
}

function progressOf(server: ServerState, id: Id64): { readonly match: number } | undefined {
  return server.node.status().progress.find((peer) => peer.id === id)
}

function validateMemberRequest(
  server: ServerState,
  memberReq: MembershipRequest,
  host: ServerHost,
): MemberChangeError | null {
  const { membership, options } = server
  const { strictReconfigCheck, rulesOff } = options.config
  const strict = strictReconfigCheck && !rulesOff.includes('strict-reconfig-check')
  const connections = connectionsOf(server, host)
  switch (memberReq.verb) {
    case 'member-add':
      return strict ? validateMemberAdd(membership, connections, memberReq.learner, options.etcd) : null
    case 'member-remove':
      return strict ? validateMemberRemoval(membership, parseMemberId(memberReq.id), connections) : null
    case 'member-promote': {
      const id = parseMemberId(memberReq.id)
      const learner = progressOf(server, id)
      const isUnknown = learner === undefined && membership.member(id) === undefined
      if (isUnknown && !options.etcd.has('promotes-unknown-member')) return 'not-found'
      if (learner !== undefined && !isCaughtUp(learner.match, server.node.status().lastIndex)) {
        return 'learner-not-ready'
      }
      return strict ? validateMemberPromotion(membership, id) : null
    }
    case 'member-update':
    case 'member-list':
      return null
  }
}

function buildConfChange(
  server: ServerState,
  memberReq: Exclude<MembershipRequest, { verb: 'member-list' }>,
  host: ServerHost,
): ConfChange {
  const change = (type: ConfChangeType, nodeId: Id64, context: Uint8Array | null): ConfChange => ({
    id: server.nextId(),
    type,
    nodeId,
    context,
  })
  switch (memberReq.verb) {
    case 'member-add': {
      const member = buildNewMember(server, memberReq, host)
      const type = memberReq.learner ? 'ConfChangeAddLearnerNode' : 'ConfChangeAddNode'
      return change(type, member.id, encodeMember(member))
    }
    case 'member-remove':
      return change('ConfChangeRemoveNode', parseMemberId(memberReq.id), null)
    case 'member-update': {
      const id = parseMemberId(memberReq.id)
      const member: Member = { id, name: '', peerURLs: memberReq.peerURLs, clientURLs: [], isLearner: false }
      return change('ConfChangeUpdateNode', id, encodeMember(member))
    }
    case 'member-promote': {
      const id = parseMemberId(memberReq.id)
      return change('ConfChangeAddNode', id, encodeLearnerPromotion(id))
    }
  }
}

function parseMemberId(hex: string): Id64 {
  return parseId64(hex) ?? ID_NONE
}
