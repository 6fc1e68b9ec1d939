import type { ComponentType } from 'react'
import { create } from 'zustand'

const loaders: (() => Promise<void>)[] = []
/** Counts the calls of `loadDeferredComponents` that have finished. */
const useRounds = create(() => 0)

/**
 * Returns a control that the first motion does not need. It renders nothing until `loadDeferredComponents` has loaded all
 * of them. Unlike a `lazyComponent`, it then mounts synchronously, so it can take the focus before the next key.
 * To be preloaded with the others, declare it in a module that `DEFERS_CONTROLS` in `tools/build/chunks.ts` matches.
 */
export function deferredComponent<P extends object>(
  importComponent: () => Promise<ComponentType<P>>,
): ComponentType<P> {
  let Body: ComponentType<P> | undefined
  loaders.push(async () => void (Body = await importComponent()))
  // A lazy module or a hot update declares its controls after the others have loaded.
  if (useRounds.getState() > 0) void loadDeferredComponents()
  return function Deferred(props: P) {
    return useRounds() > 0 && Body !== undefined ? <Body {...props} /> : null
  }
}

/** Loads and shows them all. It never rejects, because `src/web/boot/loading-notice.ts` reports a failure. */
export async function loadDeferredComponents(): Promise<void> {
  // A deferred module may declare further ones.
  while (loaders.length > 0) await Promise.allSettled(loaders.splice(0).map((load) => load()))
  useRounds.setState((rounds) => rounds + 1)
}
