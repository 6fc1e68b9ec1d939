import type { Plugin } from 'vite'

import { buildElementStyleSheet } from '../../src/embed/style-sheet.ts'
import type * as SiteFiles from '../../src/node/prerender/site-files.ts'
import { sendContent, type FileContent } from '../../src/node/static-files.ts'
import { bundleElementScript } from './classic-scripts.ts'
import { FRAME_COPY } from '../../src/embed/frame-url.ts'

/** Makes the dev server render the element's files and the prerendered ones on request, from the current sources. */
export function devSitePlugin(fontUrl: string): Plugin {
  return {
    name: 'dev-site',
    configureServer(server) {
      // Unlike `import()`, this loads a module again after it has changed.
      const loadSite = async () =>
        (
          (await server.ssrLoadModule('/src/node/prerender/site-files.ts')) as typeof SiteFiles
        ).loadPrerenderedSite(fontUrl)
      let site: ReturnType<typeof loadSite> | null = null
      server.watcher.on('all', () => (site = null))
      const render = async (path: string): Promise<FileContent | null> => {
        if (path === 'etcd-scope.js') return bundleElementScript()
        if (path === 'etcd-scope.css') return buildElementStyleSheet()
        // The Markdown files in `guide/` are modules of the app.
        if (!/^(guide|stills|stories)\//.test(path) || path.endsWith('.md')) return null
        return (await (site ??= loadSite())).renderFile(path)
      }
      server.middlewares.use((request, response, next) => {
        const path = new URL(request.url ?? '/', 'http://localhost').pathname.slice(1)
        if (path === FRAME_COPY) request.url = '/embed.html'
        render(path).then((content) => {
          if (content === null) next()
          else sendContent(response, path, content)
        }, next)
      })
    },
  }
}
