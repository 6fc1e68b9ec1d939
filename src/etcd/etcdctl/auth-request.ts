import type { ApiResponse } from '../pb/rpcpb.ts'
import type { ClientAuthRequest } from '../../model/input/client-request.ts'
import { formatAuthConfirmation } from './auth-text.ts'
import { unwrapRpcReply, type EtcdctlInvocation } from './invocation.ts'
import { callRpc, type CommandIoRequest, type CommandCoroutine, type CommandIoResult } from './program.ts'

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
