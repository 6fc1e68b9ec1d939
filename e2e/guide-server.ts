import { loadSite } from '../tools/build/prerendered-site.mjs'
import { serveStaticFiles } from '../src/node/static-files.ts'
import { DIST_DIR } from './servers.ts'

/**
 * Playwright's global setup. `vite build` alone omits the prerendered files, which take a minute, so this server renders
 * them on request, as `npm start` does. All workers share it, so each story is played once. Returns the teardown.
 */
export default async function startGuideServer(): Promise<() => Promise<void>> {
  const { paths, renderFile } = await loadSite(DIST_DIR)
  // An article plays all its stories, which blocks the server for longer than another test should wait for a file.
  if (process.env.CI) for (const path of paths.filter((one) => one.endsWith('.html'))) renderFile(path)
  const { url, close } = await serveStaticFiles({ root: DIST_DIR, render: renderFile })
  process.env.GUIDE_SERVER_URL = url
  return close
}
