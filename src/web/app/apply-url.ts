import { waitFor } from 'xstate'

import type { UndoPoint } from '../../model/protocol/messages.ts'
import { isStoryRecorded, waitForStoryLoaded } from '../session/story/story-machine.ts'
import { isSameHistoryEntry } from '../session/pages/navigation.ts'
import type { Session } from '../session/session.ts'
import type { AppState } from '../session/store/app-state.ts'
import type { UrlDestination } from './page-url.ts'
import type { UrlHashParams } from '../session/url/format-url.ts'
import { getPage } from '../session/pages/pages.ts'
import { computeLinkFingerprint, isSameLinkFingerprint } from '../../model/recording/link-fingerprint.ts'

/** Returns the undo stack saved with the current history entry. It survives a reload, but is not part of a shared link. */
export function undoStackFromHistoryState(): readonly UndoPoint[] {
  return (history.state as { undo?: readonly UndoPoint[] } | null)?.undo ?? []
}

/**
 * Makes the session show a URL. The route changes synchronously, and the promise resolves when the run is on screen too.
 * @param isFirst True at page load, when the session already has the URL's run.
 * @param isCurrent Returns false once the user has gone elsewhere.
 */
export async function applyUrl(
  session: Session,
  { url, route, recording, at, view, isInTour, play, warnings, errors }: UrlDestination,
  isFirst: boolean,
  isCurrent: () => boolean,
): Promise<void> {
  const { store, story } = session
  const { run, opensTaskPanel } = getPage(route.page)
  const hasRun = run === 'user' || (run === 'story' && url.recording !== null)
  const undo = undoStackFromHistoryState()
  const load = (): Promise<void> => session.load(recording, at, { undo })
  const from = store.getState().route
  const isNextStep =
    route.page === 'story' &&
    isSameHistoryEntry(from, route) &&
    !hasRun &&
    story.getSnapshot().hasTag('narrating')

  if (isNextStep) {
    const { lang, theme, motion, present, selection } = view
    session.setView({ lang, theme, motion, present, selection })
    story.send({ type: 'GO', step: route.step })
  } else if (!isFirst) {
    // The previous story must not react to the new run.
    story.send({ type: 'LEAVE' })
    session.player.send({ type: 'CLOSE' })
    session.tour.setState({ isActive: isInTour })
    session.setView(view)
    session.chooseSpeed(url.speed ?? 'auto')
  }
  // The worker answers in order, but a story reads the attempt from the store, so the attempt must arrive first.
  const isAttempt = route.page === 'story' && route.resumes
  if (isAttempt && !isFirst) {
    await load()
    if (!isCurrent()) return
  }
  if (!isNextStep) session.navigate(route)
  if (url.option !== null) story.send({ type: 'SLIDE', index: url.option - 1 })
  if (warnings.length > 0) console.info(`etcdscope: ${warnings.join(' ')}`)
  if (errors.length > 0) session.showError({ why: 'several', all: errors })

  if (run === 'story') await waitForStoryLoaded(story)
  if (!isCurrent()) return
  // The story has just loaded its own run, but the URL has the user's changed copy of it.
  const hasDiverged = hasRun && story.getSnapshot().matches('here') && !isStoryRecorded(story.getSnapshot())
  if (hasDiverged) story.send({ type: 'DIVERGE' })
  if (hasDiverged || (run === 'user' && !isFirst)) await load()
  else await session.loaded()
  if (!isCurrent()) return
  // The previous run may not have had this member, or had another leader.
  if (!isFirst && view.inside !== null) session.setView({ inside: view.inside })
  if (url.panel !== null && url.embed === null && (run === 'story' || (hasRun && opensTaskPanel)))
    session.setView({ panel: url.panel })
  if (run === 'story' && url.selection !== null) session.select(url.selection)
  if (!hasRun) return
  if (!isFirst || run === 'story') {
    if (play) session.play()
    else session.pause()
  }
  verifyLinkFingerprint(session, url)
  if (url.demo !== null && route.page === 'playground') {
    await session.playDemo(url.demo)
    if (!play) session.pause()
    // A figure is revealed once it is ready, and a demo's first view may have yet to load.
    if (url.embed !== null)
      await waitFor(session.player, (now) => !now.matches('rewinding') && !now.matches('seeking'))
  }
}

/** Warns the user if a shared link replays to a different state than it did for its author. The link still loads. */
export function verifyLinkFingerprint(
  session: Session,
  { recording, at, engine, expect }: UrlHashParams,
): void {
  if (recording === null || at === null || expect === null) return
  const verify = ({ moment }: AppState): void => {
    const is = moment === null ? expect : computeLinkFingerprint(moment.world)
    if (!isSameLinkFingerprint(expect, is))
      session.showError({ why: 'replay-mismatch', engine: engine ?? '?', was: expect, is })
  }
  const now = session.store.getState()
  if (isMomentReady(now)) return verify(now)
  const stop = session.store.subscribe((state) => {
    if (!isMomentReady(state)) return
    stop()
    verify(state)
  })
}

function isMomentReady({ moment, status }: AppState): boolean {
  return moment !== null && status.kind === 'ready'
}
