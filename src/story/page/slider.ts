/** The `slider` directive, which turns one page into an ordinary story for each of several values. */
import {
  listLabBlocks,
  StoryError,
  type LabBlockLine,
  type StoryMarkdownBlock,
  type StoryProse,
} from './page.ts'

/** A line such as `slider members 1 [3] 5: Members: $members`. */
export interface SliderDirective {
  readonly line: number
  readonly name: string
  readonly values: readonly string[]
  /** The index of the value in brackets, or else 0. */
  readonly index: number
  /** The label, in which `$name` stands for the value. */
  readonly label: string
}

const MAX_VALUES = 12
const MAX_LABEL_LENGTH = 60
/** Matches a value, in brackets if it is the default. It is short, because each use of the name repeats it. */
const VALUE = /^([^[\]]{1,20}|\[[^[\]]{1,20}\])$/
/** Matches the variables of lab script: a member's ID, and the last lease. */
const RESERVED_NAME = /^(n\d+|lease)$/

/** Returns a page's slider, or null if it has none. Throws `StoryError` if it or a `lab if` block is invalid. */
export function findSlider(blocks: readonly StoryMarkdownBlock[]): SliderDirective | null {
  const labs = listLabBlocks(blocks)
  const [first, second] = labs.flatMap(({ lines }) => lines.filter(isSliderLine))
  if (second !== undefined) throw new StoryError(second.line, 'a story can have only one slider')
  const slider = first === undefined ? null : parseSlider(first)
  for (const { line, onlyFor } of labs) {
    const unknown = onlyFor?.find((value) => slider?.values.includes(value) !== true)
    if (unknown === undefined) continue
    throw new StoryError(
      line,
      slider === null
        ? '"lab if" needs a slider, and this page has none'
        : `"${unknown}" is not a value of the slider: choose from ${slider.values.join(', ')}`,
    )
  }
  return slider
}

function parseSlider({ text, line }: LabBlockLine): SliderDirective {
  const colon = text.indexOf(': ')
  const [, name = '', ...words] = text.slice(0, Math.max(0, colon)).trim().split(/\s+/)
  const label = text.slice(colon + 1).trim()
  const defaults = words.filter((word) => word.startsWith('['))
  if (!/^[a-z]\w*$/i.test(name) || !words.every((word) => VALUE.test(word)) || defaults.length > 1)
    throw new StoryError(line, 'usage: slider members 1 [3] 5: Members: $members')
  if (RESERVED_NAME.test(name))
    throw new StoryError(line, `lab script already uses $${name}: give the slider another name`)
  const values = words.map((word) => word.replaceAll(/[[\]]/g, ''))
  if (values.length < 2 || values.length > MAX_VALUES || new Set(values).size < values.length)
    throw new StoryError(line, `a slider needs 2 to ${MAX_VALUES} different values`)
  if (label.length > MAX_LABEL_LENGTH)
    throw new StoryError(line, `a slider's label has at most ${MAX_LABEL_LENGTH} characters`)
  return { line, name, values, index: Math.max(0, words.indexOf(defaults[0] ?? '')), label }
}

/** Replaces each `$name` in a text with a value. */
export function fillInSliderValue(text: string, name: string, value: string): string {
  return text.replaceAll(/\$(\w+)/g, (whole, word) => (word === name ? value : whole))
}

/**
 * Returns the blocks that apply to one value, with the value filled in and their line numbers unchanged. A `lab if`
 * block governs what follows it, up to the next `lab` block or heading.
 */
export function selectSliderBlocks(
  blocks: readonly StoryMarkdownBlock[],
  name: string,
  value: string,
): readonly StoryMarkdownBlock[] {
  const fillIn = <T extends { readonly text: string }>(part: T): T => ({
    ...part,
    text: fillInSliderValue(part.text, name, value),
  })
  const fillInLine = ({ continuation, ...line }: LabBlockLine): LabBlockLine => ({
    ...fillIn(line),
    ...(continuation !== undefined && { continuation: fillInSliderValue(continuation, name, value) }),
  })
  const fillInProse = <T extends { readonly prose: StoryProse }>(part: T): T => ({
    ...part,
    prose: part.prose.map(fillIn),
  })
  let applies = true
  const selected = blocks.flatMap((block): StoryMarkdownBlock | readonly [] => {
    if (block.kind === 'lab') applies = block.onlyFor?.includes(value) ?? true
    if (block.kind === 'heading') applies = true
    if (!applies) return []
    if (block.kind === 'lab')
      return { ...block, lines: block.lines.filter((one) => !isSliderLine(one)).map(fillInLine) }
    if (block.kind !== 'list') return 'prose' in block ? fillInProse(block) : block
    const items = block.items.map((item) => ({
      ...fillInProse(item),
      blocks: selectSliderBlocks(item.blocks, name, value),
    }))
    return { ...block, items }
  })
  return joinConditionalBlocks(selected)
}

/** Appends each `lab if` block to a `lab` block directly above it, so that it can add settings to the start of a run. */
function joinConditionalBlocks(blocks: readonly StoryMarkdownBlock[]): readonly StoryMarkdownBlock[] {
  const joined: StoryMarkdownBlock[] = []
  for (const block of blocks) {
    const above = joined.at(-1)
    if (
      block.kind === 'lab' &&
      block.onlyFor !== undefined &&
      above?.kind === 'lab' &&
      above.modifier === null
    )
      joined.splice(-1, 1, { ...above, lines: [...above.lines, ...block.lines] })
    else joined.push(block)
  }
  return joined
}

function isSliderLine({ text }: LabBlockLine): boolean {
  return /^slider(\s|$)/.test(text)
}
