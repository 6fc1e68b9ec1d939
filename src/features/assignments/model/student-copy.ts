import { findSummaryStart } from '../../../story/page/outline.ts'
import type { StoryMarkdownBlock } from '../../../story/page/page.ts'
import { parseStoryPage } from '../../../story/page/parse-page.ts'

/** One-based line numbers. The end is exclusive. */
type LineRange = readonly [from: number, to: number]

/**
 * Returns an assignment as students get it: without its `lab solution` blocks, and the text that continues or explains
 * them. Hints, near misses and the summary stay. A page that does not parse is cut off at its first solution.
 */
export function removeSolutions(text: string): string {
  const lines = text.split('\n')
  const page = parseStoryPage(text)
  const first = lines.findIndex((line) => line.includes('lab solution'))
  if (!page.ok) return first < 0 ? text : lines.slice(0, first).join('\n')
  const { blocks } = page.value
  const summary = findSummaryStart(blocks)
  const ranges = findSolutions(blocks.slice(0, summary), blocks[summary]?.line ?? Infinity)
  return lines.filter((_, i) => !ranges.some(([from, to]) => from <= i + 1 && i + 1 < to)).join('\n')
}

function findSolutions(blocks: readonly StoryMarkdownBlock[], end: number): readonly LineRange[] {
  let isInSolution = false
  return blocks.flatMap((block, i): readonly LineRange[] => {
    const next = blocks[i + 1]?.line ?? end
    if (block.kind === 'lab' && block.modifier !== null && block.modifier !== 'beside')
      isInSolution = block.modifier === 'solution'
    const isHints = block.kind === 'list' && block.ordered
    if (isInSolution && !isHints) return [[block.line, next]]
    if (block.kind === 'quote') return findSolutions(block.blocks, next)
    if (block.kind !== 'list') return []
    return block.items.flatMap((item, k) => findSolutions(item.blocks, block.items[k + 1]?.line ?? next))
  })
}
