import { deepEqual } from '../../../base/deep-equal.ts'
import type { StoreApi } from 'zustand/vanilla'

import type { Lang } from '../../../base/lang.ts'
import type { PlayStoryQuery } from '../../../story/queries.ts'
import { comparePos, posAtEndOfInstant, type Pos, type SimMicros } from '../../../model/position.ts'
import type { Recording } from '../../../model/recording/recording.ts'
import { formatUserError } from '../../../model/errors/user-error-text.ts'
import {
  canonicalStoryRef,
  listUnknownPlaylistNames,
  type StoryMarkdownSource,
} from '../../../story/guide/guide.ts'
import {
  isPrebuilt,
  loadGuide,
  loadRecordedSession,
  loadStoryMarkdown,
} from '../../../story/guide/load-guide.ts'
import { formatStoryError } from '../../../story/page/page.ts'
import { LECTURE_PAGE, storyRefToPageName, type StoryUrlRef } from '../../../story/story-ref.ts'
import {
  evadesExerciseSetup,
  listAttemptSettings,
  recordingStartsWith,
  type DueScriptLine,
} from '../../../story/exercise.ts'
import { storyPartContainingStep, type PlayedStory } from '../../../story/story.ts'
import type { WorkerClient } from '../run/worker-client.ts'
import type { StoryLoadRequest, ExerciseGoalStatus, LoadedStory } from './story-machine.ts'
import type { AppState } from '../store/app-state.ts'
import { loadPrebuiltStory, type PrebuiltStory } from './prebuilt-story.ts'
import { getLanguagePack, tryLoadTranslations } from '../../../i18n/translator.ts'
import type { Result } from '../../../base/result.ts'
import type { UserError } from '../../../model/errors/user-error.ts'
import { loadPictures } from '../pages/features.ts'
import type { CommandQueue } from '../commands/command-queue.ts'
import type { NoticePublisher } from '../notice-publisher.ts'

/**
 * Default seed for stories, which their texts were proofread with. Another seed gives the same story with different
 * member names.
 */
const SEED = 1
/** Minimum interval in milliseconds between goal checks. */
const GOAL_CHECK_INTERVAL_MS = 200
/** The simulated time for which an embedded exercise plays before its goal is checked, unless the reader acts. */
const FIGURE_HEAD_START: SimMicros = 200_000
/** A notice lists at most this many of a playlist's unknown names. */
const MAX_REPORTED_NAMES = 5

/** The parts of a session needed to load stories and check goals. */
export interface StoryLoaderDeps {
  /** Whether the story plays in a figure, which starts by itself and can show an exercise's solution. */
  readonly isFigure: boolean
  /** See `EmbedSettings.linkBase`. */
  readonly linkBase?: string | undefined
  readonly store: StoreApi<AppState>
  readonly client: WorkerClient
  readonly currentPos: () => Pos
  readonly commands: CommandQueue
  readonly notices: NoticePublisher
}

/** Loads a story's page in the user's language and has the worker simulate it unless the build has. Rejects with an English message. */
export async function loadAndSimulateStory(
  { isFigure, linkBase, store, client, notices }: StoryLoaderDeps,
  { source, settings, resumes, isAssignment, step }: StoryLoadRequest,
): Promise<LoadedStory> {
  const { run, view } = store.getState()
  const play = async (how: PlayStoryQuery): Promise<PlayedStory> =>
    responseOrThrow(await client.request({ kind: 'play-story', ...how }))
  const { prebuilt, ...page } = await findStory(source, view.lang)
  const found = { ...page, source: await dropUnknownStories(page.source, view.lang, notices) }
  const attempt = resumes ? run.recording : null
  const how = {
    text: found.text,
    seed: attempt?.seed ?? SEED,
    settings,
    untrusted: found.source.kind === 'story',
    linkBase,
    withSolution: isFigure,
    session: prebuilt?.session ?? (await loadRecordedSession(found.text)),
  }
  // A recorded story opens on its application's picture.
  if (how.session !== undefined) await loadPictures()
  const isDefaultRun = how.seed === SEED && Object.keys(settings).length === 0
  // The figure is the only preview of a file that `src` names, so a failed command must not play on under a false caption.
  const isAuthorsOwn = linkBase !== undefined
  // A story's checks hold for its own seed and settings, and must not keep a submission from opening.
  const findsMistakes = how.untrusted && isDefaultRun && attempt === null
  const played =
    isDefaultRun && prebuilt !== null
      ? prebuilt.story
      : await play({ ...how, findsMistakes, checksCommands: isDefaultRun && isAuthorsOwn })
  if (played.mistake !== undefined) {
    const mistake = formatStoryError(played.mistake)
    console.warn(`etcdscope: the story "${played.title}" has a mistake at ${mistake}`)
    if (isFigure && isLocalhost(linkBase ?? location.href))
      notices.show('error', getLanguagePack(view.lang).guide.storyMistake(mistake), {
        staysUntilAction: true,
      })
  }
  // A story's captions and goals are formatted in its own language, which may differ from the page's.
  await tryLoadTranslations(played.lang)
  const story = storyPartContainingStep(played, resumes || isAssignment ? Infinity : step)
  const config = story.runs[0]?.recording.config
  if (attempt === null || config === undefined) return { ...found, story }
  const own = listAttemptSettings(attempt.config, config, story.task?.free ?? [])
  const again = Object.keys(own).length === 0 ? story : await play({ ...how, settings: own })
  return { ...found, story: storyPartContainingStep(again, Infinity) }
}

