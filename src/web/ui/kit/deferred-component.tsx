import type { ComponentType } from 'react'
import { create } from 'zustand'

const loaders: (() => Promise<void>)[] = []
const useIsLoaded = create(() => false)

/**
 * Returns a component that renders nothing until `loadDeferredComponents` has finished. Unlike a `lazyComponent`, it then
 * mounts synchronously, so it can take the focus before the next key.
 * @public Called by the code that `tools/build/deferred-controls.ts` generates.
 */
export function deferredComponent<P extends object>(
  importComponent: () => Promise<ComponentType<P>>,
): ComponentType<P> {
  let Body: ComponentType<P> | undefined
  loaders.push(async () => void (Body = await importComponent()))
  return function Deferred(props: P) {
    return useIsLoaded() && Body !== undefined ? <Body {...props} /> : null
  }
}

/** Loads and shows them all. It never rejects, because `src/web/boot/loading-notice.ts` reports a failure. */
export async function loadDeferredComponents(): Promise<void> {
  await Promise.allSettled(loaders.map((load) => load()))
  useIsLoaded.setState(true)
}
