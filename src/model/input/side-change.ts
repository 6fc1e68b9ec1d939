import type { Name } from '../name.ts'
import type { Input } from './input.ts'

/** Returns the input that moves a member to `side`, which is one of `groups`. It heals the network if only one side is left. */
export function createSideChange(
  groups: readonly (readonly Name[])[],
  member: Name,
  side: readonly Name[],
): Extract<Input, { readonly kind: 'partition' | 'heal' }> {
  const moved = groups
    .map((group) => (group === side ? [...group, member] : group.filter((name) => name !== member)))
    .filter(({ length }) => length > 0)
  return moved.length > 1 ? { kind: 'partition', groups: moved } : { kind: 'heal' }
}
