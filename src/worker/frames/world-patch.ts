import type { ClientPatch, WorldPatch } from '../../model/protocol/messages.ts'
import type { ClientView, World } from '../../model/frames/world.ts'
import { reuseIfEqual } from './reuse-if-equal.ts'

/** Returns the patch that turns one world into the next. Unchanged parts of `after` must be those of `before`. */
export function diffWorlds(before: World, after: World): WorldPatch {
  if (before === after) return {}
  const members = after.members.flatMap((member, i) => {
    const old = before.members[i]
    if (member === old) return []
    return old?.name === member.name ? { ...changedFields(old, member), name: member.name } : member
  })
  const clients = after.clients.flatMap((client, i) =>
    client === before.clients[i] ? [] : diffClients(before.clients[i], client),
  )
  return {
    ...(members.length > 0 && { members }),
    ...(after.links !== before.links && { links: after.links }),
    ...(clients.length > 0 && { clients }),
    ...(after.cluster !== before.cluster && { cluster: changedFields(before.cluster, after.cluster) }),
    ...(after.violations !== before.violations && { violations: after.violations }),
  }
}

/** Returns the fields that differ. One that `after` lacks is undefined. */
function changedFields<T extends object>(before: T, after: T): Partial<T> {
  const changed: Partial<T> = {}
  for (const key in after)
    if (reuseIfEqual(before[key], after[key]) !== before[key]) changed[key] = after[key]
  for (const key in before) if (!(key in after)) changed[key] = after[key]
  return changed
}

function diffClients(before: ClientView | undefined, after: ClientView): ClientPatch {
  const known = before?.name === after.name ? before.requests : []
  const requests = after.requests.map((one) => {
    const old = known.find(({ request }) => request === one.request)
    return old === undefined ? one : { ...changedFields(old, one), request: one.request }
  })
  return { ...after, requests }
}
