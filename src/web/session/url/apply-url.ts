import { shallow } from 'zustand/shallow'
import type { StoreApi } from 'zustand/vanilla'

import type { UserError } from '../../../model/errors/user-error.ts'
import { atPhase } from '../../../model/playhead-time.ts'
import { computeLinkFingerprint, isSameLinkFingerprint } from '../../../model/recording/link-fingerprint.ts'
import type { Command } from '../commands/command.ts'
import { setView } from '../methods/view-methods.ts'
import type { Route } from '../pages/route.ts'
import type { SessionParts } from '../session-parts.ts'
import { measureShare } from '../steps/step-timing.ts'
import type { IdentifiedRun, AppState } from '../store/app-state.ts'
import { positionOfStep } from '../story/story-position.ts'
import { isStoryRecorded } from '../story/story-state.ts'
import type { TourState } from '../tour.ts'
import type { LoadRecordingOptions } from '../run/run-manager.ts'
import { isKeptRunPrivate } from '../kept/kept-run.ts'
import type { RunKeeper } from '../kept/run-keeper.ts'
import type { UrlDestination } from './url-destination.ts'
import type { UrlHashParams } from './url-keys.ts'
import { planUrl, type UrlStep } from './plan-url.ts'

interface ApplyUrlDeps extends SessionParts {
  readonly tour: StoreApi<TourState>
  readonly keeper: RunKeeper
  readonly navigate: (route: Route) => Promise<void>
}

/** Handles the `openUrl` command. The route changes synchronously, and the promise resolves when the run is on screen too. */
export async function applyUrl(deps: ApplyUrlDeps, command: Omit<Command<'openUrl'>, 'type'>): Promise<void> {
  const from = command.isFirst ? null : { ...deps.store.getState(), story: deps.story.getSnapshot() }
  for (const step of planUrl(command.to, from)) {
    const outcome = takeStep(step, deps, command)
    if (outcome instanceof Promise && (await outcome) === false) return
  }
}

/** Returns a promise if the step takes time. One that resolves to false ends the plan. */
function takeStep(
  step: UrlStep,
  deps: ApplyUrlDeps,
  { to, runId }: Omit<Command<'openUrl'>, 'type'>,
): unknown {
  const { store, story, player, playback, notices, commands, keeper, tour, navigate } = deps
  switch (step.do) {
    case 'set-aside':
      return keeper.setAside()
    case 'leave-page':
      story.send({ type: 'LEAVE' })
      story.send({ type: 'HAND_BACK' })
      player.send({ type: 'CLOSE' })
      return tour.setState({ isActive: to.isInTour, isComplete: false })
    case 'set-view':
      return setView(store, step.view)
    case 'set-speed':
      return player.send({ type: 'SPEED', speed: step.speed })
    case 'navigate':
      return navigate(to.route)
    case 'send-to-story':
      return story.send(step.event)
    case 'report-errors':
      if (to.warnings.length > 0) console.info(`etcdscope: ${to.warnings.join(' ')}`)
      if (to.errors.length > 0) notices.showError({ why: 'several', all: to.errors })
      return
    case 'load-run':
      if (step.overStory === true) {
        const now = story.getSnapshot()
        if (!['here', 'playing'].includes(now.phase) || isStoryRecorded(now)) return
        story.send({ type: 'TAKE_OVER', at: null })
      }
      return openRun(keeper, keeper.findForUrl(to, runId), {
        progress: to.route.page === 'story' ? 'shown' : 'cancelable',
        ...(step.overStory && { story: 'staged' }),
      })
    case 'settle':
      return commands.settle()
    case 'seek-in-step':
      return seekInStep(deps, to)
    case 'set-playing':
      return playback.setPlaying(to.play)
    case 'play-or-pause':
      return commands.perform({ type: to.play ? 'play' : 'pause' })
    case 'check-replay': {
      const mismatch = findReplayMismatch(store.getState(), to.url)
      if (mismatch !== null) notices.showError(mismatch)
    }
  }
}

/** The URL of a private run says nothing about its screen, so that comes back as it was left, and the plan ends. It also ends if a run that can be canceled has not loaded. */
async function openRun(
  keeper: RunKeeper,
  run: IdentifiedRun,
  options: LoadRecordingOptions,
): Promise<boolean> {
  if (!isKeptRunPrivate(run.value))
    return (await keeper.open(run, options)) || options.progress !== 'cancelable'
  await keeper.resume(run)
  await keeper.restoreView(run)
  return false
}

/** Does nothing if the story has no such answer. A time outside the step's motion leads to its end. */
async function seekInStep(
  { story, player, commands, frames, playback }: ApplyUrlDeps,
  { url, play }: UrlDestination,
): Promise<void> {
  const wanted = { ...positionOfStep(story.getSnapshot().context.step), ...url.answer }
  const steps = player.getSnapshot().context.sequence?.steps ?? []
  const index = steps.findIndex((one) => 'position' in one && shallow(one.position, wanted))
  const step = steps[index]
  if (step === undefined) return
  // The timing of a motion is known only once it has been simulated.
  player.send({ type: 'GO', index })
  if (!(await commands.settle()) || url.at === null || !player.hasMotion(step)) return
  // The middle of an instant stays in that instant when the share is rounded.
  const share = measureShare(step, atPhase(url.at.at, 0.5), frames)
  if (share < 1) player.send({ type: 'SCRUB', index, share })
  await commands.settle()
  playback.setPlaying(play)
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
