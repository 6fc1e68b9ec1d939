import { range } from 'd3'
import type { Plugin } from 'vite'

import { DECISION_SOURCE_LINES, type DecisionSourceLineId } from '../../src/model/claims/code-decision.ts'
import { extractCodeExcerpt } from '../../src/model/claims/code-excerpt.ts'
import { readCheckoutFile } from '../../src/node/read-text-file.ts'

const SITES = Object.keys(DECISION_SOURCE_LINES) as readonly DecisionSourceLineId[]

/** Blanks the lines of the engine's raw source files that no why-card needs. Line numbers stay as they are. */
export function sourceExcerptsPlugin(): Plugin {
  return {
    name: 'source-excerpts',
    enforce: 'pre',
    load: {
      filter: { id: /\.ts\?raw$/ },
      handler(id) {
        const sites = SITES.filter((site) => id.endsWith(`/etcd/${DECISION_SOURCE_LINES[site].file}?raw`))
        if (sites.length === 0) return null
        const source = readCheckoutFile(id.replace('?raw', ''))
        const kept = sites.flatMap((site) => {
          const { from, to } = extractCodeExcerpt(source, site)?.functionLines ?? { from: 0, to: 0 }
          return range(from, to)
        })
        const lines = source.split('\n').map((line, i) => (kept.includes(i) ? line : ''))
        return `export default ${JSON.stringify(lines.join('\n'))}`
      },
    },
  }
}
