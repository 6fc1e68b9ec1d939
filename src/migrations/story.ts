/**
 * Upgrades the `lab` blocks of a story. Version 1 had more words for staging, and no plain story had a question. A story
 * that names no version is version 1 if it has a line that only version 1 accepted.
 */
import { migrateStagingLine } from './story-staging.ts'

/** The version of the story format that this release reads without a migration. */
export const STORY_VERSION = 2

/** A line of a `lab` block, without its indentation, and its one-based number in the page. */
interface ScriptLine {
  readonly text: string
  readonly line: number
}

/** All that the migration needs to know about a story. */
export interface StoryScript {
  /** The `version` in the front matter, or null. */
  readonly version: number | null
  /** Every `lab` block in the order of the page, including those under answers. `line` is that of its opening fence. */
  readonly blocks: readonly { readonly line: number; readonly lines: readonly ScriptLine[] }[]
  /** Whether it has a question, or a follow-up question with a `lab` block. */
  readonly hasBranches: boolean
}

/** Matches the lines that made a story directed in version 1, and that the migration may drop. */
const DROPPED_DIRECTIVE = /^(light|explain|spotlight|messages)\s/

/**
 * Returns the lines of each block in today's form. Each keeps its number, so that errors point into the author's text. A
 * line that no version accepted is left for the parser to report.
 */
export function migrateStoryScript({
  version,
  blocks,
  hasBranches,
}: StoryScript): readonly (readonly ScriptLine[])[] {
  const all = blocks.flatMap(({ lines }) => lines)
  const isFirstVersion = version === null ? all.some(({ text }) => migrateLine(text) !== null) : version === 1
  if (!isFirstVersion) return blocks.map(({ lines }) => lines)
  // A plain story has other timing and another client, so a story that its author directed must stay directed.
  const isDirected = hasBranches || all.some(({ text }) => DROPPED_DIRECTIVE.test(text))
  const spotlit = all.find(({ text }) => /^spotlight\b(?!\s+off\b)/.test(text))?.line ?? Infinity
  return blocks.map((block, i) => [
    ...(i === 0 && isDirected ? [{ text: 'layers all', line: block.line }] : []),
    ...block.lines.flatMap(({ text, line }) => {
      // A spotlight can no longer end. One without parts is the closest, unless there has been none.
      if (/^spotlight\s+off\b/.test(text) && line < spotlit) return []
      const migrated = migrateLine(text) ?? text
      return migrated === '' ? [] : [{ text: migrated, line }]
    }),
  ])
}

/** Returns today's form of a line that only version 1 accepted, or '' if there is none. Returns null for any other line. */
function migrateLine(text: string): string | null {
  const words = text.split(/\s+/)
  const comment = words.findIndex((word) => word.startsWith('#'))
  const [verb = '', ...args] = comment < 0 ? words : words.slice(0, comment)
  return verb === 'set' ? migrateSetting(args) : migrateStagingLine(verb, args)
}

/** Version 1 allowed spaces after the commas of a member list. */
function migrateSetting(args: readonly string[]): string | null {
  const [first = '', second = ''] = args
  return first.startsWith('initialCluster=') && first.endsWith(',') && second.includes('=')
    ? `set ${args.join('')}`
    : null
}
