/**
 * Upgrades the `lab` blocks of a story. Version 1 had more words for staging, and no plain story had a question. A story
 * that names no version is version 1 if it has a line that only version 1 accepted.
 */
import { migrateStagingLine, restoreCloseUpParts, type LineWords } from './story-staging.ts'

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

/** The verbs that made a story directed in version 1, and whose lines the migration may drop. */
const DIRECTIVES = ['light', 'explain', 'spotlight', 'messages']
/** The lines that ended the effect of their verb. */
const RESETS = ['spotlight off', 'messages all']

/**
 * Returns the lines of each block in today's form. Each keeps its number, so that errors point into the author's text. A
 * line that no version accepted is left for the parser to report.
 */
export function migrateStoryScript(script: StoryScript): readonly (readonly ScriptLine[])[] {
  const { version, blocks, hasBranches } = script
  const all = blocks.flatMap(({ lines }) => lines.map(({ text }) => splitWords(text)))
  const isVersion1 = version === null ? all.some((words) => migrateLine(words) !== null) : version === 1
  if (!isVersion1) return blocks.map(({ lines }) => lines)
  // A plain story has other timing and another client, so a story that its author directed must stay directed.
  const isDirected = hasBranches || all.some(([verb = '']) => DIRECTIVES.includes(verb))
  const usedVerbs = new Set<string | undefined>()
  return blocks.map(({ line: fence, lines }, index) => {
    const written = lines.map(({ text }) => splitWords(text))
    const migrated = restoreCloseUpParts(written).flatMap((words, i) => {
      const { text, line } = lines[i] ?? { text: '', line: fence }
      if (!RESETS.includes(words.join(' '))) usedVerbs.add(words[0])
      else if (!usedVerbs.has(words[0])) return []
      const today = migrateLine(words) ?? (words === written[i] ? text : words.join(' '))
      return today === '' ? [] : [{ text: today, line }]
    })
    return index === 0 && isDirected ? [{ text: 'layers all', line: fence }, ...migrated] : migrated
  })
}

/**
 * Returns an earlier version in which the same text has another meaning, or null. A plain story with a question is also a
 * directed story of version 1, and only playing it can show which one its author meant.
 */
export function findEarlierStoryVersion(
  { version, hasBranches }: StoryScript,
  isPlain: boolean,
): number | null {
  return version === null && hasBranches && isPlain ? 1 : null
}

/** Splits a line at its spaces, up to its comment. No line that needs a migration has quoted spaces. */
function splitWords(text: string): LineWords {
  const words = text.split(/\s+/)
  const comment = words.findIndex((word) => word.startsWith('#'))
  return comment < 0 ? words : words.slice(0, comment)
}

/** Returns today's form of a line that only version 1 accepted, or '' if there is none. Returns null for any other line. */
function migrateLine([verb = '', ...args]: LineWords): string | null {
  return verb === 'set' ? migrateSetting(args) : migrateStagingLine(verb, args)
}

/** Version 1 allowed spaces after the commas of a member list. */
function migrateSetting(args: LineWords): string | null {
  const [first = '', second = ''] = args
  return first.startsWith('initialCluster=') && first.endsWith(',') && second.includes('=')
    ? `set ${args.join('')}`
    : null
}
