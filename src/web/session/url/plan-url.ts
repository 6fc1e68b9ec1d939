/** Plans the steps that open a URL. `apply-url.ts` executes them. */
import type { PlaybackSpeed } from '../../../playback/playhead.ts'
import { isSameHistoryEntry } from '../pages/navigation.ts'
import { getPage, getShownRoute, isDemoRoute } from '../pages/pages.ts'
import type { Route } from '../pages/route.ts'
import type { AppState, UiViewState } from '../store/app-state.ts'
import type { StoryMachineEvent } from '../story/story-machine.ts'
import type { StoryState } from '../story/story-state.ts'
import { stageFromUrl } from './parse-url.ts'
import type { UrlDestination } from './url-destination.ts'
import { pickUrlSettings } from './url-keys.ts'

export type UrlStep =
  /** Keeps the playground's run with its view, before the URL changes either. */
  | { readonly do: 'set-aside' }
  /** Ends the story, the steps and the tour of the previous page, which must not react to the new run. */
  | { readonly do: 'leave-page' }
  | { readonly do: 'set-view'; readonly view: Partial<UiViewState> }
  | { readonly do: 'set-speed'; readonly speed: PlaybackSpeed }
  | { readonly do: 'navigate' }
  | { readonly do: 'send-to-story'; readonly event: StoryMachineEvent }
  /** Shows the URL's errors, and logs its warnings. */
  | { readonly do: 'report-errors' }
  /** With `overStory`, only if a story has just loaded a run of its own that the user can have changed. */
  | { readonly do: 'load-run'; readonly overStory?: true }
  /** Waits for the page to load. If the user leaves it first, the remaining steps are dropped. */
  | { readonly do: 'settle' }
  /** Goes to the answer and the time that the URL names within the story's step. */
  | { readonly do: 'seek-in-step' }
  /** Sets whether a demo plays once it has loaded. */
  | { readonly do: 'set-playing' }
  /** Plays or pauses as the buttons do. */
  | { readonly do: 'play-or-pause' }
  /** Warns if a shared moment has replayed to another state than it did for its author. */
  | { readonly do: 'check-replay' }

/** The screen from which a URL is opened. Null at page load, when the session was created with the URL's run and view. */
type Origin = (Pick<AppState, 'route'> & { readonly story: StoryState }) | null

/** Returns the steps that lead to a URL's screen, in order. It is a pure function. */
export function planUrl(to: UrlDestination, from: Origin): readonly UrlStep[] {
  const { route } = to
  if (getPage(route.page).run === 'none')
    return [
      ...when(from !== null, ...leave(to)),
      { do: 'navigate' },
      { do: 'report-errors' },
      { do: 'settle' },
    ]
  const plan =
    route.page === 'story'
      ? planStory(to, route, from)
      : isDemoRoute(route)
        ? planDemo(to, from)
        : planUsersRun(to, from)
  return [...when(from !== null, { do: 'set-aside' }), ...plan]
}

function planUsersRun(to: UrlDestination, from: Origin): readonly UrlStep[] {
  const { route, view } = to
  const isLater = from !== null
  return [
    ...when(isLater, ...leave(to)),
    { do: 'navigate' },
    { do: 'report-errors' },
    ...when(isLater, { do: 'load-run' }),
    { do: 'settle' },
    // The previous run may not have had this member, or had another leader.
    ...when(isLater && view.stage.member !== null, { do: 'set-view', view: { stage: view.stage } }),
    ...when(getPage(route.page).opensTaskPanel === true, ...showPanel(to)),
    ...when(isLater, { do: 'play-or-pause' }),
    { do: 'check-replay' },
  ]
}

/** A demo brings its own view and speed, so only the display changes. */
function planDemo(to: UrlDestination, from: Origin): readonly UrlStep[] {
  return [
    ...when(
      from !== null,
      { do: 'leave-page' },
      { do: 'set-view', view: pickUrlSettings(to.view, 'display') },
    ),
    { do: 'navigate' },
    ...slide(to),
    { do: 'report-errors' },
    ...when(from !== null, { do: 'set-playing' }),
    { do: 'settle' },
    ...when(to.url.answer !== null || to.url.at !== null, { do: 'seek-in-step' }),
    ...when(to.url.at !== null, ...showView(to)),
  ]
}

function planStory(to: UrlDestination, route: Route<'story'>, from: Origin): readonly UrlStep[] {
  const { url, view } = to
  const hasRun = url.recording !== null
  const open: readonly UrlStep[] =
    !hasRun && isStepOfOpenStory(route, from)
      ? [
          {
            do: 'set-view',
            view: { ...pickUrlSettings(view, 'display'), selection: view.selection, slide: url.slide },
          },
          { do: 'send-to-story', event: { type: 'GO', step: route.step } },
        ]
      : [
          // A story reads an attempt from the store, so the attempt must arrive first.
          ...when(from !== null, ...leave(to), ...when(route.resumes, { do: 'load-run' })),
          { do: 'navigate' },
        ]
  return [
    ...open,
    ...slide(to),
    { do: 'report-errors' },
    { do: 'settle' },
    ...when(hasRun, { do: 'load-run', overStory: true }),
    ...when(!hasRun && url.answer !== null, { do: 'seek-in-step' }),
    // A story's step has just set its own view.
    ...showPanel(to),
    ...when(url.selection !== null, { do: 'set-view', view: { selection: url.selection } }),
    ...when(hasRun, ...showView(to)),
    ...when(url.slide !== null, { do: 'set-view', view: { slide: url.slide } }),
    ...when(hasRun, { do: 'play-or-pause' }, { do: 'check-replay' }),
  ]
}

/** Beyond the loaded steps, only opening the story again finds its last step or its task. */
function isStepOfOpenStory(route: Route<'story'>, from: Origin): boolean {
  if (from === null || !isSameHistoryEntry(getShownRoute(from.route, from.story), route)) return false
  return from.story.phase === 'here' && from.story.context.story?.steps[route.step] !== undefined
}

function leave({ url, view }: UrlDestination): readonly UrlStep[] {
  return [{ do: 'leave-page' }, { do: 'set-view', view }, { do: 'set-speed', speed: url.speed ?? 'auto' }]
}

function slide({ url: { option } }: UrlDestination): readonly UrlStep[] {
  return option === null ? [] : [{ do: 'send-to-story', event: { type: 'SLIDE', index: option - 1 } }]
}

function showView({ url }: UrlDestination): readonly UrlStep[] {
  return url.view === null ? [] : [{ do: 'set-view', view: stageFromUrl(url.view, url) }]
}

function showPanel({ url: { panel, embed } }: UrlDestination): readonly UrlStep[] {
  return panel === null || embed !== null ? [] : [{ do: 'set-view', view: { panel } }]
}

function when(condition: boolean, ...steps: readonly UrlStep[]): readonly UrlStep[] {
  return condition ? steps : []
}
