import { type LabBlock, listLabBlocks, type ParsedStoryPage } from './page.ts'
import { parseStoryLine, type StoryLineAction } from './script-line.ts'

/** The lines with which an author takes charge of the picture and its timing. */
const DIRECTIVES: ReadonlySet<StoryLineAction['kind'] | undefined> = new Set([
  'layers',
  'spotlight',
  'messages',
  'play',
  'fast-forward',
  'explain',
  'goal',
] as const)

/**
 * Returns whether a page is a **plain story**: one run from top to bottom, which only says what happens, and is
 * directed automatically. Its answers may branch from that run, or start a new one.
 */
export function isPlainStory({ blocks, recording }: ParsedStoryPage): boolean {
  const restarts = blocks
    .filter((block) => block.kind === 'lab')
    .some(({ modifier }, i) => modifier !== null && (i > 0 || !['playground', 'script'].includes(modifier)))
  const isPlainAnswer = ({ modifier }: LabBlock): boolean => modifier === null || modifier === 'new'
  return (
    recording === null &&
    !restarts &&
    listLabBlocks(blocks.filter(({ kind }) => kind === 'list')).every(isPlainAnswer) &&
    !listLabBlocks(blocks).some(({ lines }) =>
      lines.some((line) => DIRECTIVES.has(parseStoryLine(line)?.action.kind)),
    )
  )
}

/** Returns whether a page begins with a `lab script` block, so that its lines mean exactly what they do in `run`. */
export function isScriptStory({ blocks }: ParsedStoryPage): boolean {
  return blocks.find((block) => block.kind === 'lab')?.modifier === 'script'
}

/** Returns the line at which a plain story's setup block has ended: a first block that another follows directly. */
export function findSetupEnd({ blocks }: ParsedStoryPage): number | null {
  const [first, second] = blocks
  // A `lab if` block only continues the step for some values of a slider.
  return first?.kind === 'lab' && second?.kind === 'lab' && second.onlyFor === undefined ? second.line : null
}
