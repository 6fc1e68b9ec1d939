import { readdirSync } from 'node:fs'
import { join } from 'node:path'

/**
 * Loads the renderers of the static pages, stills and prebuilt stories that belong to a built site. Throws if `dist` has no build.
 * @param {string} dist
 */
export async function loadSite(dist) {
  const font = readdirSync(join(dist, 'assets')).find((file) => /^inter-latin.*woff2$/.test(file))
  if (font === undefined) throw new Error(`${dist} has no Inter font`)
  // It takes seconds to load, and `npm start` serves the page in the meantime.
  const { loadPrerenderedSite } = await import('../../src/node/prerender/site-files.ts')
  return loadPrerenderedSite(`../assets/${font}`)
}
