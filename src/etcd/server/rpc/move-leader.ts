import type { Id64 } from '../../../base/id64.ts'
import { failure, success, type ServerHost } from '../server-host.ts'
import { transferLine } from '../server-log.ts'
import type { ServerState } from '../server-state.ts'
import { ERRORS } from './errors.ts'
import { headerOf } from './header.ts'

/** Answered when the new leader is known here. */
export function moveLeader(server: ServerState, request: number, to: Id64, host: ServerHost): void {
  if (!server.isLeader) return host.answer(request, failure(ERRORS.notLeader))
  const member = server.membership.member(to)
  if (member === undefined || member.isLearner) return host.answer(request, failure(ERRORS.badTransferee))
  if (to === server.options.id) return host.answer(request, movedAnswer(server))
  server.api.moves = [...server.api.moves, { request, to }]
  transferLeader(server, to, host)
}

/** Somebody leads now: the requests that wait for that are answered. */
export function leaderMoved(server: ServerState, host: ServerHost): void {
  const { lead } = server
  const { moves } = server.api
  if (moves.length === 0) return
  server.api.moves = moves.filter(({ to }) => to !== lead)
  for (const { request, to } of moves) if (to === lead) host.answer(request, movedAnswer(server))
}

function movedAnswer(server: ServerState): ReturnType<typeof success> {
  return success(server, { kind: 'move-leader', header: headerOf(server)(server.kv.rev) })
}

/** The leader hands its office over. */
export function transferLeader(server: ServerState, to: Id64, host: ServerHost): void {
  host.log(transferLine(server.options.id, to))
  server.node.transferLeader(to)
}
