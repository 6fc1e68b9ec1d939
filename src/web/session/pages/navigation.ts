/** Goes from page to page. A page with another run gets a new session, or the one that has been waiting for it. */
import type { StoreApi } from 'zustand/vanilla'

import { getTranslator } from '../../../i18n/translator.ts'
import { FULL_DETAIL_LEVEL } from '../../../model/frames/layers.ts'
import type { Pos } from '../../../model/position.ts'
import { withNormalTimeouts } from '../../../model/recording/config.ts'
import {
  createPlaygroundRecording,
  DEFAULT_RECORDING,
  PLAYGROUND_START_POS,
} from '../../../model/recording/default-recordings.ts'
import { findTakeOver, type Recording } from '../../../model/recording/recording.ts'
import { readCapabilities } from '../capabilities.ts'
import type { Command, CommandHandlers, CommandOutcome } from '../commands/command.ts'
import { prepareLoad } from '../commands/run-handlers.ts'
import { isPlayingOrHidden } from '../modes/modes.ts'
import type { Opening, RunSession } from '../run-session.ts'
import {
  type IdentifiedRun,
  isRunPrivate,
  type KeptWhatIf,
  type RunOwner,
  type UiViewState,
} from '../store/app-state.ts'
import { changeView } from '../store/change-view.ts'
import { getStoryCaptionAt } from '../story/story-position.ts'
import { takeOverStory } from '../story/take-over.ts'
import type { TourState } from '../tour.ts'
import { applyUrl, toUrlOpening } from '../url/open-url.ts'
import { pickUrlSettings } from '../url/url-keys.ts'
import { createKeptRun, identify } from '../work/kept-run.ts'
import type { KeptRuns } from '../work/kept-runs.ts'
import { toLoadArguments } from '../work/run-keeper.ts'
import { createWhatIfRun } from '../work/what-if.ts'
import { getPage, isDemoRoute, isPlaygroundRoute, type PageSpec, routeToStoryPage } from './pages.ts'
import { LEARN_ROUTE, PLAYGROUND_ROUTE, type Route } from './route.ts'
import { canWait, followActor, getRunId, listSessions, type Screen } from './screen.ts'
import { showPage, type StoryEntry } from './show-page.ts'

interface NavigatorDeps {
  readonly screen: Screen
  readonly runs: KeptRuns
  readonly tour: StoreApi<TourState>
  readonly createRunSession: (opening: Opening) => RunSession
  /** Goes back to the page outside the app that has opened the story. Returns false if none has. */
  readonly leaveApp: (() => boolean) | undefined
}

/** The page from which the reader has opened a story, or several in a row. */
interface StoryOrigin {
  readonly route: Route
  readonly storyId?: string
  /** Called if the reader goes from there straight back to this session. */
  readonly onReturn?: { readonly session: RunSession; readonly call: () => void } | undefined
}

