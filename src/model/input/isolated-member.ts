import type { Name } from '../name.ts'

/**
 * Returns the member that a two-way partition isolates, or null for any other partition. The UI then says "isolate",
 * however the partition was made. If both groups have one member, the second is the isolated one.
 */
export function findIsolatedMember(groups: readonly (readonly Name[])[]): Name | null {
  if (groups.length !== 2) return null
  return groups.findLast((group) => group.length === 1)?.[0] ?? null
}
