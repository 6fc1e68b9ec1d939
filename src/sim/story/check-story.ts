import type { Lang } from '../../base/lang.ts'
import { err, ok, type Result } from '../../base/result.ts'
import { playsWithMistakes } from '../../migrations/story.ts'
import { formatStoryError, type StoryErrorInfo } from '../../story/page/page.ts'
import {
  allStoryCaptions,
  type AuthorNotes,
  listAuthorNotes,
  type PlayedStory,
  type PlayedStoryCaption,
} from '../../story/story.ts'
import { parseStory, playParsedStory, type PlayStoryOptions } from './play-story.ts'

const ALL_CHECKS = { verify: true, checksText: true }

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
  const played = playParsedStory(opened.value, { ...ALL_CHECKS, ...options })
  if (!played.ok) return { title, lang, ...played.error, seedsSkipped: 0, notes: null, has }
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

/**
 * Plays a user's story for its reader, with the checks of `checkStory`. A mistake is an error, unless the story is from
 * before version 4: then it plays as it always did, and has its `mistake`.
 */
export function playUserStory(text: string, options: PlayStoryOptions): Result<PlayedStory, StoryErrorInfo> {
  const opened = parseStory(text, options.untrusted, options.resolveLink)
  if (!opened.ok) return opened
  const checked = playParsedStory(opened.value, { ...options, ...ALL_CHECKS })
  if (checked.ok) return checked
  const mistake = checked.error.fault
  const played = playsWithMistakes(opened.value.page.version)
    ? playParsedStory(opened.value, options)
    : checked
  return played.ok ? ok({ ...played.value, mistake }) : err(mistake)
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
