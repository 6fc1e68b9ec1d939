import type { Id64 } from '../../../base/id64.ts'
import { errorResponse, okResponse, type ServerHost } from '../server-host.ts'
import { leaderTransferLogLine } from '../server-log.ts'
import type { ServerState } from '../server-state.ts'
import { RPC_ERRORS } from './errors.ts'
import { responseHeaderFactory } from './header.ts'

/** Serves a MoveLeader RPC. The response is sent once this member sees the transferee as leader. */
export function serveMoveLeader(server: ServerState, request: number, to: Id64, host: ServerHost): void {
  if (!server.isLeader) return host.respond(request, errorResponse(RPC_ERRORS.notLeader))
  const member = server.membership.member(to)
  if (member === undefined || member.isLearner)
    return host.respond(request, errorResponse(RPC_ERRORS.badTransferee))
  if (to === server.options.id) return host.respond(request, buildMoveLeaderResponse(server))
  server.api.leaderMoves = [...server.api.leaderMoves, { request, to }]
  startLeaderTransfer(server, to, host)
}

/** Responds to the pending MoveLeader requests whose transferee is now the leader. */
export function completeLeaderMoves(server: ServerState, host: ServerHost): void {
  const { lead } = server
  const { leaderMoves } = server.api
  if (leaderMoves.length === 0) return
  server.api.leaderMoves = leaderMoves.filter(({ to }) => to !== lead)
  for (const { request, to } of leaderMoves)
    if (to === lead) host.respond(request, buildMoveLeaderResponse(server))
}

function buildMoveLeaderResponse(server: ServerState): ReturnType<typeof okResponse> {
  return okResponse(server, { kind: 'move-leader', header: responseHeaderFactory(server)(server.kv.rev) })
}

/** Logs and starts a leadership transfer to member `to`. */
export function startLeaderTransfer(server: ServerState, to: Id64, host: ServerHost): void {
  host.log(leaderTransferLogLine(server.options.id, to))
  server.node.transferLeader(to)
}
