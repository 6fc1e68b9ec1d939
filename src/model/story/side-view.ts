import { matchConditionPattern } from './pattern.ts'

/** The views that a story can show next to the stage, in suggestion order. Uppercase words are slots (`pattern.ts`). */
const SIDE_VIEW_PATTERNS = [
  'log',
  'keys',
  'rows',
  'index',
  'numbers',
  'life KEY',
  'disks',
  'disk MEMBER',
  'pages MEMBER',
  'tree',
  'ends MEMBER MEMBER',
  'leases',
  'members',
  'clients',
  'only clients',
  'runs',
  'console',
  'logs MEMBER',
  'releases',
  'nothing',
] as const

/** The view that a story's `show` line places next to the stage, such as `{ view: 'ends', args: ['n1', 'n3'] }`. */
export interface StorySideViewSpec {
  readonly view: string
  /** The view's arguments: member names or a key. */
  readonly args: readonly string[]
  /** Set if the story did not ask for this view, which then appears only if there is room. */
  readonly isDefault?: true
}

export const DEFAULT_STORY_SIDE_VIEW: StorySideViewSpec = { view: 'log', args: [], isDefault: true }

/** Parses the arguments of a `show` line, or returns null for an unknown view. */
export function parseStorySideView(words: readonly string[]): StorySideViewSpec | null {
  for (const pattern of SIDE_VIEW_PATTERNS) {
    const args = matchConditionPattern(pattern, words)
    if (args !== null) return { view: pattern.replace(/ [A-Z ]+$/, ''), args }
  }
  return null
}

export const SHOW_DIRECTIVE_EXAMPLES: readonly string[] = SIDE_VIEW_PATTERNS.map((one) =>
  one.replace('KEY', 'color').replace('MEMBER', 'n1').replace('MEMBER', 'n3'),
)

/** Extra highlights from a `light` line, in addition to what the caption and its block refer to. */
export interface HighlightDirective {
  readonly what: 'timers' | 'quorum' | 'log'
  /** The members to highlight, or empty for all of them. */
  readonly members: readonly string[]
}

const HIGHLIGHT_KINDS = ['timers', 'quorum', 'log'] as const

export function parseHighlightDirective([first, ...members]: readonly string[]): HighlightDirective | null {
  const what = HIGHLIGHT_KINDS.find((one) => one === first)
  return what === undefined || members.some((name) => !/^n\d{1,2}$/.test(name)) ? null : { what, members }
}
