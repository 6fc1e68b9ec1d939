/** Opens a URL, at page load and at any later time alike: a new session starts with its run and view, and `applyUrl` does the rest. */
import { shallow } from 'zustand/shallow'

import type { UserError } from '../../../model/errors/user-error.ts'
import { atPhase } from '../../../model/playhead-time.ts'
import { computeLinkFingerprint, isSameLinkFingerprint } from '../../../model/recording/link-fingerprint.ts'
import { setView } from '../methods/view-methods.ts'
import { getPage, isDemoRoute } from '../pages/pages.ts'
import type { Opening, RunSession } from '../run-session.ts'
import type { SessionParts } from '../session-parts.ts'
import { measureShare } from '../steps/step-timing.ts'
import type { AppState } from '../store/app-state.ts'
import { positionOfStep } from '../story/story-position.ts'
import { isStoryRecorded } from '../story/story-state.ts'
import type { KeptRuns } from '../work/kept-runs.ts'
import { stageFromUrl } from './parse-url.ts'
import type { UrlDestination } from './url-destination.ts'
import type { UrlHashParams } from './url-keys.ts'

/** @param runId The run that the URL's history entry showed, or null. */
export function toUrlOpening(to: UrlDestination, runId: string | null, runs: KeptRuns): Opening {
  const { route, view, url, play } = to
  const { id, value } = runs.findForUrl(to, runId)
  // A demo brings its own speed.
  const speed = isDemoRoute(route) ? 'auto' : (url.speed ?? 'auto')
  return { route, view, speed, url: to, run: { id, value: { ...value, isPlaying: play } } }
}

/** Reports a URL's errors, and goes to the moment that it names once the session's page has loaded. */
export function applyUrl(session: RunSession, to: UrlDestination): void {
  const { url, warnings, errors } = to
  if (url.option !== null) session.story.send({ type: 'SLIDE', index: url.option - 1 })
  if (warnings.length > 0) console.info(`etcdscope: ${warnings.join(' ')}`)
  if (errors.length > 0) session.notices.showError({ why: 'several', all: errors })
  session.afterLoading(() => goToMoment(session, to))
}

async function goToMoment(session: RunSession, to: UrlDestination): Promise<void> {
  const { store, notices } = session
  const { route, url } = to
  const showView = (): void => void (url.view !== null && setView(store, stageFromUrl(url.view, url)))
  const showPanel = (): void =>
    void (url.panel !== null && url.embed === null && setView(store, { panel: url.panel }))
  if (isDemoRoute(route)) {
    if (url.answer !== null || url.at !== null) await seekInStep(session, to)
    return url.at === null ? undefined : showView()
  }
  if (route.page === 'story') {
    if (url.recording !== null) await loadChangedRun(session)
    else if (url.answer !== null) await seekInStep(session, to)
    // The story's step has just set its own view.
    showPanel()
    if (url.selection !== null) setView(store, { selection: url.selection })
    if (url.slide !== null) setView(store, { slide: url.slide })
    if (url.recording === null) return
    showView()
    await session.commands.perform({ type: to.play ? 'play' : 'pause' })
  } else if (getPage(route.page).opensTaskPanel) showPanel()
  const mismatch = getPage(route.page).run === 'none' ? null : findReplayMismatch(store.getState(), url)
  if (mismatch !== null) notices.showError(mismatch)
}

/** Replaces the run that a story has just loaded with the URL's, in which a reader has taken it over. */
async function loadChangedRun({ story, keeper }: RunSession): Promise<void> {
  const now = story.getSnapshot()
  if (!['here', 'playing'].includes(now.phase) || isStoryRecorded(now)) return
  story.send({ type: 'TAKE_OVER', at: null })
  await keeper.loadAgain({ story: 'staged' })
}

/** Does nothing if the story has no such answer. A time outside the step's motion leads to its end. */
async function seekInStep(
  { story, player, commands, frames, modes }: SessionParts,
  { url, play }: UrlDestination,
): Promise<void> {
  const wanted = { ...positionOfStep(story.getSnapshot().context.step), ...url.answer }
  const steps = player.getSnapshot().context.sequence?.steps ?? []
  const index = steps.findIndex((one) => 'position' in one && shallow(one.position, wanted))
  const step = steps[index]
  if (step === undefined) return
  // The pace of a motion is known only once it has been simulated.
  player.send({ type: 'GO', index })
  if (!(await commands.settle()) || url.at === null || !player.hasMotion(step)) return
  // The middle of an instant stays in that instant when the share is rounded.
  const share = measureShare(step, atPhase(url.at.at, 0.5), frames)
  if (share < 1) player.send({ type: 'SCRUB', index, share })
  await commands.settle()
  modes.send({ type: play ? 'PLAY' : 'PAUSE' })
}

/** Returns a warning if a shared link has replayed to a different state than it did for its author, or else null. */
export function findReplayMismatch(
  { moment }: AppState,
  { recording, at, engine, expect }: UrlHashParams,
): UserError | null {
  if (recording === null || at === null || expect === null || moment === null) return null
  // A recording that was cut has its own notice.
  if (recording.cut !== undefined) return null
  const is = computeLinkFingerprint(moment.world)
  return isSameLinkFingerprint(expect, is)
    ? null
    : { why: 'replay-mismatch', engine: engine ?? '?', was: expect, is }
}
