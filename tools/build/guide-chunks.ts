import { readFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import type { Plugin } from 'vite'

import { listGuidePages } from '../../src/node/list-guide-pages.ts'
import { isStoryPage } from '../../src/story/guide/guide.ts'
import { isArticle } from '../../src/story/story-ref.ts'

/**
 * Generates modules from a folder of `guide/`, so that no source file has to name a language. `index.md?pages` holds all
 * pages in one chunk. `index.md?stories` lists the names of those that are stories.
 */
export function guideChunksPlugin(): Plugin {
  return {
    name: 'guide-chunks',
    enforce: 'pre',
    load(id) {
      const [, index, kind] = /^(.*\/index\.md)\?(pages|stories)$/.exec(id) ?? []
      if (index === undefined) return null
      const folder = dirname(index)
      const pages = [...listGuidePages(folder)]
      if (kind === 'stories') {
        const names = pages
          .filter(([name, path]) => !isArticle(name) && isStoryPage(readFileSync(join(folder, path), 'utf8')))
          .map(([name]) => name)
        return { code: `export default ${JSON.stringify(names)}`, moduleType: 'js' }
      }
      const imports = pages.map(([, path], i) => `import page${i} from './${path}?raw'\n`)
      const entries = pages.map(([name], i) => `'${name}': page${i}`)
      return { code: `${imports.join('')}export default { ${entries.join(', ')} }`, moduleType: 'js' }
    },
  }
}
