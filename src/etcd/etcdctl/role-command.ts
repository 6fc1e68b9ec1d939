import { type KeyRangeOption, PERMISSION_TYPES } from '../../model/input/client-request.ts'
import { sendAuthRequest, runAuthChangeCommand, requireNameArg } from './auth-command.ts'
import type { EtcdctlCommandSpec } from './command-spec.ts'
import type { EtcdctlInvocation } from './invocation.ts'
import type { FlagSpec } from './pflag.ts'
import type { CommandCoroutine } from './program.ts'

const spanFlags = (action: 'grant' | 'revoke'): readonly FlagSpec[] => [
  {
    name: 'from-key',
    type: 'bool',
    help: `${action} a permission of keys that are greater than or equal to the given key using byte compare`,
  },
  { name: 'prefix', type: 'bool', help: `${action} a prefix permission` },
]

export const ROLE_COMMAND: EtcdctlCommandSpec = {
  use: 'role <subcommand>',
  short: 'Role related commands',
  group: 'Authentication commands',
  subcommands: [
    { use: 'role add <role name>', short: 'Adds a new role', run: roleAdd },
    { use: 'role delete <role name>', short: 'Deletes a role', run: roleDelete },
    { use: 'role get <role name>', short: 'Gets detailed information of a role', run: roleGet },
    {
      use: 'role grant-permission [options] <role name> <permission type> <key> [endkey]',
      short: 'Grants a key to a role',
      flags: spanFlags('grant'),
      run: roleGrantPermission,
    },
    { use: 'role list', short: 'Lists all roles', run: roleList },
    {
      use: 'role revoke-permission <role name> <key> [endkey]',
      short: 'Revokes a key from a role',
      flags: spanFlags('revoke'),
      run: roleRevokePermission,
    },
  ],
}

function* roleAdd(cmd: EtcdctlInvocation): CommandCoroutine {
  return yield* runAuthChangeCommand(cmd, { verb: 'role-add', name: requireNameArg(cmd, 'role add') })
}

function* roleDelete(cmd: EtcdctlInvocation): CommandCoroutine {
  return yield* runAuthChangeCommand(cmd, { verb: 'role-delete', name: requireNameArg(cmd, 'role delete') })
}

function* roleGet(cmd: EtcdctlInvocation): CommandCoroutine {
  const name = requireNameArg(cmd, 'role get')
  cmd.print(yield* sendAuthRequest(cmd, { verb: 'role-get', name }), { subject: name })
  return 0
}

function* roleList(cmd: EtcdctlInvocation): CommandCoroutine {
  if (cmd.args.length > 0) cmd.badArgs('role list command requires no arguments')
  cmd.print(yield* sendAuthRequest(cmd, { verb: 'role-list' }))
  return 0
}

function* roleGrantPermission(cmd: EtcdctlInvocation): CommandCoroutine {
  const [name = '', word = '', ...keys] = cmd.args
  if (keys.length === 0) {
    cmd.badArgs('role grant command requires role name, permission type, and key [endkey] as its argument')
  }
  const permission = PERMISSION_TYPES.find((known) => known === word.toUpperCase())
  if (permission === undefined) return cmd.badArgs(`invalid permission type: ${word}`)
  return yield* runAuthChangeCommand(cmd, {
    verb: 'role-grant-permission',
    name,
    permission,
    ...parsePermissionRange(cmd, keys),
  })
}

function* roleRevokePermission(cmd: EtcdctlInvocation): CommandCoroutine {
  const [name = '', ...keys] = cmd.args
  if (keys.length === 0) {
    cmd.badArgs('role revoke-permission command requires role name and key [endkey] as its argument')
  }
  return yield* runAuthChangeCommand(cmd, {
    verb: 'role-revoke-permission',
    name,
    ...parsePermissionRange(cmd, keys),
  })
}

/**
 * Parses the key range of a permission. An empty key means the smallest possible key, and any range end is then
 * ignored.
 */
function parsePermissionRange(
  cmd: EtcdctlInvocation,
  [key = '', end]: readonly string[],
): { readonly key: string; readonly span?: KeyRangeOption } {
  const [prefix, fromKey] = [cmd.boolFlag('prefix'), cmd.boolFlag('from-key')]
  if (prefix && fromKey && (key === '' || end === undefined)) {
    cmd.badArgs('--from-key and --prefix flags are mutually exclusive')
  }
  if (key === '') return { key: '\0', ...(prefix || fromKey ? { span: { kind: 'from-key' } } : {}) }
  if (end !== undefined) {
    if (prefix) cmd.badArgs('unexpected endkey argument with --prefix flag')
    if (fromKey) cmd.badArgs('unexpected endkey argument with --from-key flag')
    return { key, ...(end === '' ? {} : { span: { kind: 'to', end } }) }
  }
  if (prefix) return { key, span: { kind: 'prefix' } }
  return { key, ...(fromKey ? { span: { kind: 'from-key' } } : {}) }
}
