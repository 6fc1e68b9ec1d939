import type { Lang } from '../../base/lang.ts'

/** A piece of a sentence as it stands on a page. `place`: what only the run knows, by its name: `{leader}`. */
export interface Span {
  readonly kind: 'text' | 'code' | 'place'
  readonly text: string
  readonly strong: boolean
  /** Where a link leads; null where there is none. */
  readonly href: string | null
}

export type Prose = readonly Span[]

/** A line of a `lab` block. `line`: its number in the page, from 1. */
export interface ScriptLine {
  readonly text: string
  readonly line: number
}

/** What may stand behind `lab`: where a block goes on from, or whom it is for. */
export const MARKS = ['again', 'anew', 'beside', 'solution', 'near-miss'] as const
export type BlockMark = (typeof MARKS)[number]

export interface LabBlock {
  readonly kind: 'lab'
  readonly line: number
  readonly mark: BlockMark | null
  readonly lines: readonly ScriptLine[]
}

export interface ListItem {
  readonly line: number
  /** Of an answer: whether it is right. null: it has no box. */
  readonly right: boolean | null
  readonly prose: Prose
  readonly blocks: readonly Block[]
}

export interface ListBlock {
  readonly kind: 'list'
  readonly line: number
  readonly ordered: boolean
  readonly items: readonly ListItem[]
}

export type Block =
  | LabBlock
  | ListBlock
  | { readonly kind: 'say'; readonly line: number; readonly prose: Prose }
  | { readonly kind: 'heading'; readonly line: number; readonly depth: number; readonly prose: Prose }
  /** Another language, or none. */
  | { readonly kind: 'code'; readonly line: number; readonly text: string }
  | { readonly kind: 'quote'; readonly line: number; readonly blocks: readonly Block[] }
  /** The first row is its head. */
  | { readonly kind: 'table'; readonly line: number; readonly rows: readonly (readonly Prose[])[] }

/** A Markdown page, as the grammar of stories sees it. */
export interface Page {
  readonly title: string
  readonly lang: Lang
  /** What people type who look for it. */
  readonly search: readonly string[]
  /** Names of the stories that lead on. */
  readonly next: readonly string[]
  /** The alert that rings: then it is a drill. */
  readonly alert: string | null
  /** Without the title. */
  readonly blocks: readonly Block[]
}

/** What is wrong with a story: the line, and what to write instead or what was true. */
export interface StoryFault {
  readonly line: number
  readonly text: string
}

/** `line 7: n2 is running already`. */
export function faultText({ line, text }: StoryFault): string {
  return `line ${line}: ${text}`
}

/** Thrown inside the story's parts and caught at their doors: a fault ends everything, however deep it is found. */
export class BrokenStory extends Error {
  constructor(
    readonly line: number,
    text: string,
  ) {
    super(text)
  }

  get fault(): StoryFault {
    return { line: this.line, text: this.message }
  }
}

/** What a sentence says without its run: places stay as they stand. */
export function proseText(prose: Prose): string {
  return prose.map(({ kind, text }) => (kind === 'place' ? `{${text}}` : text)).join('')
}
