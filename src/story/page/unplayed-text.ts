/**
 * Finds the parts of a story that its author meant to play, and that a reader would not get. These are errors only for the
 * author: a stored story still opens, and plays as it always did.
 */
import { isWithinEditDistance } from '../../base/text.ts'
import { listUnquotedLines } from '../../migrations/story.ts'
import type { StoryOutline } from './outline.ts'
import {
  StoryError,
  proseToText,
  type LabBlock,
  type ParsedStoryPage,
  type StoryErrorInfo,
  type StoryMarkdownBlock,
} from './page.ts'
import { parseStoryLine, type StoryLineAction } from './script-line.ts'
import { toStoryScript } from './upgrade-page.ts'

/** Returns the error for the first block that would be skipped, or line that would be misread. */
export function findMisreadText(page: ParsedStoryPage, { steps }: StoryOutline): StoryErrorInfo | null {
  const branches = new Set(
    steps.flatMap((step) => [...step.answers, ...step.followUps]).map(({ line }) => line),
  )
  const findIn = (blocks: readonly StoryMarkdownBlock[], plays: boolean): readonly StoryErrorInfo[] =>
    blocks.flatMap((block) => {
      if (block.kind === 'quote') return findIn(block.blocks, false)
      if (block.kind === 'list')
        return block.items.flatMap((item) => findIn(item.blocks, branches.has(item.line)))
      const text = block.kind === 'lab' && !plays ? NESTED_BLOCK : describeWrongFence(block)
      return text === null ? [] : [{ line: block.line, text }]
    })
  const [skipped] = findIn(page.blocks, true)
  if (skipped !== undefined) return skipped
  const parsed = listUnquotedLines(toStoryScript(page)).map(({ text, line }) => tryParseLine(text, line))
  return parsed.find((one) => one instanceof StoryError)?.info ?? null
}

const NESTED_BLOCK =
  'this block would not play, because it is in a quote or in a list that is not a question: move it out, and remove its indentation'

/** The languages with which an author says that a block is only for reading. */
const PLAIN_TEXT = ['text', 'txt', 'plaintext']
/** Matches a line that was meant to open a `lab` block, with any marks that resemble backticks. */
const LAB_FENCE = /^[^\S\n]{0,80}[`~'\u00b4\u00b7\u2018\u2019\uff40\uff5e]{2,9} ?lab\b/im

/** Returns why a block that was meant as a `lab` block is not one, or null for any other block. */
function describeWrongFence(block: StoryMarkdownBlock): string | null {
  const useFence = 'this block would not play: begin it with ```lab on a line of its own, after a blank line'
  if (block.kind === 'paragraph') {
    const [first] = block.prose
    // Two backticks, or a fence that is closed on its own line, make inline code.
    const isInline = block.prose.length === 1 && first?.kind === 'code' && /^lab\s/i.test(first.text)
    return isInline || (first?.kind === 'text' && LAB_FENCE.test(proseToText(block.prose))) ? useFence : null
  }
  if (block.kind !== 'code') return null
  const { language = '', text } = block
  if (language === '' && LAB_FENCE.test(text)) return `${useFence}, and do not indent it`
  const name = language.normalize('NFKC').toLowerCase()
  if (/^\W{0,2}lab(?:\b|_|script)/.test(name) || name === 'lba' || isWithinEditDistance(name, 'lab', 1))
    return `a block that begins with \`\`\`${language} would not play: write \`\`\`lab, in lowercase`
  return !PLAIN_TEXT.includes(name) && isLabScript(text)
    ? 'this block has lab script, but would not play: begin it with ```lab, or with ```text if it is only for reading'
    : null
}

/** Returns whether every line of a text is valid in a `lab` block, and some line would not also work in a shell. */
function isLabScript(text: string): boolean {
  const actions = text.split('\n').flatMap((line) => tryParseLine(line, 1) ?? [])
  return (
    actions.every((action) => !(action instanceof StoryError)) &&
    actions.some(
      (action) =>
        !(action instanceof StoryError) &&
        (action.kind !== 'lab' || !['etcdctl', 'etcd'].includes(action.line.action.kind)),
    )
  )
}

function tryParseLine(text: string, line: number): StoryLineAction | StoryError | null {
  try {
    return parseStoryLine({ text, line })?.action ?? null
  } catch (error) {
    if (error instanceof StoryError) return error
    throw error
  }
}

/** The modifiers of the blocks that end the run above them. */
const RUN_STARTS: readonly LabBlock['modifier'][] = ['again', 'new', 'playground', 'solution', 'near-miss']

/** Returns the error for the first run whose last block has no caption, so that no step shows it. */
export function findUncaptionedBlock(
  { blocks }: ParsedStoryPage,
  { captions }: StoryOutline,
): StoryErrorInfo | null {
  const captionLines = new Set(captions.map(({ line }) => line))
  const findIn = (sequence: readonly StoryMarkdownBlock[]): LabBlock | undefined => {
    let uncaptioned: LabBlock | undefined
    let needsCaption = true
    for (const block of sequence) {
      if (block.kind === 'paragraph' && captionLines.has(block.line)) uncaptioned = undefined
      if (block.kind !== 'lab') continue
      if (RUN_STARTS.includes(block.modifier)) {
        if (uncaptioned !== undefined) break
        needsCaption = block.modifier !== 'solution' && block.modifier !== 'near-miss'
      }
      if (needsCaption && block.lines.length > 0) uncaptioned = block
    }
    const answers = sequence.flatMap((block) => (block.kind === 'list' ? block.items : []))
    return uncaptioned ?? answers.flatMap((item) => findIn(item.blocks) ?? [])[0]
  }
  // A story without any caption has its own error.
  const block = captions.length === 0 ? undefined : findIn(blocks)
  return block === undefined
    ? null
    : {
        line: block.line,
        text: 'this block has no caption, so no step would show it: write a paragraph after it',
      }
}
