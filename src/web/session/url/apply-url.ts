import type { StoreApi } from 'zustand/vanilla'

import type { UserError } from '../../../model/errors/user-error.ts'
import { DEFAULT_RECORDING } from '../../../model/recording/default-recordings.ts'
import { computeLinkFingerprint, isSameLinkFingerprint } from '../../../model/recording/link-fingerprint.ts'
import type { Command } from '../commands/command.ts'
import { setView } from '../methods/view-methods.ts'
import { isSameHistoryEntry } from '../pages/navigation.ts'
import { getPage, isDemoRoute } from '../pages/pages.ts'
import type { Route } from '../pages/route.ts'
import type { SessionParts } from '../session-parts.ts'
import { type AppState, isRunPrivate } from '../store/app-state.ts'
import { isStoryRecorded } from '../story/story-state.ts'
import type { TourState } from '../tour.ts'
import type { UrlHashParams } from './format-url.ts'

interface ApplyUrlDeps extends SessionParts {
  readonly tour: StoreApi<TourState>
  readonly closeDemo: () => Promise<void>
  readonly navigate: (route: Route) => Promise<void>
}

/** Handles the `openUrl` command. The route changes synchronously, and the promise resolves when the run is on screen too. */
export async function applyUrl(
  { store, story, player, modes, notices, commands, run: manager, tour, navigate, closeDemo }: ApplyUrlDeps,
  { to, undo, isFirst }: Omit<Command<'openUrl'>, 'type'>,
): Promise<void> {
  const { url, route, recording, at, view, isInTour, play, warnings, errors } = to
  const { run, opensTaskPanel } = getPage(route.page)
  // A demo plays in the playground, but on a run of its own.
  const isUsersRun = run === 'user' && !isDemoRoute(route)
  const hasRun = isUsersRun || (run === 'story' && url.recording !== null)
  const load = (): Promise<void> => manager.load(recording, at, { undo })
  const { route: from, parkedRun } = store.getState()
  // The history entry of a run from the user's files names no run, so Back finds it only here.
  if (isUsersRun && recording === DEFAULT_RECORDING && parkedRun !== null && isRunPrivate(parkedRun))
    return closeDemo()
  const isNextStep =
    route.page === 'story' &&
    isSameHistoryEntry(from, route) &&
    !hasRun &&
    story.getSnapshot().phase === 'here' &&
    // Beyond the loaded steps, only opening the story again finds its last step or its task.
    story.getSnapshot().context.story?.steps[route.step] !== undefined

  const { lang, theme, motion, present, selection } = view
  if (isNextStep) {
    setView(store, { lang, theme, motion, present, selection })
    story.send({ type: 'GO', step: route.step })
  } else if (!isFirst) {
    // The previous story must not react to the new run.
    story.send({ type: 'LEAVE' })
    player.send({ type: 'CLOSE' })
    tour.setState({ isActive: isInTour })
    // The view and the speed are parked along with the run that a demo replaces.
    setView(store, isDemoRoute(route) ? { lang, theme, motion, present } : view)
    if (!isDemoRoute(route)) player.send({ type: 'SPEED', speed: url.speed ?? 'auto' })
  }
  // A story reads the attempt from the store, so the attempt must arrive first.
  const isAttempt = route.page === 'story' && route.resumes
  if (isAttempt && !isFirst) await load()
  if (!isNextStep) await navigate(route)
  if (url.option !== null) story.send({ type: 'SLIDE', index: url.option - 1 })
  if (warnings.length > 0) console.info(`etcdscope: ${warnings.join(' ')}`)
  if (errors.length > 0) notices.showError({ why: 'several', all: errors })

  if (isUsersRun && !isFirst) await load()
  if (isDemoRoute(route) && !isFirst) modes.send({ type: play ? 'PLAY' : 'PAUSE' })
  if (!(await commands.settle())) return
  // The story has just loaded its own run, but the URL has the user's changed copy of it.
  const hasDiverged =
    hasRun && ['here', 'playing'].includes(story.getSnapshot().phase) && !isStoryRecorded(story.getSnapshot())
  if (hasDiverged) {
    player.send({ type: 'CLOSE' })
    await load()
  }
  // The previous run may not have had this member, or had another leader.
  if (!isFirst && hasRun && view.stage.member !== null) setView(store, { stage: view.stage })
  if (url.panel !== null && url.embed === null && (run === 'story' || (hasRun && opensTaskPanel)))
    setView(store, { panel: url.panel })
  if (run === 'story' && url.selection !== null) setView(store, { selection: url.selection })
  if (!hasRun) return
  if (!isFirst || run === 'story') await commands.perform({ type: play ? 'play' : 'pause' })
  const mismatch = findReplayMismatch(store.getState(), url)
  if (mismatch !== null) notices.showError(mismatch)
}

/** Returns a warning if a shared link has replayed to a different state than it did for its author, or else null. */
export function findReplayMismatch(
  { moment }: AppState,
  { recording, at, engine, expect }: UrlHashParams,
): UserError | null {
  if (recording === null || at === null || expect === null || moment === null) return null
  const is = computeLinkFingerprint(moment.world)
  return isSameLinkFingerprint(expect, is)
    ? null
    : { why: 'replay-mismatch', engine: engine ?? '?', was: expect, is }
}
