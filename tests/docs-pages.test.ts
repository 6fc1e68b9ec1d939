import { expect, test } from 'vitest'

import { PageSession } from '../src/sim/code-blocks/page-session.ts'
import type { Release } from '../src/model/releases/releases.ts'
import { blocksOfPage, differenceOf, DOCS_PAGES, TYPED } from './docs-pages.ts'

test.each(Object.entries(DOCS_PAGES))('the blocks of %s are answered as real servers did', (name, page) => {
  const blocks = blocksOfPage(name)
  const session = new PageSession(blocks, page.release as Release)
  const differences = blocks.flatMap(({ number, runs }, block) => {
    if (!runs) return []
    session.act({ does: 'run', block })
    for (const text of TYPED[`${name} ${number}`] ?? []) session.act({ does: 'type', block, text })
    const { lines } = session.act({ does: 'stop', block }).find((one) => one.block === block)!
    const printed = lines.map(({ command, pieces }) => {
      const of = (to: string): string =>
        pieces.map((piece) => (piece.to === to && 'text' in piece ? piece.text : '')).join('')
      return { command, stdout: of('out'), stderr: of('err') }
    })
    const difference = differenceOf(name, number, printed)
    return difference ? [`block ${number}: ${difference}`] : []
  })
  expect(differences.join('')).toBe('')
})
