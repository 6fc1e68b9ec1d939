/**
 * Upgrades the `lab` blocks of a story. Version 1 had more words for staging, and no plain story had a question. A story
 * that names no version is version 1 if it has a line that only version 1 accepted. Until version 2, a command's text needed
 * fewer quotes. Version 4 does not play with a mistake, and its exercises turn their election timers off themselves.
 */
import { escapeRejectedCharacters, escapeWideSpaces } from './lab-line.ts'
import { migrateStagingLine, restoreCloseUpParts, type LineWords } from './story-staging.ts'
import { stopTableExerciseTimers } from './table-exercise.ts'

/** The version of the story format that this release reads without a migration. */
export const STORY_VERSION = 4

/** Returns whether a story still plays if it has a mistake. Before version 4, only its author's tools looked for one. */
export function playsWithMistakes(version: number | null): boolean {
  return version === null || version < 4
}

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
  if (script.version !== null && script.version > 3) return script.blocks.map(({ lines }) => lines)
  const blocks = stopTableExerciseTimers(migrateStaging(script))
  if (script.version !== null && script.version > 2) return blocks
  const spacedWords = new Set(blocks.flat().flatMap(({ text }) => listSpacedKeyAndValue(text)))
  return blocks.map((lines) => lines.map((one) => ({ ...one, text: escapeCommand(one.text, spacedWords) })))
}

/** Returns the version that a story names, or else the latest one in which its lines keep their meaning. */
export function inferStoryVersion(script: StoryScript): number {
  if (script.version !== null) return script.version
  if (isVersion1(script)) return 1
  const lines = script.blocks.flatMap((block) => block.lines)
  if (lines.some(({ text }) => listSpacedKeyAndValue(text).length > 0)) return 2
  return stopTableExerciseTimers([lines]).flat().length > lines.length ? 3 : STORY_VERSION
}

/**
 * Returns the lines with a character that is rejected today, in a story that may have been written today. It returns none
 * if the story's `version` or its words show that it is older.
 */
export function listUnquotedLines(script: StoryScript): readonly ScriptLine[] {
  if (script.version !== null || isVersion1(script)) return []
  const lines = script.blocks.flatMap((block) => block.lines)
  return lines.filter(({ text }) => escapeCommand(text, new Set()) !== text)
}

/** Matches what precedes a command that takes free text. An unquoted table of logs is not tokenized. */
const BEFORE_COMMAND =
  /^(?:(?:at|after)\s+\S+\s+|button\s[^:]*: +)?(?=(?:etcd(?:ctl|utl)?|as|printf|echo|restore|restore-dir|copy-dir|start|restart|set(?!\s+logs=))\s|ETCD)/

/** Escapes the characters of a line's command that were text: those rejected today, and the spaces in `spacedWords`. */
function escapeCommand(text: string, spacedWords: ReadonlySet<string>): string {
  const before = BEFORE_COMMAND.exec(text)?.[0]
  if (before === undefined) return text
  const command = text
    .slice(before.length)
    .replaceAll(/[^ \t]+/g, (word) => (spacedWords.has(word) ? escapeWideSpaces(word) : word))
  return before + escapeRejectedCharacters(command)
}

/**
 * Returns the unquoted key or value of a complete `put` if it has a non-breaking or full-width space. Anywhere else, such a space
 * stands between two words, and the line did not work.
 */
function listSpacedKeyAndValue(text: string): readonly string[] {
  const words = text.split(/[ \t]+/).filter((word) => !word.startsWith('--'))
  const [key = '', value = '#'] = words.includes('put') ? words.slice(words.indexOf('put') + 1) : []
  if (/^[#&]/.test(value) || /["']/.test(key)) return []
  return [key, value].filter((word) => /\S\s/.test(word) && !/["']|\s[-#&]/.test(word))
}

function isVersion1({ version, blocks }: StoryScript): boolean {
  if (version !== null) return version === 1
  return blocks.some(({ lines }) => lines.some(({ text }) => migrateLine(splitWords(text)) !== null))
}

/** Converts the staging words of version 1. */
function migrateStaging(script: StoryScript): readonly (readonly ScriptLine[])[] {
  const { blocks, hasBranches } = script
  const all = blocks.flatMap(({ lines }) => lines.map(({ text }) => splitWords(text)))
  if (!isVersion1(script)) return blocks.map(({ lines }) => lines)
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
