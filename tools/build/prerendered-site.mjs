import { readdirSync } from 'node:fs'
import { join } from 'node:path'

import { importBundled } from '../run-bundled.mjs'

/**
 * Loads the renderers of the static pages and posters (`src/node/prerender/site-files.ts`) from the current sources.
 * @param {string} fontUrl The URL of the Inter font, relative to `guide/`.
 * @returns {Promise<import('../../src/node/prerender/site-files.ts').PrerenderedSite>}
 */
export async function loadSite(fontUrl) {
  const { loadPrerenderedSite } = await importBundled(
    new URL('../../src/node/prerender/site-files.ts', import.meta.url),
  )
  return loadPrerenderedSite(fontUrl)
}

/** Returns the path of the Inter font inside a built site. Throws if it has none. */
export function findBuiltFont(dist) {
  const name = readdirSync(join(dist, 'assets')).find((file) => /^inter-latin.*woff2$/.test(file))
  if (name === undefined) throw new Error(`${dist} has no Inter font`)
  return `assets/${name}`
}
