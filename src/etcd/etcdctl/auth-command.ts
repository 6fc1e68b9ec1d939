import { authDone } from './auth-text.ts'
import type { CommandSpec } from './command-spec.ts'
import type { Invocation } from './invocation.ts'
import { callOne, EXIT_ERROR, ExitError, type Program, type Reply } from './program.ts'

export const AUTH: CommandSpec = {
  use: 'auth <enable or disable>',
  short: 'Enable or disable authentication',
  group: 'Authentication commands',
  subs: [
    { use: 'auth disable', short: 'Disables authentication', run: authDisable },
    { use: 'auth enable', short: 'Enables authentication', run: authEnable },
    { use: 'auth status', short: 'Returns authentication status', since: '3.5', run: authStatus },
  ],
}

function* authStatus(line: Invocation): Program {
  if (line.args.length > 0) line.badArgs('auth status command does not accept any arguments')
  line.print(yield* line.ask({ verb: 'auth-status' }))
  return 0
}

function* authDisable(line: Invocation): Program {
  if (line.args.length > 0) line.badArgs('auth disable command does not accept any arguments')
  const request = { verb: 'auth-disable' } as const
  yield* line.ask(request)
  line.shell.out(`${authDone(request)}\n`)
  return 0
}

const NO_ROOT_ROLE = 'etcdserver: root user does not have root role'

/** The user root must be there; the role root he gets on the way. */
function* authEnable(line: Invocation): Program {
  if (line.args.length > 0) line.badArgs('auth enable command does not accept any arguments')
  line.checkFormat()
  const request = { verb: 'auth-enable' } as const
  let reply: Reply = yield* callOne(line.callOf(request))
  while (!reply.ok && reply.error === NO_ROOT_ROLE) {
    reply = yield* callOne(line.callOf({ verb: 'role-add', name: 'root' }))
    if (reply.ok) {
      reply = yield* callOne(line.callOf({ verb: 'user-grant-role', name: 'root', role: 'root' }))
    }
    if (reply.ok) reply = yield* callOne(line.callOf(request))
  }
  if (!reply.ok) throw new ExitError(EXIT_ERROR, reply.error)
  line.shell.out(`${authDone(request)}\n`)
  return 0
}
