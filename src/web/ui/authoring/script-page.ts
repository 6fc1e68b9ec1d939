import type { PlayedStory } from '../../../model/story/story.ts'
import type { Pos } from '../../../model/position.ts'
import type { Recording } from '../../../model/recording/recording.ts'

/** What was typed, as a page. */
export interface TypedPage {
  readonly text: string
  /** Lines of the page before the first that was typed. */
  readonly above: number
  /** Of a script: the line of a `set` that comes too late, from 1; null for none. */
  readonly lateSet: number | null
}

const FENCE = /^\s*(```|~~~)/

/** A story is a page already; a script becomes the one block of one. */
export function typedPage(typed: string, title: string, end: string): TypedPage {
  const lines = typed.split('\n')
  if (lines.some((line) => FENCE.test(line))) return { text: typed, above: 0, lateSet: null }
  const runs = lines.findIndex((line) => !/^\s*(set\s|#|$)/.test(line))
  const late = lines.findIndex((line, place) => runs >= 0 && place > runs && /^\s*set\s/.test(line))
  return {
    text: `# ${title}\n\n~~~lab\n${typed}\n~~~\n\n${end}\n`,
    above: 3,
    lateSet: late < 0 ? null : late + 1,
  }
}

/** Whether the end of `before` is in a line of a script, or of a story's `lab` block. */
export function isInLab(before: string, typed: string): boolean {
  if (!typed.split('\n').some((line) => FENCE.test(line))) return true
  return /^\s*(```|~~~)lab/.test(
    before
      .split('\n')
      .slice(0, -1)
      .findLast((line) => FENCE.test(line)) ?? '',
  )
}

/** The moment of the last line or sentence up to that line of the page, with what the line has printed. */
export function momentAt(
  { runs, stops }: PlayedStory,
  line: number,
): { readonly recording: Recording; readonly pos: Pos | null; readonly printed: string } | null {
  const all = runs.flatMap(({ recording, lines }, run) => [
    ...lines.map((one) => ({ line: one.line, recording, pos: one.to, printed: one.printed })),
    ...stops
      .filter((stop) => stop.run === run)
      .map((stop) => ({ line: stop.line, recording, pos: stop.pos, printed: '' })),
  ])
  const reached = all.filter((one) => one.line <= line).sort((a, b) => b.line - a.line)[0]
  const [first] = runs
  return reached ?? (first === undefined ? null : { recording: first.recording, pos: null, printed: '' })
}
