import type { ClientPatch, WorldPatch } from '../../../model/protocol/messages.ts'
import type { ClientView, World } from '../../../model/frames/world.ts'

/** Applies a frame's patch to the world. Unchanged parts keep their object identity. */
export function patchWorld(world: World, patch: WorldPatch): World {
  return {
    members:
      patch.members === undefined ? world.members : mergeByName(world.members, patch.members, patchFields),
    links: patch.links ?? world.links,
    clients:
      patch.clients === undefined ? world.clients : mergeByName(world.clients, patch.clients, patchClient),
    cluster: patch.cluster === undefined ? world.cluster : patchFields(world.cluster, patch.cluster),
    violations: patch.violations ?? world.violations,
  }
}

function mergeByName<T extends { readonly name: string }, Patch extends { readonly name: string }>(
  all: readonly T[],
  patches: readonly Patch[],
  apply: (before: T | undefined, patch: Patch) => T,
): readonly T[] {
  const out = [...all]
  for (const patch of patches) {
    const index = out.findIndex(({ name }) => name === patch.name)
    out[index < 0 ? out.length : index] = apply(out[index], patch)
  }
  return out
}

/** The patch for something new has all its fields. */
function patchFields<T>(before: T | undefined, patch: Partial<T>): T {
  return { ...before, ...patch } as T
}

function patchClient(before: ClientView | undefined, patch: ClientPatch): ClientView {
  const requests = patch.requests.map((one) => {
    const old = before?.requests.find(({ request }) => request === one.request)
    return old !== undefined && Object.keys(one).length === 1 ? old : patchFields(old, one)
  })
  return { ...patch, requests }
}