/** Returns whether a URL is on the user's own machine, where an author previews a site. */
function isLocalhost(url: string): boolean {
  return /^https?:\/\/(?:(?:[\w-]+\.)*localhost|127(?:\.\d+){3}|0\.0\.0\.0|\[::1?\])(?::\d+)?\//.test(url)
}

/** Removes the names that are not stories from a custom playlist, and tells the reader which. */
async function dropUnknownStories(
  source: StoryUrlRef,
  lang: Lang,
  notices: NoticePublisher,
): Promise<StoryUrlRef> {
  const { list, ...alone } = source
  if (list === undefined || list === LECTURE_PAGE) return source
  const unknown = listUnknownPlaylistNames(await loadGuide(lang), list)
  if (unknown.length === 0) return source
  const all = unknown
    .slice(0, MAX_REPORTED_NAMES)
    .map((name) => ({ why: 'skipped-story', name: name.slice(0, 80) }) as const)
  // Like a URL's other errors, this notice outlasts the loading of the story's run.
  notices.showError({ why: 'several', all })
  const known = list.split(',').filter((name) => !unknown.includes(name))
  return known.length === 0 ? alone : { ...alone, list: known.join(',') }
}

/** Loads a story's prebuilt file, or else its source from the guide or the URL. Rejects if there is no such story. */
export async function findStory(
  source: StoryUrlRef,
  lang: Lang,
): Promise<StoryMarkdownSource & { readonly prebuilt: PrebuiltStory | null }> {
  const name = storyRefToPageName(source)
  const prebuilt =
    source.version === undefined && isPrebuilt(name, lang) ? await loadPrebuiltStory(lang, name) : null
  if (prebuilt !== null) return { source: canonicalStoryRef(name, source), text: prebuilt.text, prebuilt }
  const found = await loadStoryMarkdown(source, lang)
  if (!found.ok) throw new Error(found.error)
  return { ...found.value, prebuilt }
}

/**
 * Checks the goal whenever the run advances or changes, one request at a time, and reports each result. Returns a
 * function that stops checking.
 */
export function monitorExerciseGoal(
  { isFigure, store, client, currentPos, commands }: StoryLoaderDeps,
  { text, story: { task, runs } }: LoadedStory,
  onResult: (status: ExerciseGoalStatus) => void,
): () => void {
  const start = runs[0]?.recording
  if (task === null || start === undefined) return () => undefined
  const { begins } = task
  let lastChecked: { readonly recording: Recording; readonly until: Pos } | null = null
  /**
   * The recording right after the last scripted line was run. Prevents an endless retry if it still lacks that line.
   */
  let afterScriptedLine: Recording | null = null
  let due: DueScriptLine | null = null
  const isDue = (): boolean => due !== null && currentPos().at > due.pos.at
  let busy = false
  let isStopped = false
  const checkGoal = async (
    recording: Recording,
    until: Pos,
  ): Promise<ExerciseGoalStatus & { readonly due?: DueScriptLine | null }> => {
    const isAlike =
      recordingStartsWith(recording, start) &&
      !evadesExerciseSetup(recording, start, begins) &&
      deepEqual(recording.config, start.config)
    if (isAlike)
      return {
        ...responseOrThrow(await client.request({ kind: 'check-goal', text, recording, begins, until })),
        setupDiffers: false,
      }
    const grade = responseOrThrow(await client.request({ kind: 'grade-run', text, recording, until }))
    const setupDiffers = grade.differs.length > 0
    return {
      solved: grade.at,
      solvedFingerprint: null,
      goalsReached: setupDiffers ? [] : grade.parts,
      deadEnd: null,
      captionValues: {},
      setupDiffers,
    }
  }
  const check = async (): Promise<void> => {
    const { recording, seenTo } = store.getState().run
    const until = currentPos().at >= seenTo ? currentPos() : posAtEndOfInstant(seenTo)
    if (busy || isStopped || recording === null) return
    // The first check stalls the worker while it loads the story runner, so a figure starts to move before that.
    const isStarting =
      recording.inputs.length === start.inputs.length && until.at < begins.at + FIGURE_HEAD_START
    if (lastChecked === null && isStarting && isFigure) return
    if (lastChecked?.recording === recording && comparePos(lastChecked.until, until) === 0 && !isDue()) return
    busy = true
    lastChecked = { recording, until }
    // A worker crash is reported elsewhere.
    const found = await checkGoal(recording, until).catch(() => null)
    if (isStopped) return
    if (found !== null) onResult(found)
    // If the user undid the scripted line, it runs again as soon as time advances.
    due = recording === afterScriptedLine ? null : (found?.due ?? null)
    // Another operator's line discards the run after it, so it must not follow a command that the check has not seen.
    if (due !== null && isDue() && commands.isIdle() && store.getState().run.recording === recording) {
      await commands.dispatch({ type: 'runLine', text: due.text, at: due.pos, watch: true, typed: false })
      afterScriptedLine = store.getState().run.recording
    }
    await new Promise((resolve) => setTimeout(resolve, GOAL_CHECK_INTERVAL_MS))
    busy = false
    void check()
  }
  const unsubscribe = store.subscribe(() => void check())
  void check()
  return () => {
    isStopped = true
    unsubscribe()
  }
}

/** Returns the worker's response, or throws its error as an English message. */
function responseOrThrow<T>(result: Result<T, UserError>): T {
  if (!result.ok) throw new Error(formatUserError(result.error))
  return result.value
}
