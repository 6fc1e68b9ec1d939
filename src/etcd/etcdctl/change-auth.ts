import type { ApiResponse } from '../../model/pb/rpcpb.ts'
import type { ClientAuth } from '../../model/input/client-request.ts'
import { authDone } from './auth-text.ts'
import { answered, type Invocation } from './invocation.ts'
import { callOne, type Effect, type Program, type Resumed } from './program.ts'

/** What the commands `user` and `role` have in common: they wait for as long as it takes. */
export function* askAuth(line: Invocation, request: ClientAuth): Generator<Effect, ApiResponse, Resumed> {
  line.checkFormat()
  return answered(yield* callOne(line.patientCallOf(request)))
}

/** Changes something, and says so. */
export function* changeAuth(line: Invocation, request: ClientAuth): Program {
  line.print(yield* askAuth(line, request), { subject: authDone(request) })
  return 0
}

/** The one word of a command that is about one user or role. */
export function nameOf(line: Invocation, command: string): string {
  const [name] = line.args
  if (name !== undefined && line.args.length === 1) return name
  return line.badArgs(`${command} command requires ${command.split(' ')[0] ?? ''} name as its argument`)
}
