import { equalBytes, textOf } from '../../base/bytes.ts'
import type { Permission } from '../../model/pb/authpb.ts'
import type { ClientRequest } from '../../model/input/client-request.ts'
import { endOfPrefix, endOfSpan } from '../../model/input/key-span.ts'

/** What etcdctl says when something about users or roles was changed; '' of any other request. */
export function authDone(what: ClientRequest): string {
  switch (what.verb) {
    case 'auth-enable':
      return 'Authentication Enabled'
    case 'auth-disable':
      return 'Authentication Disabled'
    case 'user-add':
      return `User ${what.name} created`
    case 'user-delete':
      return `User ${what.name} deleted`
    case 'user-passwd':
      return 'Password updated'
    case 'user-grant-role':
      return `Role ${what.role} is granted to user ${what.name}`
    case 'user-revoke-role':
      return `Role ${what.role} is revoked from user ${what.name}`
    case 'role-add':
      return `Role ${what.name} created`
    case 'role-delete':
      return `Role ${what.name} deleted`
    case 'role-grant-permission':
      return `Role ${what.name} updated`
    case 'role-revoke-permission': {
      const { name, span } = what
      const key = what.key === '\0' ? '' : what.key
      if (span === undefined) return `Permission of key ${key} is revoked from role ${name}`
      return `Permission of range ${rangeText(key, endOfSpan(key, span))} is revoked from role ${name}`
    }
    default:
      return ''
  }
}

/** The keys of one of a role's permissions, a line. */
export function permissionLine({ key, rangeEnd }: Permission): string {
  const text = textOf(key)
  if (rangeEnd.length === 0) return `\t${text}\n`
  const isPrefix = key.length > 0 && equalBytes(endOfPrefix(key), rangeEnd)
  const prefix = isPrefix ? ` (prefix ${text})` : ''
  return `\t${rangeText(text, rangeEnd)}${prefix}\n`
}

function rangeText(key: string, end: Uint8Array): string {
  const isOpen = end.length === 1 && end[0] === 0
  return `[${key}, ${isOpen ? '<open ended>' : `${textOf(end)})`}`
}
