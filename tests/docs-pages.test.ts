import { expect, test } from 'vitest'

import { PageSession } from '../src/sim/code-blocks/page-session.ts'
import type { Release } from '../src/model/releases/releases.ts'
import { getDocsPageBlocks, diffAgainstCapture, DOCS_PAGES, PROMPT_RESPONSES } from './docs-pages.ts'

test.each(Object.entries(DOCS_PAGES))(
  'the code blocks of %s print the output captured from real servers',
  (name, page) => {
    const blocks = getDocsPageBlocks(name)
    const session = new PageSession(blocks, page.release as Release)
    const differences = blocks.flatMap(({ number, runnable }, block) => {
      if (!runnable) return []
      session.act({ action: 'run', block })
      for (const text of PROMPT_RESPONSES[`${name} ${number}`] ?? [])
        session.act({ action: 'type', block, text })
      const { lines } = session.act({ action: 'stop', block }).find((one) => one.block === block)!
      const printed = lines.map(({ command, pieces }) => {
        const of = (to: string): string =>
          pieces.map((piece) => (piece.to === to && 'text' in piece ? piece.text : '')).join('')
        return { command, stdout: of('out'), stderr: of('err') }
      })
      const difference = diffAgainstCapture(name, number, printed)
      return difference ? [`block ${number}: ${difference}`] : []
    })
    expect(differences.join('')).toBe('')
  },
)
