import type { Lang } from '../../base/lang.ts'
import type { Pos } from '../../model/position.ts'
import type { Recording } from '../../model/recording/recording.ts'

/**
 * An inline span of text on a story page. A `placeholder` span is a placeholder such as `{leader}`, filled in from the run.
 */
export interface ProseSpan {
  readonly kind: 'text' | 'code' | 'placeholder'
  readonly text: string
  readonly strong: boolean
  /** The link target, or null if the span is not a link. */
  readonly href: string | null
}

export type StoryProse = readonly ProseSpan[]

/** One command of a `lab` block, with the 1-based number of its first line in the page. */
export interface LabBlockLine {
  /** The first line, trimmed. */
  readonly text: string
  /** The rest of a command that spans lines. Migrations do not see it, because it has only had today's meaning. */
  readonly continuation?: string
  readonly line: number
}

/**
 * The modifiers that may follow `lab` in a code fence. They set where a block's run starts, or what the block is for.
 */
export const LAB_BLOCK_MODIFIERS = [
  'again',
  'new',
  'playground',
  'script',
  'beside',
  'solution',
  'near-miss',
] as const
type LabBlockModifier = (typeof LAB_BLOCK_MODIFIERS)[number]

export interface LabBlock {
  readonly kind: 'lab'
  readonly line: number
  readonly modifier: LabBlockModifier | null
  /** For a block fenced as `lab if 3 5`, the values of the story's slider to which it applies. */
  readonly onlyFor?: readonly string[]
  readonly lines: readonly LabBlockLine[]
}

export interface StoryListItem {
  readonly line: number
  /** For a quiz answer, whether it is correct. Null for an item without a checkbox. */
  readonly isCorrect: boolean | null
  readonly prose: StoryProse
  readonly blocks: readonly StoryMarkdownBlock[]
}

export interface StoryListBlock {
  readonly kind: 'list'
  readonly line: number
  readonly ordered: boolean
  readonly items: readonly StoryListItem[]
}

export type StoryMarkdownBlock =
  | LabBlock
  | StoryListBlock
  | { readonly kind: 'paragraph'; readonly line: number; readonly prose: StoryProse }
  | { readonly kind: 'heading'; readonly line: number; readonly depth: number; readonly prose: StoryProse }
  /** A code block in any language other than `lab`. `language` is the first word after its fence, if it has one. */
  | { readonly kind: 'code'; readonly line: number; readonly text: string; readonly language?: string }
  | { readonly kind: 'quote'; readonly line: number; readonly blocks: readonly StoryMarkdownBlock[] }
  /** A table whose first row is the header. */
  | { readonly kind: 'table'; readonly line: number; readonly rows: readonly (readonly StoryProse[])[] }

/** A story's Markdown page, parsed into blocks. */
export interface ParsedStoryPage {
  readonly title: string
  readonly lang: Lang
  /** The names of the stories to suggest next. */
  readonly next: readonly string[]
  /** The name of the recorded session that the page replays, or null. */
  readonly recording: string | null
  /** The `version` in its front matter, or null. */
  readonly version: number | null
  /** The one-based step that its front matter chooses for the still, or null. It is NaN for anything but a number. */
  readonly still: number | null
  /** The page's content, excluding the title. */
  readonly blocks: readonly StoryMarkdownBlock[]
}

/** An error in a story: its line number, and a message that suggests a fix or describes what actually happened. */
export interface StoryErrorInfo {
  readonly line: number
  readonly text: string
}

/** A story's run up to where one of its lines has failed. */
export interface FailedRun {
  readonly recording: Recording
  readonly pos: Pos
}

export const NO_CAPTION_ERROR: StoryErrorInfo = {
  line: 1,
  text: 'the story has no caption: write a paragraph after a block that begins with ```lab',
}

/** Formats a story error, such as `line 7: n2 is already running`. */
export function formatStoryError({ line, text }: StoryErrorInfo): string {
  return `line ${line}: ${text}`
}

/** Thrown while parsing or playing a story, and caught at the entry points. Any such error aborts the whole story. */
export class StoryError extends Error {
  readonly line: number

  /** The state of the run in which the line has failed, if it had begun. */
  readonly failedAt: FailedRun | undefined

  constructor(line: number, text: string, failedAt?: FailedRun) {
    super(text)
    this.line = line
    this.failedAt = failedAt
  }

  get info(): StoryErrorInfo {
    return { line: this.line, text: this.message }
  }
}

/** Converts prose to plain text, leaving placeholders unfilled in braces. */
export function proseToText(prose: StoryProse): string {
  return prose.map(({ kind, text }) => (kind === 'placeholder' ? `{${text}}` : text)).join('')
}

/** Returns all `lab` blocks, including those under answers. */
export function listLabBlocks(blocks: readonly StoryMarkdownBlock[]): readonly LabBlock[] {
  return blocks.flatMap((block) => {
    if (block.kind === 'list') return block.items.flatMap((item) => listLabBlocks(item.blocks))
    return block.kind === 'lab' ? [block] : []
  })
}
