import { promptPassword } from './authenticated-clients.ts'
import { sendAuthRequest, runAuthChangeCommand, requireNameArg } from './auth-command.ts'
import type { EtcdctlCommandSpec } from './command-spec.ts'
import type { EtcdctlInvocation } from './invocation.ts'
import type { FlagSpec } from './pflag.ts'
import {
  readStdinLine,
  type CommandIoRequest,
  type CommandCoroutine,
  type CommandIoResult,
} from './program.ts'

const INTERACTIVE: FlagSpec = {
  name: 'interactive',
  type: 'bool',
  defaultValue: 'true',
  help: 'If true, read password from stdin instead of interactive terminal',
}

export const USER_COMMAND: EtcdctlCommandSpec = {
  use: 'user <subcommand>',
  short: 'User related commands',
  group: 'Authentication commands',
  subcommands: [
    {
      use: 'user add <user name or user:password> [options]',
      short: 'Adds a new user',
      flags: [
        { ...INTERACTIVE, help: 'Read password from stdin instead of interactive terminal' },
        {
          name: 'new-user-password',
          type: 'text',
          defaultValue: '""',
          help: 'Supply password from the command line flag',
        },
        {
          name: 'no-password',
          type: 'bool',
          help: 'Create a user without password (CN based auth only)',
        },
      ],
      run: userAdd,
    },
    { use: 'user delete <user name>', short: 'Deletes a user', run: userDelete },
    {
      use: 'user get <user name> [options]',
      short: 'Gets detailed information of a user',
      flags: [{ name: 'detail', type: 'bool', help: 'Show permissions of roles granted to the user' }],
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

function* userAdd(cmd: EtcdctlInvocation): CommandCoroutine {
  const word = requireNameArg(cmd, 'user add')
  if (cmd.boolFlag('no-password'))
    return yield* runAuthChangeCommand(cmd, { verb: 'user-add', name: word, password: '', noPassword: true })
  const flag = cmd.stringFlag('new-user-password')
  if (flag !== '') return yield* runAuthChangeCommand(cmd, { verb: 'user-add', name: word, password: flag })
  const colon = word.indexOf(':')
  if (colon === 0) cmd.badArgs('empty user name is not allowed')
  const name = colon < 0 ? word : word.slice(0, colon)
  const password = colon < 0 ? yield* readNewPassword(cmd, name) : word.slice(colon + 1)
  return yield* runAuthChangeCommand(cmd, { verb: 'user-add', name, password })
}

function* userPasswd(cmd: EtcdctlInvocation): CommandCoroutine {
  const name = requireNameArg(cmd, 'user passwd')
  const password = yield* readNewPassword(cmd, name)
  return yield* runAuthChangeCommand(cmd, { verb: 'user-passwd', name, password })
}

function* userDelete(cmd: EtcdctlInvocation): CommandCoroutine {
  return yield* runAuthChangeCommand(cmd, { verb: 'user-delete', name: requireNameArg(cmd, 'user delete') })
}

function* userGrantRole(cmd: EtcdctlInvocation): CommandCoroutine {
  const [name = '', role = ''] = cmd.args
  if (cmd.args.length !== 2)
    cmd.badArgs('user grant command requires user name and role name as its argument')
  return yield* runAuthChangeCommand(cmd, { verb: 'user-grant-role', name, role })
}

function* userRevokeRole(cmd: EtcdctlInvocation): CommandCoroutine {
  const [name = '', role = ''] = cmd.args
  if (cmd.args.length !== 2) cmd.badArgs('user revoke-role requires user name and role name as its argument')
  return yield* runAuthChangeCommand(cmd, { verb: 'user-revoke-role', name, role })
}

function* userList(cmd: EtcdctlInvocation): CommandCoroutine {
  if (cmd.args.length > 0) cmd.badArgs('user list command requires no arguments')
  cmd.print(yield* sendAuthRequest(cmd, { verb: 'user-list' }))
  return 0
}

function* userGet(cmd: EtcdctlInvocation): CommandCoroutine {
  const name = requireNameArg(cmd, 'user get')
  const user = yield* sendAuthRequest(cmd, { verb: 'user-get', name })
  if (!cmd.boolFlag('detail')) {
    cmd.print(user, { subject: name })
    return 0
  }
  cmd.shell.out(`User: ${name}\n`)
  for (const role of user.kind === 'user-get' ? user.roles : []) {
    cmd.shell.out('\n')
    cmd.print(yield* sendAuthRequest(cmd, { verb: 'role-get', name: role }), { subject: role })
  }
  return 0
}

/** Prompts twice for a new password. With `--interactive=false`, reads one word from stdin instead. */
function* readNewPassword(
  cmd: EtcdctlInvocation,
  name: string,
): Generator<CommandIoRequest, string, CommandIoResult> {
  if (cmd.flags.has('interactive') && !cmd.boolFlag('interactive')) {
    const [word = ''] = ((yield* readStdinLine()) ?? '').trim().split(/\s+/)
    return word
  }
  const password = yield* promptPassword(cmd.shell, `Password of ${name}: `)
  if (password === '') cmd.badArgs('empty password')
  const confirmation = yield* promptPassword(cmd.shell, `Type password of ${name} again for confirmation: `)
  return password === confirmation ? password : cmd.badArgs('given passwords are different')
}
