import { shallow } from 'zustand/shallow'

import type { Session } from '../session/session.ts'
import { type AppState, isRunPrivate } from '../session/store/app-state.ts'
import { screenStateToUrlHash, urlHashToDestination, type UrlScreenState } from './page-url.ts'
import { viewToUrlFields } from '../session/url/format-url.ts'
import type { UrlDestination } from '../session/url/url-destination.ts'
import { isPlayingOrHidden, selectPlaybackMode } from '../session/modes/modes.ts'
import { hasActions } from '../session/kept/kept-run.ts'
import { pickUrlSettings } from '../session/url/url-keys.ts'

/** Safari throws after 100 history updates in 10 seconds. Updates beyond this rate wait. */
const RATE_LIMIT = { updates: 60, perMs: 10_000 }

/**
 * Keeps the URL and the screen equal, in both directions. This is the only code that writes to the browser history. An embed follows its
 * URL but never changes it.
 * @param first The URL at page load. The session was created with its run and view.
 */
export function startRouter(session: Session, first: UrlDestination): void {
  const { store, story, modes, tour } = session
  /** The URL that was applied last, even if the user has left its page since. */
  let latest = first
  /** The same, until the user leaves its page. */
  let current: UrlDestination | null = first
  /** The hash that was last read or written. If `location.hash` differs, a `hashchange` event is on its way. */
  let knownHash = location.hash
  /** The `urlInputs` at the last read or write, or null while a URL is being applied. */
  let synced: readonly unknown[] | null = null
  let visit = store.getState().visit
  let recentUpdates: number[] = []
  let isScheduled = false
  let isYielding = false

  const screen = (): UrlScreenState => ({
    state: store.getState(),
    story: story.getSnapshot(),
    isInTour: tour.getState().isActive,
    isPlaying: isPlayingOrHidden(modes.getSnapshot()),
    playhead: session.playhead(),
  })

  async function show(to: UrlDestination, isFirst: boolean): Promise<void> {
    current = latest = to
    synced = null
    store.setState({ isOpeningUrl: true })
    const isReady = session.dispatch({ type: 'openUrl', to, runId: readHistoryRunId(), isFirst })
    const isUntouched = watchUserInput()
    await isReady.finally(() => {
      if (latest === to) store.setState({ isOpeningUrl: false })
    })
    // The URL stays as it was typed, unless it has opened a kept run, or the user or a script changed something while it was loading.
    const inputs = isUntouched() && !hasActions(store.getState().run) ? urlInputs(screen()) : []
    if (current !== to) return
    synced = inputs
    schedule()
  }

  function write(now: UrlScreenState, method: 'pushState' | 'replaceState'): void {
    synced = urlInputs(now)
    const hash = screenStateToUrlHash(now, latest.url)
    const { article } = readHistoryState()
    recentUpdates.push(performance.now())
    try {
      history[method](
        {
          run: now.state.kept.id,
          article:
            article === null || now.state.route.page !== 'story'
              ? null
              : {
                  ...article,
                  distance: article.distance && article.distance + Number(method === 'pushState'),
                },
        } satisfies HistoryState,
        '',
        `${location.href.split('#', 1)[0]}${hash && `#${hash}`}`,
      )
    } catch {
      // The document has no URL of its own, as in a `srcdoc` frame.
    }
    knownHash = location.hash
  }

  const isWritable = (): boolean => first.url.embed === null && location.hash === knownHash

  function sync(hasYielded = false): void {
    isScheduled = false
    if (hasYielded) isYielding = false
    const now = screen()
    const isNewEntry = now.state.visit !== visit
    // A browser lists every URL among the visited pages, so a drag writes only its result.
    if (!isNewEntry && selectPlaybackMode(modes.getSnapshot()) === 'scrubbing') return
    if (!isWritable() || (!isNewEntry && (synced === null || shallow(synced, urlInputs(now))))) return
    recentUpdates = recentUpdates.filter((time) => performance.now() - time < RATE_LIMIT.perMs)
    if (!isNewEntry && recentUpdates.length >= RATE_LIMIT.updates) {
      isScheduled = true
      return void setTimeout(sync, 250)
    }
    // Compressing a run is slow, and an action's first frame has enough to do.
    if (!isNewEntry && !hasYielded && session.clock().isAdvancing) {
      if (!isYielding) setTimeout(sync, 0, true)
      isYielding = true
      return
    }
    visit = now.state.visit
    if (isNewEntry) current = null
    write(now, isNewEntry ? 'pushState' : 'replaceState')
  }

  /** One user action changes the store and the machines several times. The URL gets the result. */
  function schedule(): void {
    if (!isScheduled) queueMicrotask(sync)
    isScheduled = true
  }

  store.subscribe(schedule)
  story.subscribe(schedule)
  modes.subscribe(schedule)
  tour.subscribe(schedule)
  addEventListener('hashchange', () => {
    knownHash = location.hash
    const to = urlHashToDestination(knownHash)
    // The layout of an embed and the origins it trusts are fixed at page load.
    const frame = ({ url, view }: UrlDestination): string => JSON.stringify([view.embed, url.allow])
    if (frame(to) === frame(first)) void show(to, false)
    else location.reload()
  })
  if (first.route.page === 'story' && isWritable()) rememberArticle()
  void show(first, true)
}

