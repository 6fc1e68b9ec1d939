import { findEarlierStoryVersion, migrateStoryScript, type StoryScript } from '../../migrations/story.ts'
import { listLabBlocks, type ParsedStoryPage, type StoryMarkdownBlock } from './page.ts'

/** Returns a page with its `lab` blocks in today's form. Call it after a slider's value is filled in, which can be any word. */
export function upgradeStoryPage(page: ParsedStoryPage): ParsedStoryPage {
  const script = toStoryScript(page)
  const migrated = migrateStoryScript(script)
  const linesByBlock = new Map(script.blocks.map((block, i) => [block, migrated[i]]))
  const upgrade = (block: StoryMarkdownBlock): StoryMarkdownBlock => {
    if (block.kind === 'lab') return { ...block, lines: linesByBlock.get(block) ?? block.lines }
    if (block.kind !== 'list') return block
    return { ...block, items: block.items.map((item) => ({ ...item, blocks: item.blocks.map(upgrade) })) }
  }
  return { ...page, blocks: page.blocks.map(upgrade) }
}

/** Returns the page as an earlier version of the format, if its text fits that too but plays differently. Else null. */
export function asEarlierVersion(page: ParsedStoryPage, isPlain: boolean): ParsedStoryPage | null {
  const version = findEarlierStoryVersion(toStoryScript(page), isPlain)
  return version === null ? null : { ...page, version }
}

export function toStoryScript({ version, blocks }: ParsedStoryPage): StoryScript {
  return { version, blocks: listLabBlocks(blocks), hasBranches: blocks.some(isBranching) }
}

/** Returns whether a block is a question, or a follow-up question with a run of its own. */
function isBranching(block: StoryMarkdownBlock): boolean {
  return (
    block.kind === 'list' &&
    block.items.some(
      ({ isCorrect, blocks }) => isCorrect !== null || blocks.some(({ kind }) => kind === 'lab'),
    )
  )
}
