import type { ApiResponse } from '../../model/pb/rpcpb.ts'
import type { ClientAuthRequest } from '../../model/input/client-request.ts'
import { formatAuthConfirmation } from './auth-text.ts'
import { unwrapReply, type Invocation } from './invocation.ts'
import { callOne, type CommandEffect, type RunningCommand, type EffectResult } from './program.ts'

/** Sends a request for a `user` or `role` command. These commands have no timeout. */
export function* sendAuthRequest(
  cmd: Invocation,
  request: ClientAuthRequest,
): Generator<CommandEffect, ApiResponse, EffectResult> {
  cmd.checkClientConfig()
  return unwrapReply(yield* callOne(cmd.buildCallWithoutDeadline(request)))
}

/** Sends a request that changes a user or role, and prints the confirmation. */
export function* runAuthChange(cmd: Invocation, request: ClientAuthRequest): RunningCommand {
  cmd.print(yield* sendAuthRequest(cmd, request), { subject: formatAuthConfirmation(request) })
  return 0
}

/** Returns the command's single argument, a user or role name. Fails with a usage error otherwise. */
export function requireNameArg(cmd: Invocation, command: string): string {
  const [name] = cmd.args
  if (name !== undefined && cmd.args.length === 1) return name
  return cmd.badArgs(`${command} command requires ${command.split(' ')[0] ?? ''} name as its argument`)
}