/** Returns the ID of the run that the current history entry showed, or null. It survives a reload, but is not part of a link. */
export function readHistoryRunId(): string | null {
  return readHistoryState().run
}

/** Saves the way back in a new history entry, if a link in one of the guide's static pages has led to it. */
function rememberArticle(): void {
  const { referrer } = document
  if (
    history.state !== null ||
    referrer === '' ||
    !referrer.startsWith(new URL('guide/', location.href).href)
  )
    return
  const article = { url: referrer, distance: history.length > 1 ? 1 : null }
  history.replaceState({ run: null, article } satisfies HistoryState, '')
}

/** Goes back to the article whose link has opened the story. Returns false if none has. */
export function returnToArticle(): boolean {
  const { article } = readHistoryState()
  if (article === null) return false
  // Going back also restores the scroll position.
  if (article.distance === null) location.assign(article.url)
  else history.go(-article.distance)
  return true
}

interface HistoryState {
  readonly run: string | null
  /**
   * The article that has opened the app, until the user goes to a page that is not a story. `distance` counts the history
   * entries back to it, and is null in a new tab.
   */
  readonly article: { readonly url: string; readonly distance: number | null } | null
}

function readHistoryState(): HistoryState {
  return { run: null, article: null, ...(history.state as Partial<HistoryState> | null) }
}

/** Returns the values that `screenStateToUrlHash` depends on. The playhead counts only while it rests. */
function urlInputs({ state, story, isInTour, isPlaying }: UrlScreenState): readonly unknown[] {
  const { route, view, run, playback, moment }: AppState = state
  const isResting = !isPlaying && story.phase !== 'playing'
  return [
    ...Object.values(pickUrlSettings(view, 'display')),
    view.isDetailsOpen,
    JSON.stringify(viewToUrlFields(view)),
    ...[route, state.kept.id, view.showsSideView, isInTour, isRunPrivate(state)],
    ...[run.recording, playback.speed, isPlaying, story.phase, story.context.settings],
    ...[
      story.context.source,
      story.context.step,
      story.context.answer,
      story.context.part,
      story.context.student,
    ],
    ...(isResting ? [moment?.pos.at, moment?.pos.seq] : []),
  ]
}

/** Returns a function that stops watching, and returns true if the user has not pressed anything since this call. */
function watchUserInput(): () => boolean {
  const watch = new AbortController()
  for (const type of ['click', 'keydown'])
    addEventListener(type, () => watch.abort(), { signal: watch.signal, capture: true })
  return () => {
    const isUntouched = !watch.signal.aborted
    watch.abort()
    return isUntouched
  }
}
