/** Finds the run that a link shows, with the page's own parser and defaults. */
import { DEFAULT_LANG } from '../../base/lang.ts'
import { err, ok, type Result } from '../../base/result.ts'
import { ARCHIVED_EXERCISES } from '../../migrations/exercise-texts.ts'
import { formatUserError } from '../../model/errors/user-error-text.ts'
import type { UserError } from '../../model/errors/user-error.ts'
import { posAtEndOfInstant, type Pos } from '../../model/position.ts'
import { DEFAULT_RECORDING } from '../../model/recording/default-recordings.ts'
import type { Recording } from '../../model/recording/recording.ts'
import { playUserStory } from '../../sim/story/check-story.ts'
import { playStory } from '../../sim/story/play-story.ts'
import { findArchivedExercise } from '../../story/guide/exercise-archive.ts'
import { findStoryMarkdown, listUnknownPlaylistNames } from '../../story/guide/guide.ts'
import { formatStoryError } from '../../story/page/page.ts'
import type { StoryUrlRef } from '../../story/story-ref.ts'
import { storyAtSliderIndex, storyPartContainingStep, type PlayedStory } from '../../story/story.ts'
import { storyRefFromUrlHash } from '../../web/session/pages/pages.ts'
import { findStart } from '../../web/session/story/compile-story.ts'
import { getStoryCaptionAt, positionOfStep } from '../../web/session/story/story-position.ts'
import { parseUrlHash, resolveRunFromUrlHash } from '../../web/session/url/parse-url.ts'
import type { UrlHashParams } from '../../web/session/url/url-keys.ts'
import { readGuide, readSession } from '../read-guide.ts'

export interface LinkedRun {
  readonly recording: Recording
  /** The position at which the page opens the run, or null for its start. */
  readonly at: Pos | null
  /** Warnings about parts of the link or the recording that were ignored. */
  readonly notes?: readonly string[]
}

/**
 * Returns the run that a URL hash opens. Where the page shows an error and goes on without that key, this fails instead.
 * An unknown key is only a note.
 */
export function findLinkedRun(hash: string): Result<LinkedRun> {
  const { state: url, errors } = parseUrlHash(hash)
  const run = resolveRunFromUrlHash(url)
  const source = storyRefFromUrlHash(url)
  const namesRun = source !== null || run.recording !== DEFAULT_RECORDING
  const isFatal = ({ why }: UserError): boolean => why !== 'unknown-url-key'
  if (url.page !== null && url.page !== 'playground' && !namesRun) return err('this link names no run')
  const error = [...errors, ...run.errors].find(isFatal)
  if (error !== undefined) return err(formatUserError(error))
  const notes = [...errors.map(formatUserError), ...run.warnings]
  // A demo always plays its own run. Any other story with a recording is the reader's.
  if (source === null || (url.recording !== null && source.kind !== 'demo'))
    return ok({ recording: run.recording, at: run.at, notes })
  const story = playLinkedStory(source, url, notes)
  if (!story.ok) return story
  const moment = findStoryMoment(story.value, url, source.kind === 'demo')
  return moment.ok ? ok({ ...moment.value, notes }) : moment
}

/** Plays a story as the page does, and adds its warnings to `notes`. */
function playLinkedStory(source: StoryUrlRef, url: UrlHashParams, notes: string[]): Result<PlayedStory> {
  const lang = url.lang ?? DEFAULT_LANG
  const guide = readGuide(lang)
  for (const name of source.list === undefined ? [] : listUnknownPlaylistNames(guide, source.list))
    notes.push(`there is no story "${name.slice(0, 40)}", so the playlist skips it`)
  const page =
    source.version === undefined
      ? findStoryMarkdown(guide, source)
      : findArchivedExercise(ARCHIVED_EXERCISES, source, lang)
  if (!page.ok) return page
  const play = page.value.source.kind === 'story' ? playUserStory : playStory
  const played = play(page.value.text, { seed: 1, readSession })
  if (!played.ok) return err(formatStoryError(played.error))
  const { mistake } = played.value
  if (mistake !== undefined) notes.push(`the story has a mistake at ${formatStoryError(mistake)}`)
  return played
}

/** Returns the end of the step or answer that a URL names, or its `t` within them, or the start of an exercise's task. */
function findStoryMoment(played: PlayedStory, url: UrlHashParams, isDemo: boolean): Result<LinkedRun> {
  const step = (url.step ?? 1) - 1
  const whole = storyAtSliderIndex(played, url.option === null ? null : url.option - 1)
  if (step >= whole.steps.length) return err(`step is a number from 1 to ${whole.steps.length}`)
  const story = storyPartContainingStep(whole, step)
  const position = story.task === null ? { ...positionOfStep(step), ...url.answer } : positionOfStep(0)
  const caption = getStoryCaptionAt(story, position)
  const run = story.runs[caption?.run ?? -1]
  if (caption === null || run === undefined) return err('this link names no run')
  const { recording } = run
  if (story.task !== null) return ok({ recording, at: story.task.begins })
  const [start, t] = [findStart(story, position), isDemo || url.answer !== null ? url.at : null]
  const isInMotion = start !== null && t !== null && start.at <= t.at && t.at < caption.pos.at
  return ok({ recording, at: isInMotion ? posAtEndOfInstant(t.at) : caption.pos })
}
