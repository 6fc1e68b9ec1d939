import { quorumOf } from '../../../base/quorum.ts'
import { ID_NONE, parseId64, type Id64 } from '../../../base/id64.ts'
import { addedMemberId, encodeMember, encodePromotion, type Member } from '../../../model/pb/membership.ts'
import type { ConfChange, ConfChangeType } from '../../../model/pb/raftpb.ts'
import type { MemberRequest } from '../../../model/input/client-request.ts'
import { REFUSAL_TEXTS, type MemberRefusal } from '../../../model/events/member-refusal.ts'
import { connectedToAdd } from '../../../model/releases/releases.ts'
import { submit } from '../propose.ts'
import {
  countMembers,
  isCaughtUp,
  refusesAdd,
  refusesPromotion,
  refusesRemoval,
  startedAfter,
  type Connections,
} from './reconfig-check.ts'
import { memberAnswer } from './member-answer.ts'
import { queueRead } from '../rpc/read-index.ts'
import { relayToLeader } from '../rpc/relay.ts'
import { failure, type ServerAnswer, type ServerHost, type ServerRequest } from '../server-host.ts'
import { type Rejection, rejectedAddLine, rejectedPromotionLine, rejectedRemovalLine } from '../server-log.ts'
import type { ServerState } from '../server-state.ts'

/** One of the Cluster service's calls, as it reaches a member (etcdserver's AddMember, RemoveMember and so on). */
export function memberRequest(
  server: ServerState,
  asked: ServerRequest,
  what: MemberRequest,
  host: ServerHost,
): void {
  const { request, via } = asked
  if (what.verb === 'member-list') {
    const byQuorum = what.linearizable === true && server.options.etcd.listsByQuorum
    if (byQuorum) return queueRead(server, asked, host)
    return host.answer(request, memberAnswer(server, what.verb))
  }
  if (what.verb === 'member-promote' && server.node.status().role !== 'leader') {
    // Only a leader's raft knows whether a learner is ready, whatever its server still believes.
    return relayToLeader(server, asked, host)
  }
  // The leader refuses it, and the follower asks again for longer than etcdctl waits. DIFF(etcd): a more patient client is told of the time-out.
  if (via !== null && server.api.auth.enabled && server.options.etcd.has('promotes-unnamed')) return
  const refusal = refuses(server, what, host)
  if (refusal !== null) return refuseChange(server, request, what, refusal, 0, host)
  const change = changeOf(server, what, host)
  if (what.verb === 'member-add') host.introduce(change.nodeId, what.name)
  submit(server, { id: change.id, data: change }, { kind: 'client', request, member: what, via }, host)
}

/** Tells why a change is not made, with what the rule looked at, and answers. `index`: of its entry, 0 before it. */
export function refuseChange(
  server: ServerState,
  request: number,
  what: MemberRequest,
  reason: MemberRefusal,
  index: number,
  host: ServerHost,
): void {
  const { lastIndex } = server.node.status()
  const match = what.verb === 'member-promote' ? (progressOf(server, idOf(what.id))?.match ?? 0) : 0
  const counts = countMembers(server.membership, connectionsOf(server, host))
  const removed = what.verb === 'member-remove' ? idOf(what.id) : null
  const joins = what.verb === 'member-promote' || (what.verb === 'member-add' && !what.learner)
  const after = server.membership.voters.filter(({ id }) => id !== removed).length + (joins ? 1 : 0)
  host.event({
    kind: 'member-refused',
    request,
    what,
    reason,
    index,
    ...counts,
    needs: connectedToAdd(server.options.etcd, counts.voters),
    after,
    quorum: quorumOf(after),
    started: startedAfter(server.membership, {
      promoted: what.verb === 'member-promote' ? idOf(what.id) : null,
      removed,
    }),
    match,
    last: lastIndex,
    percent: Math.floor((match * 100) / Math.max(1, lastIndex)),
  })
  if (reason === 'not-enough-started' || reason === 'unhealthy') logRejection(server, what, reason, host)
  host.answer(request, failure(REFUSAL_TEXTS[reason]))
}

