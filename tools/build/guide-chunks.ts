import { readdirSync, readFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import type { Plugin } from 'vite'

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
      const names = readdirSync(dirname(index))
        .filter((file) => file.endsWith('.md'))
        .map((file) => file.slice(0, -'.md'.length))
        .sort()
      const isStory = (name: string): boolean =>
        !isArticle(name) && isStoryPage(readFileSync(join(dirname(index), `${name}.md`), 'utf8'))
      if (kind === 'stories')
        return { code: `export default ${JSON.stringify(names.filter(isStory))}`, moduleType: 'js' }
      const imports = names.map((name, i) => `import page${i} from './${name}.md?raw'\n`)
      const entries = names.map((name, i) => `'${name}': page${i}`)
      return { code: `${imports.join('')}export default { ${entries.join(', ')} }`, moduleType: 'js' }
    },
  }
}
