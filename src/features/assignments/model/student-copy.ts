import { proseToText, type StoryMarkdownBlock } from '../../../story/page/page.ts'
import { parseStoryPage } from '../../../story/page/parse-page.ts'
import { AFTER_SOLUTION_LABEL, SOLUTION_HEADING } from './teacher-words.ts'

/** One-based line numbers. The end is exclusive. */
type LineRange = readonly [from: number, to: number]

/** An assignment, split into what students get and the rest. */
export interface StudentCopy {
  readonly text: string
  /** The one-based numbers of the lines that it lacks, in ascending order. */
  readonly leftOut: readonly number[]
}

/**
 * Returns an assignment as students get it: without anything from its first `lab solution` block on, or from the text
 * that announces that block. Only near misses stay. A page that does not parse is cut off at its first solution.
 */
export function createStudentCopy(text: string): StudentCopy {
  const lines = text.split('\n')
  const page = parseStoryPage(text)
  const first = lines.findIndex((line) => /lab\s+solution/i.test(line))
  const unparsed: readonly LineRange[] = first < 0 ? [] : [[first + 1, Infinity]]
  const ranges = page.ok ? findSolutions(page.value.blocks, Infinity) : unparsed
  const isLeftOut = (line: number): boolean => ranges.some(([from, to]) => from <= line && line < to)
  return {
    text: lines.filter((_, i) => !isLeftOut(i + 1)).join('\n'),
    leftOut: lines.map((_, i) => i + 1).filter(isLeftOut),
  }
}

/** Formats ascending line numbers as ranges, such as `3, 7–12`. */
export function formatLineRanges(lines: readonly number[]): string {
  const ends = lines.filter((line, i) => lines[i + 1] !== line + 1)
  return lines
    .filter((line, i) => lines[i - 1] !== line - 1)
    .map((from, i) => (from === ends[i] ? String(from) : `${from}–${ends[i]}`))
    .join(', ')
}

function findSolutions(blocks: readonly StoryMarkdownBlock[], end: number): readonly LineRange[] {
  const start = findSolutionStart(blocks)
  let isInNearMiss = false
  return blocks.flatMap((block, i): readonly LineRange[] => {
    const next = blocks[i + 1]?.line ?? end
    if (block.kind === 'lab' && block.modifier !== null && block.modifier !== 'beside')
      isInNearMiss = block.modifier === 'near-miss'
    else if (block.kind !== 'lab' && block.kind !== 'paragraph') isInNearMiss = false
    if (i >= start && !isInNearMiss) return [[block.line, next]]
    if (block.kind === 'quote') return findSolutions(block.blocks, next)
    if (block.kind !== 'list') return []
    return block.items.flatMap((item, k) => findSolutions(item.blocks, block.items[k + 1]?.line ?? next))
  })
}

/** Returns the index of the text that announces the first solution, or else of its block, or else the number of blocks. */
function findSolutionStart(blocks: readonly StoryMarkdownBlock[]): number {
  const first = blocks.findIndex((block) => block.kind === 'lab' && block.modifier === 'solution')
  if (first < 0) return blocks.length
  const setup = blocks
    .slice(0, first)
    .findLastIndex((block) => block.kind === 'lab' && block.modifier !== 'near-miss')
  const task = blocks.findIndex((block, i) => i > setup && block.kind === 'paragraph')
  // A page needs a task, whatever its first words are.
  const firstText = blocks.findIndex((block) => block.kind === 'paragraph')
  const announcement = blocks.slice(0, first).findIndex((block, i) => {
    if (i <= setup || i === firstText || (block.kind !== 'heading' && block.kind !== 'paragraph'))
      return false
    const text = proseToText(block.prose)
    const rest = text.replace(SOLUTION_HEADING, '')
    const isLabeled = rest !== text && (block.kind === 'heading' || AFTER_SOLUTION_LABEL.test(rest))
    return isLabeled || (i === first - 1 && i !== task && /[:：]$/.test(text))
  })
  return announcement < 0 ? first : announcement
}