/** Creates the handlers of the commands that change the page. `app/router.ts` records each change in the browser's history. */
export function createNavigator({ screen, runs, tour, createRunSession, leaveApp }: NavigatorDeps) {
  const shown = (): RunSession => screen.getSnapshot().context.shown
  const state = () => shown().store.getState()
  const playsByDefault = (): boolean => state().view.motion === 'full'
  /** A figure keeps its session until its URL changes, because its control bar starts over in it. */
  const isFigure = (): boolean => !readCapabilities(shown()).canNavigate
  let origin: StoryOrigin | null = null

  /** The runs of the demos that the reader has taken over, which closing another demo passes over. */
  const demoRunIds = new Set<string>()
  /** The sessions that have been on screen and have not been disposed of. */
  const sessions = new Set([shown()])

  /** Disposes of the sessions that are neither on screen nor waiting, except one. */
  const disposeOfOthers = (except?: RunSession): void => {
    const kept = [...listSessions(screen.getSnapshot().context), except]
    for (const session of sessions) if (!kept.includes(session) && sessions.delete(session)) session.dispose()
  }

  /** Puts a session on screen, with the settings that outlive a run. */
  const show = (next: RunSession, isNewEntry: boolean, display = pickDisplay(state().view)): void => {
    const { visit, isOpeningUrl } = state()
    shown().leave()
    next.frames.continueFrom(shown().frames)
    next.store.setState({ visit: visit + Number(isNewEntry), isOpeningUrl })
    changeView(next.store, display)
    next.enter()
    sessions.add(next)
    screen.send({ type: 'SHOW', session: next })
    if (state().route.page === 'story') return
    if (origin?.onReturn?.session === next) origin.onReturn.call()
    origin = null
  }

  const showWaiting = (...how: Parameters<typeof show>): void => {
    show(...how)
    disposeOfOthers()
  }

  /** Opens a new session. If the worker rejects a run for the playground, the previous session comes back and shows why. */
  const open = async (opening: Opening, isNewEntry: boolean): Promise<CommandOutcome> => {
    const fallback = isPlaygroundRoute(opening.route) ? shown() : undefined
    const next = createRunSession({ ...opening, view: { ...pickDisplay(state().view), ...opening.view } })
    show(next, isNewEntry, {})
    disposeOfOthers(fallback)
    await next.commands.settle()
    const { status } = next.store.getState()
    if (status.kind === 'failed' && status.error !== null && fallback !== undefined && shown() === next) {
      show(fallback, false)
      fallback.notices.showError(status.error)
    }
    disposeOfOthers()
    const { notice } = state()
    return notice === null ? {} : { notice }
  }

  /** Changes the page of the session on screen. */
  const turnTo = (route: Route, entry?: StoryEntry): void => {
    if (!isSameHistoryEntry(state().route, route)) shown().store.setState({ visit: state().visit + 1 })
    changeView(shown().store, { slide: null })
    showPage(shown(), route, entry)
  }

  const findSession = (id: string | null | undefined): RunSession | undefined =>
    listSessions(screen.getSnapshot().context).find((one) => canWait(one) && getRunId(one) === id)

  /** Shows a kept run in the playground, or without one the default cluster. */
  const returnTo = async (run: IdentifiedRun | undefined, isNewEntry = true): Promise<void> => {
    const waiting = findSession(run?.id)
    if (waiting !== undefined) return showWaiting(waiting, isNewEntry)
    const fresh = createKeptRun(null, DEFAULT_RECORDING, PLAYGROUND_START_POS, playsByDefault())
    await open({ route: PLAYGROUND_ROUTE, run: run ?? identify(fresh) }, isNewEntry)
  }

  /** Plays another run in the playground, in the view and at the speed of the one on screen. */
  const replaceRun = async (run: IdentifiedRun, more: Partial<Opening> = {}, isNewEntry = true) => {
    const { view, playback, run: left } = state()
    if (left.isLive) {
      shown().notices.showError({ why: 'live-run' })
      return {}
    }
    if (isFigure()) return replaceFigureRun(run)
    // These can name a private key or member, which must not reach the new run's URL.
    const unnamed = isRunPrivate(state()) && { selection: null, serverLog: null }
    const carried = { ...view, ...unnamed, detail: FULL_DETAIL_LEVEL, slide: null, ...more.view }
    return open({ route: PLAYGROUND_ROUTE, run, speed: playback.speed, ...more, view: carried }, isNewEntry)
  }

  const replaceFigureRun = async ({ value }: IdentifiedRun): Promise<CommandOutcome> => {
    const { player, run, modes, store } = shown()
    player.send({ type: 'CLOSE' })
    turnTo(PLAYGROUND_ROUTE)
    changeView(store, { detail: FULL_DETAIL_LEVEL })
    if (value.isPlaying) modes.send({ type: 'PLAY' })
    if (await run.load(...toLoadArguments(value))) setWhatIf(value.whatIf)
    return {}
  }

  /** Records whether the run that has replaced a figure's is a what-if. */
  const setWhatIf = (whatIf?: KeptWhatIf): void =>
    shown().store.setState(({ kept }) => ({ kept: { ...kept, whatIf } }))

  const startRun = (owner: RunOwner, recording: Recording, at: Pos | null) =>
    replaceRun(identify(createKeptRun(owner, recording, at, playsByDefault())))

  const navigate = async (route: Route, entry: StoryEntry = {}): Promise<void> => {
    const { route: from } = state()
    const isPlayground = isPlaygroundRoute(route)
    // The run of a recorded story must not outlive it, because nothing else locks it.
    if (isFigure() && isPlayground && readCapabilities(shown()).isRunRecorded)
      return void (await startRun(null, DEFAULT_RECORDING, PLAYGROUND_START_POS))
    if (isFigure()) {
      shown().player.send({ type: 'CLOSE' })
      if (isPlayground) return turnTo(route)
      setWhatIf()
      shown().modes.send({ type: 'FORGET_PAUSE' })
      if (isDemoRoute(route)) shown().player.send({ type: 'SPEED', speed: 'auto' })
      return turnTo(route, entry)
    }
    const isNewEntry = !isSameHistoryEntry(from, route)
    if (!isNewEntry && route.page !== 'story' && !isDemoRoute(route)) return turnTo(route)
    if (isPlayground) return isDemoRoute(from) ? closeDemo() : returnTo(runs.findLast())
    const { context } = shown().story.getSnapshot()
    const previousLayers = getStoryCaptionAt(context.story, context)?.layers
    // A page that brings its own run later, or shows none, needs no more than a cluster at rest.
    const at = getPage(route.page).run === 'preview' ? PLAYGROUND_START_POS : null
    const run = identify(createKeptRun('other', DEFAULT_RECORDING, at, playsByDefault()))
    await open({ route, run, entry: { previousLayers, ...entry } }, isNewEntry)
  }

  const closeDemo = (isNewEntry = true): Promise<void> =>
    isFigure()
      ? navigate(PLAYGROUND_ROUTE)
      : returnTo(
          runs.findLast(({ id }) => !demoRunIds.has(id)),
          isNewEntry,
        )

  /** Turns a demo that the reader has interrupted into free play on its cluster, and reports one that has failed to load. */
  const endStoppedDemo = async (): Promise<void> => {
    const { phase, context } = shown().story.getSnapshot()
    if (context.source?.kind !== 'demo') return
    demoRunIds.add(state().kept.id)
    if (phase === 'takenOver') return context.hasAppeared ? turnTo(PLAYGROUND_ROUTE) : closeDemo()
    if (phase !== 'failed' || isFigure()) return
    // With a new history entry, Back would open the demo again, and fail again.
    await closeDemo(false)
    shown().notices.showError({ why: 'message', text: context.problem ?? '' })
  }
  followActor(screen, ({ story }) => story).subscribe(({ phase, context }) => {
    if (context.source?.kind === 'demo' && (phase === 'takenOver' || phase === 'failed'))
      shown().commands.followUp(endStoppedDemo)
  })

  const storyParent = (): PageSpec['storyParent'] => {
    const { route } = state()
    if (route.page !== 'story' || route.source.id !== origin?.storyId) return undefined
    return getPage(origin.route.page).storyParent
  }

  const returnToRun = async ({ run: chosen }: Omit<Command<'returnToRun'>, 'type'>): Promise<void> => {
    const run = chosen ?? runs.findOwn() ?? runs.findLast(({ value }) => value.owner === null)
    if (isFigure() && run !== undefined) return void (await replaceFigureRun(run))
    await returnTo(run && runs.protect(run))
    if (run === undefined || !('isOutdated' in run) || run.isOutdated !== true) return
    const text = getTranslator(state().view.lang)('shell.outdatedRun')
    shown().notices.show('info', text, { staysUntilAction: true })
  }

  const handlers = {
    navigate: ({ route }) => {
      const isEntering = route.page === 'story' && state().route.page !== 'story'
      if (isEntering) origin = { route: LEARN_ROUTE }
      return navigate(route)
    },
    openStory: ({ source, step, onReturn, lookup }) => {
      const [route, { route: from }] = [routeToStoryPage(source, step), state()]
      if (route.page === 'story' && from.page !== 'story')
        origin = {
          route: isDemoRoute(from) ? PLAYGROUND_ROUTE : from,
          storyId: source.id,
          onReturn: onReturn && { session: shown(), call: onReturn },
        }
      return navigate(route, { lookup })
    },
    exploreStory: () =>
      shown().story.getSnapshot().context.hasAppeared
        ? takeOverStory(shown(), () => {
            shown().player.send({ type: 'CLOSE' })
            turnTo(PLAYGROUND_ROUTE)
          })
        : navigate(PLAYGROUND_ROUTE),
    closeStory: async ({ to }) => {
      const { route } = state()
      if (isDemoRoute(route)) return closeDemo()
      if (route.page !== 'story') return
      // Other figures have no page to return to.
      if (isFigure() && storyParent() === undefined) return navigate(PLAYGROUND_ROUTE)
      if (to === undefined && origin === null && leaveApp?.() === true) return
      await navigate(to ?? origin?.route ?? LEARN_ROUTE)
    },
    openUrl: async ({ to, runId }) => {
      tour.setState({ isActive: to.isInTour })
      const display = { ...pickDisplay(state().view), ...pickUrlSettings(to.view, 'display') }
      const waiting = isPlaygroundRoute(to.route) && findSession(runId)
      if (waiting) return showWaiting(waiting, false, display)
      if (!isStepOfOpenStory(to.route, shown()) || to.url.recording !== null) {
        shown().keeper.save()
        if (to.route.page === 'story' && state().route.page !== 'story')
          origin = to.route.resumes || runs.findLast() === undefined ? null : { route: LEARN_ROUTE }
        return void (await open(toUrlOpening(to, runId, runs), false))
      }
      changeView(shown().store, { ...display, selection: to.view.selection, slide: to.url.slide })
      shown().story.send({ type: 'GO', step: to.route.step })
      applyUrl(shown(), to)
    },
    returnToRun,
    whatIf: async ({ change }) => {
      const next = await createWhatIfRun(shown(), change)
      // The answer is in the list.
      return next === null ? {} : replaceRun(next, { view: { isListOpen: true, selection: null } })
    },
    startRun: ({ recording, at }) => startRun('mine', recording, at ?? null),
    resetRun: async () => {
      const { run, kept } = state()
      if (run.recording === null) return {}
      const { seed, config } = run.recording
      const normal = findTakeOver(run.recording) === null ? config : withNormalTimeouts(config)
      const fresh = isRunPrivate({ run }) ? DEFAULT_RECORDING : createPlaygroundRecording(seed, normal)
      return startRun(kept.owner, fresh, PLAYGROUND_START_POS)
    },
    load: async (command) => {
      const session = shown()
      const prepared = await prepareLoad(session, command)
      if (prepared === null) return {}
      const { recording, at, scriptLines } = prepared
      // A figure, a story and an editor own their run. In the playground, the run on screen may be the reader's.
      if (isFigure() || ['story', 'preview'].includes(getPage(state().route.page).run)) {
        if (await session.run.load(recording, at, command.options)) setWhatIf()
        return { scriptLines }
      }
      const run = identify(createKeptRun(null, recording, at, isPlayingOrHidden(session.modes.getSnapshot())))
      const more = { options: command.options }
      return { ...(await replaceRun(run, more, !isPlaygroundRoute(state().route))), scriptLines }
    },
  } satisfies Partial<CommandHandlers>
  return { handlers, storyParent }
}

/** Returns true if both routes belong to one history entry, such as two steps of a story, or two demos in a row. */
export function isSameHistoryEntry(a: Route, b: Route): boolean {
  if (a.page !== 'story' || b.page !== 'story') return a.page === b.page && isDemoRoute(a) === isDemoRoute(b)
  return (['kind', 'id', 'list', 'version'] as const).every((key) => a.source[key] === b.source[key])
}

/** Beyond the loaded steps, only opening the story again finds its last step or its task. */
function isStepOfOpenStory(route: Route, { store, story }: RunSession): route is Route<'story'> {
  if (route.page !== 'story' || !isSameHistoryEntry(store.getState().route, route)) return false
  const { phase, context } = story.getSnapshot()
  return phase === 'here' && context.story?.steps[route.step] !== undefined
}

/** Returns the view settings that belong to the page, and not to a run. */
function pickDisplay(view: UiViewState): Partial<UiViewState> {
  const { theme, lang, motion, simplifiesLessons, present, embed, showsFirstActionHint, clientForm } = view
  return { theme, lang, motion, simplifiesLessons, present, embed, showsFirstActionHint, clientForm }
}
