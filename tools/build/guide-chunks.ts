import { dirname, join } from 'node:path'
import type { Plugin } from 'vite'

import { compressTextForUrl } from '../../src/model/recording/text-link.ts'
import { listGuidePages } from '../../src/node/list-guide-pages.ts'
import { readCheckoutFile } from '../../src/node/read-text-file.ts'
import { isStoryPage } from '../../src/story/guide/guide.ts'
import { listDemos } from '../../src/story/guide/list-demos.ts'
import { isArticle } from '../../src/story/story-ref.ts'

const GUIDE_MODULE = /^(.*\/index\.md)\?(pages|stories|demos)$/

/**
 * Generates modules from a folder of `guide/`, so that no source file has to name a language. `index.md?pages` holds all
 * pages in one chunk, compressed to keep the folder of `embed` small.
 * `index.md?stories` lists the names of those that are stories, and `index.md?demos` the demos.
 */
export function guideChunksPlugin(): Plugin {
  return {
    name: 'guide-chunks',
    enforce: 'pre',
    // The dev server cannot see that these modules depend on every page, including new ones.
    hotUpdate({ file }) {
      if (!/\/guide\/.*\.md$/.test(file)) return
      this.environment.moduleGraph.invalidateAll()
      this.environment.hot.send({ type: 'full-reload' })
    },
    load: {
      filter: { id: GUIDE_MODULE },
      handler(id) {
        const [, index = '', kind] = GUIDE_MODULE.exec(id) ?? []
        const folder = dirname(index)
        const pages = [...listGuidePages(folder)].map(([name, path]) => ({
          name,
          text: readCheckoutFile(join(folder, path)),
        }))
        const stories = pages.filter(({ name, text }) => !isArticle(name) && isStoryPage(text))
        const value =
          kind === 'pages'
            ? compressTextForUrl(JSON.stringify(pages.map(({ name, text }) => [name, text])))
            : kind === 'demos'
              ? listDemos(stories)
              : stories.map(({ name }) => name)
        return { code: `export default ${JSON.stringify(value)}`, moduleType: 'js' }
      },
    },
  }
}
