import type { PlayedStory } from '../../../story/story.ts'
import type { Pos } from '../../../model/position.ts'
import type { Recording } from '../../../model/recording/recording.ts'

/** The script editor's text, converted to a story page. */
export interface ScriptEditorStory {
  readonly text: string
  /** Number of generated lines before the first typed line. */
  readonly lineOffset: number
  /** One-based line of a `set` command that follows other commands in a script, or null if there is none. */
  readonly lateSet: number | null
}

const FENCE = /^\s*(```|~~~)/

/** Wraps a bare script in a story page with one `lab` block. Text that is already a story is returned unchanged. */
export function wrapScriptAsStory(typed: string, title: string, end: string): ScriptEditorStory {
  const lines = typed.split('\n')
  if (lines.some((line) => FENCE.test(line))) return { text: typed, lineOffset: 0, lateSet: null }
  const runs = lines.findIndex((line) => !/^\s*(set\s|#|$)/.test(line))
  const late = lines.findIndex((line, index) => runs >= 0 && index > runs && /^\s*set\s/.test(line))
  return {
    text: `# ${title}\n\n~~~lab\n${typed}\n~~~\n\n${end}\n`,
    lineOffset: 3,
    lateSet: late < 0 ? null : late + 1,
  }
}

/** Returns whether the end of `before` is in lab script: anywhere in a bare script, or inside a story's `lab` block. */
export function isCaretInLabScript(before: string, typed: string): boolean {
  if (!typed.split('\n').some((line) => FENCE.test(line))) return true
  return /^\s*(```|~~~)lab/.test(
    before
      .split('\n')
      .slice(0, -1)
      .findLast((line) => FENCE.test(line)) ?? '',
  )
}

/** Returns the moment and output of the last script line or caption at or before a line of the page. */
export function findMomentAtScriptLine(
  { runs, steps }: PlayedStory,
  line: number,
): { readonly recording: Recording; readonly pos: Pos | null; readonly printed: string } | null {
  const all = runs.flatMap(({ recording, lines }, run) => [
    ...lines.map((one) => ({ line: one.line, recording, pos: one.to, printed: one.printed })),
    ...steps
      .filter((storyStep) => storyStep.run === run)
      .map((storyStep) => ({ line: storyStep.line, recording, pos: storyStep.pos, printed: '' })),
  ])
  const reached = all.filter((one) => one.line <= line).sort((a, b) => b.line - a.line)[0]
  const [first] = runs
  return reached ?? (first === undefined ? null : { recording: first.recording, pos: null, printed: '' })
}
