import type { StoreApi } from 'zustand/vanilla'

import type { UserError } from '../../../model/errors/user-error.ts'
import { computeLinkFingerprint, isSameLinkFingerprint } from '../../../model/recording/link-fingerprint.ts'
import type { Command } from '../commands/command.ts'
import { setView } from '../methods/view-methods.ts'
import type { Route } from '../pages/route.ts'
import type { SessionParts } from '../session-parts.ts'
import type { AppState } from '../store/app-state.ts'
import { isStoryRecorded } from '../story/story-state.ts'
import type { TourState } from '../tour.ts'
import type { UrlHashParams } from './url-keys.ts'
import { planUrl, type UrlStep } from './plan-url.ts'

interface ApplyUrlDeps extends SessionParts {
  readonly tour: StoreApi<TourState>
  readonly closeDemo: () => Promise<void>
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
  { store, story, player, modes, notices, commands, run, tour, navigate, closeDemo }: ApplyUrlDeps,
  { to, undo }: Omit<Command<'openUrl'>, 'type'>,
): unknown {
  switch (step.do) {
    case 'unpark-run':
      return closeDemo()
    case 'leave-page':
      story.send({ type: 'LEAVE' })
      story.send({ type: 'HAND_BACK' })
      player.send({ type: 'CLOSE' })
      return tour.setState({ isActive: to.isInTour })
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
      return run.load(to.recording, to.at, { undo, ...(step.overStory === true && { story: 'staged' }) })
    case 'settle':
      return commands.settle()
    case 'set-playing':
      return modes.send({ type: to.play ? 'PLAY' : 'PAUSE' })
    case 'play-or-pause':
      return commands.perform({ type: to.play ? 'play' : 'pause' })
    case 'check-replay': {
      const mismatch = findReplayMismatch(store.getState(), to.url)
      if (mismatch !== null) notices.showError(mismatch)
    }
  }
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
