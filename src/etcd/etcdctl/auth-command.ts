import { formatAuthConfirmation } from './auth-text.ts'
import type { EtcdctlCommandSpec } from './command-spec.ts'
import { type EtcdctlInvocation, unwrapRpcReply } from './invocation.ts'
import {
  callRpc,
  EXIT_ERROR,
  ExitError,
  type CommandCoroutine,
  type RpcReply,
  type CommandIoRequest,
  type CommandIoResult,
} from './program.ts'
import type { ApiResponse } from '../pb/rpcpb.ts'
import type { ClientAuthRequest } from '../../model/input/client-request.ts'

export const AUTH_COMMAND: EtcdctlCommandSpec = {
  use: 'auth <enable or disable>',
  short: 'Enable or disable authentication',
  group: 'Authentication commands',
  subcommands: [
    { use: 'auth disable', short: 'Disables authentication', run: authDisable },
    { use: 'auth enable', short: 'Enables authentication', run: authEnable },
    { use: 'auth status', short: 'Returns authentication status', since: '3.5', run: authStatus },
  ],
}

function* authStatus(cmd: EtcdctlInvocation): CommandCoroutine {
  if (cmd.args.length > 0) cmd.badArgs('auth status command does not accept any arguments')
  cmd.print(yield* cmd.send({ verb: 'auth-status' }))
  return 0
}

function* authDisable(cmd: EtcdctlInvocation): CommandCoroutine {
  if (cmd.args.length > 0) cmd.badArgs('auth disable command does not accept any arguments')
  const request = { verb: 'auth-disable' } as const
  yield* cmd.send(request)
  cmd.shell.out(`${formatAuthConfirmation(request)}\n`)
  return 0
}

const NO_ROOT_ROLE = 'etcdserver: root user does not have root role'

/** Runs `auth enable`. The root user must exist; the root role is created and granted if it is missing. */
function* authEnable(cmd: EtcdctlInvocation): CommandCoroutine {
  if (cmd.args.length > 0) cmd.badArgs('auth enable command does not accept any arguments')
  cmd.checkClientConfig()
  const request = { verb: 'auth-enable' } as const
  let reply: RpcReply = yield* callRpc(cmd.buildCall(request))
  while (!reply.ok && reply.error === NO_ROOT_ROLE) {
    reply = yield* callRpc(cmd.buildCall({ verb: 'role-add', name: 'root' }))
    if (reply.ok) {
      reply = yield* callRpc(cmd.buildCall({ verb: 'user-grant-role', name: 'root', role: 'root' }))
    }
    if (reply.ok) reply = yield* callRpc(cmd.buildCall(request))
  }
  if (!reply.ok) throw new ExitError(EXIT_ERROR, reply.error)
  cmd.shell.out(`${formatAuthConfirmation(request)}\n`)
  return 0
}

/** Sends a request for a `user` or `role` command. These commands have no timeout. */
export function* sendAuthRequest(
  cmd: EtcdctlInvocation,
  request: ClientAuthRequest,
): Generator<CommandIoRequest, ApiResponse, CommandIoResult> {
  cmd.checkClientConfig()
  return unwrapRpcReply(yield* callRpc(cmd.buildCallWithoutDeadline(request)))
}

/** Sends a request that changes a user or role, and prints the confirmation. */
export function* runAuthChangeCommand(cmd: EtcdctlInvocation, request: ClientAuthRequest): CommandCoroutine {
  cmd.print(yield* sendAuthRequest(cmd, request), { subject: formatAuthConfirmation(request) })
  return 0
}

/** Returns the command's single argument, a user or role name. Fails with a usage error otherwise. */
export function requireNameArg(cmd: EtcdctlInvocation, command: string): string {
  const [name] = cmd.args
  if (name !== undefined && cmd.args.length === 1) return name
  return cmd.badArgs(`${command} command requires ${command.split(' ')[0] ?? ''} name as its argument`)
}
