import { askPassword } from './ask-password.ts'
import { askAuth, changeAuth, nameOf } from './change-auth.ts'
import type { CommandSpec } from './command-spec.ts'
import type { Invocation } from './invocation.ts'
import type { FlagSpec } from './pflag.ts'
import { readLine, type Effect, type Program, type Resumed } from './program.ts'

const INTERACTIVE: FlagSpec = {
  name: 'interactive',
  type: 'truth',
  zero: 'true',
  help: 'If true, read password from stdin instead of interactive terminal',
}

export const USER: CommandSpec = {
  use: 'user <subcommand>',
  short: 'User related commands',
  group: 'Authentication commands',
  subs: [
    {
      use: 'user add <user name or user:password> [options]',
      short: 'Adds a new user',
      flags: [
        { ...INTERACTIVE, help: 'Read password from stdin instead of interactive terminal' },
        {
          name: 'new-user-password',
          type: 'text',
          zero: '""',
          help: 'Supply password from the command line flag',
        },
        {
          name: 'no-password',
          type: 'truth',
          help: 'Create a user without password (CN based auth only)',
        },
      ],
      run: userAdd,
    },
    { use: 'user delete <user name>', short: 'Deletes a user', run: userDelete },
    {
      use: 'user get <user name> [options]',
      short: 'Gets detailed information of a user',
      flags: [{ name: 'detail', type: 'truth', help: 'Show permissions of roles granted to the user' }],
      run: userGet,
    },
    {
      use: 'user grant-role <user name> <role name>',
      short: 'Grants a role to a user',
      run: userGrantRole,
    },
    { use: 'user list', short: 'Lists all users', run: userList },
    {
      use: 'user passwd <user name> [options]',
      short: 'Changes password of user',
      flags: [INTERACTIVE],
      run: userPasswd,
    },
    {
      use: 'user revoke-role <user name> <role name>',
      short: 'Revokes a role from a user',
      run: userRevokeRole,
    },
  ],
}

function* userAdd(line: Invocation): Program {
  const word = nameOf(line, 'user add')
  if (line.on('no-password'))
    return yield* changeAuth(line, { verb: 'user-add', name: word, password: '', noPassword: true })
  const flag = line.text('new-user-password')
  if (flag !== '') return yield* changeAuth(line, { verb: 'user-add', name: word, password: flag })
  const colon = word.indexOf(':')
  if (colon === 0) line.badArgs('empty user name is not allowed')
  const name = colon < 0 ? word : word.slice(0, colon)
  const password = colon < 0 ? yield* newPassword(line, name) : word.slice(colon + 1)
  return yield* changeAuth(line, { verb: 'user-add', name, password })
}

function* userPasswd(line: Invocation): Program {
  const name = nameOf(line, 'user passwd')
  const password = yield* newPassword(line, name)
  return yield* changeAuth(line, { verb: 'user-passwd', name, password })
}

function* userDelete(line: Invocation): Program {
  return yield* changeAuth(line, { verb: 'user-delete', name: nameOf(line, 'user delete') })
}

function* userGrantRole(line: Invocation): Program {
  const [name = '', role = ''] = line.args
  if (line.args.length !== 2)
    line.badArgs('user grant command requires user name and role name as its argument')
  return yield* changeAuth(line, { verb: 'user-grant-role', name, role })
}

function* userRevokeRole(line: Invocation): Program {
  const [name = '', role = ''] = line.args
  if (line.args.length !== 2)
    line.badArgs('user revoke-role requires user name and role name as its argument')
  return yield* changeAuth(line, { verb: 'user-revoke-role', name, role })
}

function* userList(line: Invocation): Program {
  if (line.args.length > 0) line.badArgs('user list command requires no arguments')
  line.print(yield* askAuth(line, { verb: 'user-list' }))
  return 0
}

function* userGet(line: Invocation): Program {
  const name = nameOf(line, 'user get')
  const user = yield* askAuth(line, { verb: 'user-get', name })
  if (!line.on('detail')) {
    line.print(user, { subject: name })
    return 0
  }
  line.shell.out(`User: ${name}\n`)
  for (const role of user.kind === 'user-get' ? user.roles : []) {
    line.shell.out('\n')
    line.print(yield* askAuth(line, { verb: 'role-get', name: role }), { subject: role })
  }
  return 0
}

/** Asked twice at a terminal; `--interactive=false` reads one word. */
function* newPassword(line: Invocation, name: string): Generator<Effect, string, Resumed> {
  if (line.flags.has('interactive') && !line.on('interactive')) {
    const [word = ''] = ((yield* readLine()) ?? '').trim().split(/\s+/)
    return word
  }
  const password = yield* askPassword(line.shell, `Password of ${name}: `)
  if (password === '') line.badArgs('empty password')
  const again = yield* askPassword(line.shell, `Type password of ${name} again for confirmation: `)
  return password === again ? password : line.badArgs('given passwords are different')
}
