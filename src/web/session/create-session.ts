import { createActor } from 'xstate'

import type { PlaybackSpeed } from '../../playback/playhead.ts'
import { createCommandMethods } from './commands/command-methods.ts'
import { CommandQueue } from './commands/command-queue.ts'
import { handleCommand } from './commands/handle-command.ts'
import { createNavigator } from './pages/navigation.ts'
import { PLAYGROUND_ROUTE } from './pages/route.ts'
import { followActor, followMethods, followStore, listSessions, screenMachine } from './pages/screen.ts'
import { createRunSession, type Opening, type RunSession } from './run-session.ts'
import type { WorkerConnection } from './run/worker-connection.ts'
import type { FirstRun } from './session-parts.ts'
import type { Session } from './session.ts'
import type { UiViewState } from './store/app-state.ts'
import { createTourMethods, type TourState } from './tour.ts'
import { applyUrl, toUrlOpening } from './url/open-url.ts'
import { formatSessionLink } from './url/session-link.ts'
import type { UrlDestination } from './url/url-destination.ts'
import { createKeptRun, identify } from './work/kept-run.ts'
import { KeptRuns } from './work/kept-runs.ts'

export interface SessionOptions extends FirstRun {
  /** Starts a worker. */
  readonly spawn: () => Promise<WorkerConnection>
  /** Connects a run to a worker that it may share with the page's other runs. By default, each run spawns its own. */
  readonly connect?: () => Promise<WorkerConnection>
  readonly view: Partial<UiViewState>
  readonly tour?: Partial<TourState>
  /** If true, `recording` is not opened. A feature opens the run with `session.live`. */
  readonly isLive?: boolean
  readonly play: boolean
  /** The URL that `recording` comes from, and the run of its history entry. A kept run may then open in its place. */
  readonly openedUrl?: { readonly to: UrlDestination; readonly runId: string | null } | undefined
  /** Whether the reader's runs are kept in browser storage. */
  readonly isPersistent?: boolean
  readonly speed?: PlaybackSpeed
  /** Main session that this one runs side by side with. This one follows its playhead and shares its playback state. */
  readonly mainSession?: Session
  /** Page URL without the hash, used for links. Defaults to the document's URL. */
  readonly pageUrl?: string
  /** Goes back to the article whose link has opened the story. Returns false if none has. */
  readonly leaveApp?: () => boolean
}

/**
 * Opens a page's first run, and returns the `Session` that follows whichever run is on screen. It is usable at once; the
 * store's `status` reports when it is ready.
 */
export function createSession(options: SessionOptions): Session {
  const { isLive = false, openedUrl, view, speed } = options
  const runs = new KeptRuns(options.isPersistent ?? false)
  const shown = (): RunSession => screen.getSnapshot().context.shown
  let isLoading = true
  // One queue orders the commands of all sessions, and hands each to the one that is on screen in its turn.
  const commands: CommandQueue = new CommandQueue({
    handle: (command, sender) =>
      handleCommand(shown(), { ...shown().handlers, ...navigator.handlers }, command, sender),
    isLoading: () => isLoading,
  })
  const shared = {
    commands,
    runs,
    isLive,
    connect: options.connect ?? options.spawn,
    main: options.mainSession,
  }
  const open = (opening: Opening): RunSession => {
    const session = createRunSession(shared, opening)
    if (opening.url !== undefined) applyUrl(session, opening.url)
    return session
  }
  const first = open(
    openedUrl === undefined
      ? {
          route: PLAYGROUND_ROUTE,
          run: identify(createKeptRun(null, options.recording, options.at, options.play)),
          view,
          speed,
        }
      : { ...toUrlOpening(openedUrl.to, openedUrl.runId, runs), view },
  )
  first.enter()
  const screen = createActor(screenMachine, { input: first }).start()
  const store = followStore(screen, (session) => session.store)
  const story = followActor(screen, (session) => session.story)
  const methods = createCommandMethods(store, commands.dispatch)
  const tourMethods = createTourMethods({ store, story }, isLive, () => methods.resetRun(), options.tour)
  const { leaveApp } = options
  const navigator = createNavigator({
    screen,
    runs,
    tour: tourMethods.tour,
    createRunSession: open,
    leaveApp,
  })
  const updateLoading = (): void => {
    const wasLoading = isLoading
    isLoading = store.getState().status.kind === 'loading' || story.getSnapshot().phase === 'loading'
    if (isLoading !== wasLoading) commands.wake()
  }
  store.subscribe(updateLoading)
  story.subscribe(updateLoading)
  commands.actor.start()

  const session: Session = {
    store,
    story,
    commands: commands.actor,
    modes: followActor(screen, ({ modes }) => modes),
    player: {
      ...followActor(screen, ({ player }) => player),
      ...followMethods(screen, ({ player: { playedShare, hasMotion } }) => ({ playedShare, hasMotion })),
    },
    embed: {
      ...followMethods(screen, ({ embed }) => embed),
      status: followStore(screen, ({ embed }) => embed.status),
    },
    live: first.live,
    runs: {
      listRecent: () => runs.listRecent().filter(({ id }) => id !== store.getState().kept.id),
      hasPrivateRun: () => runs.hasPrivateRun(),
      save: () => shown().keeper.save(),
    },
    ...methods,
    ...tourMethods,
    ...followMethods(screen, (one) => one.methods),
    // A caller may outlive its page, as grading does, so a query that has lost its session goes to the next one.
    query: async (query) => {
      const asked = shown()
      const response = await asked.methods.query(query)
      return !response.ok && response.error.why === 'no-worker' && asked !== shown()
        ? session.query(query)
        : response
    },
    settled: () => commands.whenIdle(),
    storyParent: navigator.storyParent,
    spawnWorker: () => options.spawn(),
    link: (at) => formatSessionLink(session, options.pageUrl, session.currentPos(), at),
    dispose: () => {
      commands.stop()
      for (const one of listSessions(screen.getSnapshot().context)) one.dispose()
    },
  }
  return session
}
