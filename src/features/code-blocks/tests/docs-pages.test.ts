import { expect, test } from 'vitest'

import { DocsPageSession } from '../worker/page-session.ts'
import type { EtcdRelease } from '../../../model/releases/releases.ts'
import {
  getDocsPageBlocks,
  diffAgainstCapturedOutput,
  DOCS_PAGE_FIXTURES,
  DOCS_PROMPT_ANSWERS,
} from './docs-pages.ts'

test.each(Object.entries(DOCS_PAGE_FIXTURES))(
  'the code blocks of %s print the output captured from real servers',
  (name, page) => {
    const blocks = getDocsPageBlocks(name)
    const session = new DocsPageSession(blocks, page.release as EtcdRelease)
    const differences = blocks.flatMap(({ number, runnable }, block) => {
      if (!runnable) return []
      session.act({ action: 'run', block })
      for (const text of DOCS_PROMPT_ANSWERS[`${name} ${number}`] ?? [])
        session.act({ action: 'type', block, text })
      const { lines } = session.act({ action: 'stop', block }).find((one) => one.block === block)!
      const printed = lines.map(({ command, pieces }) => {
        const of = (to: string): string =>
          pieces.map((piece) => (piece.to === to && 'text' in piece ? piece.text : '')).join('')
        return { command, stdout: of('out'), stderr: of('err') }
      })
      const difference = diffAgainstCapturedOutput(name, number, printed)
      return difference ? [`block ${number}: ${difference}`] : []
    })
    expect(differences.join('')).toBe('')
  },
)
