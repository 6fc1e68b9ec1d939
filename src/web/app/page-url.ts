import { GREETED_AT, GREETING } from '../../model/recording/opening.ts'
import { comparePos } from '../../model/position.ts'
import { EVERYTHING, LISTS } from '../../model/protocol/view/signs.ts'
import { chooseRun, parseHash, viewOf } from '../api/url-state.ts'
import { browserView } from '../session/browser-view.ts'
import type { StoryState } from '../session/machines/story-machine.ts'
import type { AppState, ViewState } from '../session/store/app-state.ts'
import { NOTHING_SHARED, writeHash, type ShareState } from '../session/store/share-state.ts'
import { runInAddress } from '../session/store/short-address.ts'
import { knowsAll } from '../ui/tour/show-all.ts'
import { parseRoute, routeSpec } from './routes.tsx'

/** Everything that a URL asks the page to show. */
export type Destination = ReturnType<typeof readUrl>

/** Parses a URL hash, with or without `#`. Every setting that it omits gets its default, so the result never depends on the previous page. */
export function readUrl(hash: string) {
  const { state: url, notes, refusals } = parseHash(hash)
  const isEmpty = hash.length < 2
  const run = isEmpty ? { recording: GREETING, at: GREETED_AT, notes: [], refusals: [] } : chooseRun(url)
  const seenSteps = isEmpty && !knowsAll() ? [] : url.tour
  const view = {
    ...browserView(),
    lens: isEmpty ? 'guide' : 'log',
    selection: null,
    present: false,
    opening: seenSteps === null ? null : { told: seenSteps, over: null },
    shown: seenSteps === null ? EVERYTHING : LISTS,
    ...viewOf(url),
  } satisfies Partial<ViewState>
  return {
    url,
    isEmpty,
    route: parseRoute(url),
    recording: run.recording,
    at: run.at,
    view,
    play: url.play ?? (url.embed === null && view.motion !== 'reduced'),
    notes: [...notes, ...run.notes],
    refusals: [...refusals, ...run.refusals],
  }
}

/** The state that the URL has to reproduce. */
export interface Screen {
  readonly state: AppState
  readonly story: StoryState
  readonly isPlaying: boolean
}

/**
 * Returns the URL hash, without `#`, that reproduces a screen: the inverse of `readUrl`. It omits any run that comes from opened files or
 * pasted text.
 * @param opened The URL that the page was opened with. Its display settings stay in the URL, with their current values.
 */
export function printUrl(screen: Screen, opened: ShareState): string {
  const { route, view, run, playback } = screen.state
  const defaults = browserView()
  const display = <K extends keyof typeof defaults>(key: K): ViewState[K] | null =>
    opened[key] !== null || view[key] !== defaults[key] ? view[key] : null
  const spec = routeSpec(route)
  const url: ShareState = {
    ...NOTHING_SHARED,
    ...spec.print(route),
    lang: display('lang'),
    theme: display('theme'),
    motion: display('motion'),
    present: view.present,
    allow: opened.allow,
  }
  if (spec.run !== 'user') {
    const keys = spec.run === 'story' ? storyRunKeys(screen) : {}
    // A short story link reads better without the version.
    return writeHash({ ...url, ...keys }).replace('recording' in keys ? '' : 'v=1&', '')
  }
  const tour = view.opening?.over === null ? view.opening.told : null
  if (tour !== null && run.acts.length === 0 && opened.tour === null && writeHash(url) === 'v=1') return ''
  const lens = view.lens === (route.page === 'editor' ? 'guide' : 'log') ? null : view.lens
  if (run.recording === null || isPrivate(screen.state)) return writeHash({ ...url, lens })
  const speed = tour !== null || playback.speed === 'director' ? null : playback.speed
  return writeHash({ ...url, ...runInAddress(run.recording), ...playheadKeys(screen), lens, speed, tour })
}

/** Returns the URL keys for what the user has changed in a story: its run, the playhead or the panel. */
function storyRunKeys(screen: Screen): Partial<ShareState> {
  const { view, run, moment } = screen.state
  const { story, step, lifted, resumes, settings, drawn } = screen.story.context
  if (story === null || drawn !== null || moment === null || run.recording === null) return {}
  const lens = view.subject ? null : view.lens
  if (isPrivate(screen.state)) return { lens }
  // A step that shows the history of a key selects that key itself.
  const shown = { lens, selection: view.subject && view.selection?.kind === 'key' ? null : view.selection }
  const changed = { recording: run.recording, ...playheadKeys(screen), lens }
  if (screen.story.matches('away')) return { ...changed, step: step + 1 }
  if (story.task === null || !(screen.story.hasTag('tried') || lifted !== null)) return shown
  const hasWaited = !screen.isPlaying && comparePos(moment.pos, story.task.begins) !== 0
  const isAttempt =
    resumes || hasWaited || lifted !== null || run.acts.length > 0 || Object.keys(settings).length > 0
  return isAttempt ? { ...changed, step: null, revealedAt: lifted } : shown
}

function playheadKeys({ state: { moment, view }, isPlaying }: Screen): Partial<ShareState> {
  const playsByDefault = view.motion !== 'reduced'
  return {
    at: moment?.pos ?? null,
    play: isPlaying && playsByDefault ? null : isPlaying,
    selection: view.selection,
  }
}

function isPrivate({ view, run }: AppState): boolean {
  return view.privateOpen || view.isRunPasted || run.recording?.config.dataDirs !== undefined
}
