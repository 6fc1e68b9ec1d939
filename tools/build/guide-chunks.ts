import { readdirSync, readFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import type { Plugin } from 'vite'

import { isStoryPage } from '../../src/story/guide/guide.ts'

/**
 * Generates two modules per folder of `guide/`, so that no source file has to name a language. `index.md?pages` holds
 * all pages in one chunk. `index.md?loaders` loads each page as its own chunk, which the `alone` query keeps separate.
 * It has only stories, since playlists, articles and the FAQ need the whole guide.
 */
export function guideChunksPlugin(): Plugin {
  return {
    name: 'guide-chunks',
    enforce: 'pre',
    load(id) {
      const [, index, kind] = /^(.*\/index\.md)\?(pages|loaders)$/.exec(id) ?? []
      if (index === undefined) return null
      const isStory = (file: string): boolean =>
        file !== 'faq.md' && isStoryPage(readFileSync(join(dirname(index), file), 'utf8'))
      const files = readdirSync(dirname(index))
        .filter((file) => file.endsWith('.md') && (kind === 'pages' || isStory(file)))
        .sort()
      const imports = kind === 'pages' ? files.map((file, i) => `import page${i} from './${file}?raw'\n`) : []
      const entries = files.map((file, i) => {
        const value = kind === 'pages' ? `page${i}` : `() => import('./${file}?raw&alone')`
        return `'${file.slice(0, -'.md'.length)}': ${value}`
      })
      return { code: `${imports.join('')}export default { ${entries.join(', ')} }`, moduleType: 'js' }
    },
  }
}
