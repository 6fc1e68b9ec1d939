import { PERMISSION_TYPES } from '../../model/pb/authpb.ts'
import type { KeySpan } from '../../model/input/client-request.ts'
import { askAuth, changeAuth, nameOf } from './change-auth.ts'
import type { CommandSpec } from './command-spec.ts'
import type { Invocation } from './invocation.ts'
import type { FlagSpec } from './pflag.ts'
import type { Program } from './program.ts'

const spanFlags = (does: 'grant' | 'revoke'): readonly FlagSpec[] => [
  {
    name: 'from-key',
    type: 'truth',
    help: `${does} a permission of keys that are greater than or equal to the given key using byte compare`,
  },
  { name: 'prefix', type: 'truth', help: `${does} a prefix permission` },
]

export const ROLE: CommandSpec = {
  use: 'role <subcommand>',
  short: 'Role related commands',
  group: 'Authentication commands',
  subs: [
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

function* roleAdd(line: Invocation): Program {
  return yield* changeAuth(line, { verb: 'role-add', name: nameOf(line, 'role add') })
}

function* roleDelete(line: Invocation): Program {
  return yield* changeAuth(line, { verb: 'role-delete', name: nameOf(line, 'role delete') })
}

function* roleGet(line: Invocation): Program {
  const name = nameOf(line, 'role get')
  line.print(yield* askAuth(line, { verb: 'role-get', name }), { subject: name })
  return 0
}

function* roleList(line: Invocation): Program {
  if (line.args.length > 0) line.badArgs('role list command requires no arguments')
  line.print(yield* askAuth(line, { verb: 'role-list' }))
  return 0
}

function* roleGrantPermission(line: Invocation): Program {
  const [name = '', word = '', ...keys] = line.args
  if (keys.length === 0) {
    line.badArgs('role grant command requires role name, permission type, and key [endkey] as its argument')
  }
  const permission = PERMISSION_TYPES.find((known) => known === word.toUpperCase())
  if (permission === undefined) return line.badArgs(`invalid permission type: ${word}`)
  return yield* changeAuth(line, { verb: 'role-grant-permission', name, permission, ...rangeOf(line, keys) })
}

function* roleRevokePermission(line: Invocation): Program {
  const [name = '', ...keys] = line.args
  if (keys.length === 0) {
    line.badArgs('role revoke-permission command requires role name and key [endkey] as its argument')
  }
  return yield* changeAuth(line, { verb: 'role-revoke-permission', name, ...rangeOf(line, keys) })
}

/** Without a key it is the first one that can be, and any end is passed over. */
function rangeOf(
  line: Invocation,
  [key = '', end]: readonly string[],
): { readonly key: string; readonly span?: KeySpan } {
  const [prefix, fromKey] = [line.on('prefix'), line.on('from-key')]
  if (prefix && fromKey && (key === '' || end === undefined)) {
    line.badArgs('--from-key and --prefix flags are mutually exclusive')
  }
  if (key === '') return { key: '\0', ...(prefix || fromKey ? { span: { kind: 'from-key' } } : {}) }
  if (end !== undefined) {
    if (prefix) line.badArgs('unexpected endkey argument with --prefix flag')
    if (fromKey) line.badArgs('unexpected endkey argument with --from-key flag')
    return { key, ...(end === '' ? {} : { span: { kind: 'to', end } }) }
  }
  if (prefix) return { key, span: { kind: 'prefix' } }
  return { key, ...(fromKey ? { span: { kind: 'from-key' } } : {}) }
}
