import type { Lang } from '../../base/lang.ts'
import { formatStoryError, NO_CAPTION_ERROR, type StoryErrorInfo } from '../../story/page/page.ts'
import {
  allStoryCaptions,
  type AuthorNotes,
  listAuthorNotes,
  type PlayedStory,
  type PlayedStoryCaption,
} from '../../story/story.ts'
import { parseFrontMatter } from '../../story/page/parse-page.ts'
import { parseStory, playParsedStory, type PlayStoryOptions } from './play-story.ts'

/** The result of verifying a story against its simulated runs. */
export interface StoryCheckResult {
  /** The story's title, or '' if the page cannot be parsed. */
  readonly title: string
  readonly lang: Lang
  /** The first error found, or null if all the story's claims hold. */
  readonly fault: StoryErrorInfo | null
  /**
   * The story's captions in line order. If it failed, only those before the error. With a slider, they are listed for
   * each value in turn, and `slider` is its label.
   */
  readonly captions: readonly (PlayedStoryCaption & { readonly slider?: string })[]
  /** Number of seeds tried before one matched the story. */
  readonly seedsSkipped: number
  /** Null if the story failed. */
  readonly notes: AuthorNotes | null
  /** Which extra checks the story defines. They were played, and passed unless there is an error. */
  readonly has: { readonly decidingLine: boolean; readonly nearMiss: boolean }
}

/**
 * Plays and verifies a whole story. By default it also plays the solutions, the near misses, and a variant without each
 * `# decides` line.
 */
export function checkStory(text: string, options: PlayStoryOptions): StoryCheckResult {
  const opened = parseStory(text)
  if (!opened.ok) {
    const has = { decidingLine: false, nearMiss: false }
    return { title: '', lang: 'en', fault: opened.error, captions: [], seedsSkipped: 0, notes: null, has }
  }
  const { page, outline } = opened.value
  const { title, lang } = page
  const { playthroughs } = outline
  const has = {
    decidingLine: playthroughs.some(({ items }) =>
      items.some((step) => step.kind === 'line' && step.decides),
    ),
    nearMiss: playthroughs.some(({ role }) => role === 'near-miss'),
  }
  const played = playParsedStory(opened.value, { verify: true, checksText: true, ...options })
  if (!played.ok) return { title, lang, ...played.error, seedsSkipped: 0, notes: null, has }
  const fault = findMissingStep(text, played.value)
  if (fault !== null) return { title, lang, fault, captions: [], seedsSkipped: 0, notes: null, has }
  const listCaptions = (story: PlayedStory) => allStoryCaptions(story).toSorted((a, b) => a.line - b.line)
  const captions =
    played.value.slider?.options.flatMap(({ label, story }) =>
      listCaptions(story).map((caption) => ({ ...caption, slider: label })),
    ) ?? listCaptions(played.value)
  return {
    title,
    lang,
    fault: null,
    captions,
    seedsSkipped: played.value.seed - (outline.seed ?? options.seed),
    notes: listAuthorNotes(played.value),
    has,
  }
}

/** Returns the error for a story that has no step to draw as its still, or else null. */
function findMissingStep(text: string, { steps, runs }: PlayedStory): StoryErrorInfo | null {
  // A page without a script, such as a playlist, is only text.
  if (steps.length === 0) return runs.some(({ lines }) => lines.length > 0) ? NO_CAPTION_ERROR : null
  const still = Number(parseFrontMatter(text).head.still?.[0] ?? 1)
  return steps[still - 1] === undefined
    ? { line: 1, text: `"still" takes a step from 1 to ${steps.length}` }
    : null
}

/** Formats a story's warnings and its choice of seed for a terminal, one line each. */
export function formatAuthorNotes({ notes }: StoryCheckResult): readonly string[] {
  if (notes === null) return []
  const { warnings, seed, skippedSeed } = notes
  const lines = warnings.map((warning) => `warning: ${formatStoryError(warning)}`)
  if (skippedSeed === null) return lines
  return [
    ...lines,
    `note: it plays with seed ${seed}, because seed ${skippedSeed.seed} stops at ${formatStoryError(skippedSeed)}`,
  ]
}
