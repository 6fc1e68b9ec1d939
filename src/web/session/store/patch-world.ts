import type { WorldPatch } from '../../../model/protocol/messages.ts'
import type { World } from '../../../model/protocol/view/world.ts'

/** Applies a frame's patch to the world. Unchanged parts keep their object identity. */
export function patchWorld(world: World, patch: WorldPatch): World {
  return {
    members: patch.members === undefined ? world.members : mergeByName(world.members, patch.members),
    links: patch.links ?? world.links,
    clients: patch.clients === undefined ? world.clients : mergeByName(world.clients, patch.clients),
    cluster: patch.cluster ?? world.cluster,
    violations: patch.violations ?? world.violations,
  }
}

function mergeByName<T extends { readonly name: string }>(
  all: readonly T[],
  changed: readonly T[],
): readonly T[] {
  const out = all.map((one) => changed.find((other) => other.name === one.name) ?? one)
  return [...out, ...changed.filter((other) => !all.some((one) => one.name === other.name))]
}
