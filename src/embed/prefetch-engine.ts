/** The path of the simulation worker's code. Defined by `tools/build/classic-scripts.ts`, except in the dev server. */
declare const ENGINE_PATH: string | undefined

let isRequested = false

/**
 * Starts to download the engine, which a page's first frame requests only after three round trips. Browsers share no cache
 * between sites, so this does nothing for files on a separate host.
 */
export function prefetchEngine(site: string): void {
  if (isRequested || typeof ENGINE_PATH === 'undefined' || !site.startsWith(`${origin}/`)) return
  isRequested = true
  document.head.append(
    Object.assign(document.createElement('link'), { rel: 'prefetch', href: site + ENGINE_PATH }),
  )
}
