import { ID_NONE } from '../../../src/base/id64.ts'
import { missingFor } from '../../../src/model/claims/card.ts'
import type { ClientRequest } from '../../../src/model/input/client-request.ts'
import type { Name } from '../../../src/model/input/input.ts'
import type { SimRequest } from '../../../src/sim/cluster/client.ts'
import { replyText } from '../../../src/sim/cluster/reply-text.ts'
import type { Simulation } from '../../../src/sim/cluster/simulation.ts'
import type { Holds } from './check.ts'
import { messageBehind, nameOf, raftOf, settledTerm, termAt } from './raft-of.ts'

/** What clients ask and hear, and how it reaches the leader. */
export const ofClients = {
  proposed: ({ member, request, outcome, lead, index }, { sim, hadRequest }) => {
    const raft = raftOf(sim, member)
    if (request > 0 && hadRequest(request) !== member) return false
    switch (outcome) {
      case 'appended':
        return raft?.role === 'leader' && termAt(sim, member, index) > 0
      case 'forwarded':
        return raft?.role !== 'leader' && lead !== null && nameOf(sim, raft?.lead ?? ID_NONE) === lead
      case 'waiting':
        return lead === null && (raft?.lead ?? ID_NONE) === ID_NONE
    }
  },
  'proposal-dropped': ({ member, client, request, why, to }, seen) => {
    const raft = raftOf(seen.sim, member)
    const successor = nameOf(seen.sim, raft?.leadTransferee ?? ID_NONE)
    return (
      raft !== null &&
      seen.asked(request)?.client === client &&
      to === (why === 'handover' ? successor : null) &&
      (why === 'handover') === (raft.role === 'leader' && successor !== null) &&
      (why === 'no-leader') === (raft.role !== 'leader')
    )
  },
  'read-index': ({ stage, member, request, index, cause, unasked, byHalf }, seen) => {
    const isUnasked = seen.sim.config.rulesOff.includes('read-index-confirmation')
    const isByHalf = seen.sim.config.rulesOff.includes('majority-quorum')
    const answer = messageBehind({ cause }, seen.sim)
    const raft = raftOf(seen.sim, member)
    // Who is alone asks nobody, and after a crash may know of less than was committed (stepLeader, MsgReadIndex).
    const least = raft?.voters.length === 1 ? 1 : seen.knownWhenRead(request)
    return (
      raft !== null &&
      (request === 0 || seen.hadRequest(request) === member) &&
      (answer?.type !== 'MsgReadIndexResp' || answer.index === index) &&
      (stage === 'asked'
        ? index === 0
        : isUnasked === (unasked === true) &&
          isByHalf === (byHalf === true) &&
          // The caption only reports the leader's commit index. With a safety rule disabled, that index can really be stale
          // or belong to a commit that was lost later, and the card warns of it.
          (missingFor('read-index', seen.sim.config).length > 0 || index >= least) &&
          (settledTerm(seen, index) > 0 || (index > 0 && index <= seen.everCommitted)))
    )
  },
  'client-sent': ({ client, request, to, what }, { sim }) => {
    const asked = findAsked(sim, client, request)
    return asked?.to === to && isSame(asked.what, what)
  },
  'client-done': ({ client, request, status, what, text, revision, value }, seen) => {
    const sent = seen.asked(request)
    const asked = findAsked(seen.sim, client, request)
    if (sent?.client !== client || !isSame(sent.what, what)) return false
    // Of a busy client only the last answers are remembered.
    if (asked === undefined) return true
    const { state } = asked
    return state === status && asked.text === text && asked.revision === revision && asked.value === value
  },
  'client-heard': ({ client, request, what, text }, seen) => {
    const sent = seen.asked(request)
    const last = findAsked(seen.sim, client, request)?.heard.last.at(-1)
    const isAnswer = last === undefined || replyText(what, last) === text
    return sent?.client === client && isSame(sent.what, what) && isAnswer
  },
  'client-again': ({ client, request, what, from, to, unled }, seen) => {
    const sent = seen.asked(request)
    const asked = findAsked(seen.sim, client, request)
    const isThere = asked?.accepted === (to !== null) && (to === null || asked.to === to)
    const knowsNobody = seen.sim.member(from).server?.nodeLead === ID_NONE
    // The server's time for it has just run out; a connection breaks at any other moment.
    const isAnew = seen.deadlineOf(request) === seen.sim.pos.at
    return (
      sent?.client === client &&
      isSame(sent.what, what) &&
      isThere &&
      seen.hadRequest(request) === from &&
      unled === (isAnew && knowsNobody)
    )
  },
} satisfies Partial<Holds>

function isSame(one: ClientRequest, other: ClientRequest): boolean {
  return one === other || JSON.stringify(one) === JSON.stringify(other)
}

/** A request as its client sees it; undefined once it is forgotten. */
function findAsked(sim: Simulation, client: Name, request: number): SimRequest | undefined {
  return sim.clients.find(({ name }) => name === client)?.requests.find((one) => one.request === request)
}
