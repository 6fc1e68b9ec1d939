import { equalBytes, decodeUtf8 } from '../../base/bytes.ts'
import type { Permission } from '../pb/authpb.ts'
import { type ClientRequest, prefixRangeEnd, rangeEndForKeyOption } from '../../model/input/client-request.ts'

/** Returns etcdctl's confirmation message for a change to users, roles or auth, or '' for any other request. */
export function formatAuthConfirmation(request: ClientRequest): string {
  switch (request.verb) {
    case 'auth-enable':
      return 'Authentication Enabled'
    case 'auth-disable':
      return 'Authentication Disabled'
    case 'user-add':
      return `User ${request.name} created`
    case 'user-delete':
      return `User ${request.name} deleted`
    case 'user-passwd':
      return 'Password updated'
    case 'user-grant-role':
      return `Role ${request.role} is granted to user ${request.name}`
    case 'user-revoke-role':
      return `Role ${request.role} is revoked from user ${request.name}`
    case 'role-add':
      return `Role ${request.name} created`
    case 'role-delete':
      return `Role ${request.name} deleted`
    case 'role-grant-permission':
      return `Role ${request.name} updated`
    case 'role-revoke-permission': {
      const { name, span } = request
      const key = request.key === '\0' ? '' : request.key
      if (span === undefined) return `Permission of key ${key} is revoked from role ${name}`
      return `Permission of range ${formatKeyRange(key, rangeEndForKeyOption(key, span))} is revoked from role ${name}`
    }
    default:
      return ''
  }
}

/** Formats the key range of a role's permission as one output line. */
export function formatPermissionLine({ key, rangeEnd }: Permission): string {
  const text = decodeUtf8(key)
  if (rangeEnd.length === 0) return `\t${text}\n`
  const isPrefix = key.length > 0 && equalBytes(prefixRangeEnd(key), rangeEnd)
  const prefix = isPrefix ? ` (prefix ${text})` : ''
  return `\t${formatKeyRange(text, rangeEnd)}${prefix}\n`
}

function formatKeyRange(key: string, end: Uint8Array): string {
  const isOpen = end.length === 1 && end[0] === 0
  return `[${key}, ${isOpen ? '<open ended>' : `${decodeUtf8(end)})`}`
}