function logRejection(server: ServerState, what: MemberRequest, reason: Rejection, host: ServerHost): void {
  const error = REFUSAL_TEXTS[reason]
  if (what.verb === 'member-add') host.log(rejectedAddLine(reason, addedMember(server, what, host), error))
  if (what.verb === 'member-remove') host.log(rejectedRemovalLine(reason, idOf(what.id), error))
  if (what.verb === 'member-promote') host.log(rejectedPromotionLine(idOf(what.id), error))
}

function addedMember(
  { options }: ServerState,
  { peerURLs, learner }: Extract<MemberRequest, { readonly verb: 'member-add' }>,
  host: ServerHost,
): Member {
  const seconds = Math.floor((options.config.epochMs + host.now / 1000) / 1000)
  return { id: addedMemberId(peerURLs, seconds), name: '', peerURLs, clientURLs: [], isLearner: learner }
}

/** What a change is answered with once it is made. */
export function changedAnswer(
  server: ServerState,
  what: MemberRequest,
  id: Id64,
  via: Id64 | null,
): ServerAnswer {
  return memberAnswer(server, what.verb, what.verb === 'member-add' ? id : null, via)
}

function connectionsOf({ options }: ServerState, host: ServerHost): Connections {
  return { self: options.id, now: host.now, since: (id) => host.connectedSince(id) }
}

function progressOf(server: ServerState, id: Id64): { readonly match: number } | undefined {
  return server.node.status().progress.find((peer) => peer.id === id)
}

function refuses(server: ServerState, what: MemberRequest, host: ServerHost): MemberRefusal | null {
  const { membership, options } = server
  const { strictReconfigCheck, rulesOff } = options.config
  const strict = strictReconfigCheck && !rulesOff.includes('strict-reconfig-check')
  const connections = connectionsOf(server, host)
  switch (what.verb) {
    case 'member-add':
      return strict ? refusesAdd(membership, connections, what.learner, options.etcd) : null
    case 'member-remove':
      return strict ? refusesRemoval(membership, idOf(what.id), connections) : null
    case 'member-promote': {
      const id = idOf(what.id)
      const learner = progressOf(server, id)
      const isStranger = learner === undefined && membership.member(id) === undefined
      if (isStranger && !options.etcd.has('promotes-strangers')) return 'not-found'
      if (learner !== undefined && !isCaughtUp(learner.match, server.node.status().lastIndex)) {
        return 'learner-not-ready'
      }
      return strict ? refusesPromotion(membership, id) : null
    }
    case 'member-update':
    case 'member-list':
      return null
  }
}

function changeOf(
  server: ServerState,
  what: Exclude<MemberRequest, { verb: 'member-list' }>,
  host: ServerHost,
): ConfChange {
  const change = (type: ConfChangeType, nodeId: Id64, context: Uint8Array | null): ConfChange => ({
    id: server.nextId(),
    type,
    nodeId,
    context,
  })
  switch (what.verb) {
    case 'member-add': {
      const member = addedMember(server, what, host)
      const type = what.learner ? 'ConfChangeAddLearnerNode' : 'ConfChangeAddNode'
      return change(type, member.id, encodeMember(member))
    }
    case 'member-remove':
      return change('ConfChangeRemoveNode', idOf(what.id), null)
    case 'member-update': {
      const id = idOf(what.id)
      const member: Member = { id, name: '', peerURLs: what.peerURLs, clientURLs: [], isLearner: false }
      return change('ConfChangeUpdateNode', id, encodeMember(member))
    }
    case 'member-promote': {
      const id = idOf(what.id)
      return change('ConfChangeAddNode', id, encodePromotion(id))
    }
  }
}

function idOf(hex: string): Id64 {
  return parseId64(hex) ?? ID_NONE
}
