/**
 * Decides which controls the page shows and which actions the reader may take. Components and the command actor read the answer, and never ask where
 * they run. The **host** is the app, a figure in another page (`view.embed`), or a projector (`view.present`).
 */
import { shallow } from 'zustand/shallow'
import type { StoreApi } from 'zustand/vanilla'

import { hasLayer } from '../../model/frames/layers.ts'
import type { PlaygroundView } from '../../model/view.ts'
import type { ExerciseControl } from '../../story/exercise.ts'
import { getStoryInsideView, replacesCluster } from '../../story/page/side-view.ts'
import { PANEL_IDS, type AppState, type Lock } from './store/app-state.ts'
import {
  getDetailLevel,
  getStoryMode,
  isFigureTask,
  isQuizAhead,
  isStoryNarrating,
  isStoryRecorded,
  selectExerciseControls,
  type StoryState,
} from './story/story-state.ts'

export interface Capabilities extends Permissions, Surroundings, Controls, Narration {}

/** The reader's permissions. `findLock` checks every command against them. */
interface Permissions {
  /** Whether the reader may change the run: it is neither locked nor recorded. */
  readonly canAct: boolean
  /** Whether the figure's `lock` forbids changes. */
  readonly isRunLocked: boolean
  /** Whether the run replays real programs, which cannot react to a change. */
  readonly isRunRecorded: boolean
  /** Whether the reader may move the playhead. */
  readonly canSeek: boolean
}

/** The capabilities that depend only on the host. */
interface Surroundings {
  /** Whether other pages and runs are offered. A figure stays on its own run. */
  readonly canNavigate: boolean
  /** Whether the page may take the wheel, scroll and open sheets. In a figure, those belong to the page around it. */
  readonly ownsWindow: boolean
  /** Whether one bar, `EmbedBar`, has the playback controls, a story's slider and a task's buttons. */
  readonly hasControlBar: boolean
  /** Whether the stage is drawn for a projector, which shows a lecture or the playground, larger and without the header. */
  readonly isProjected: boolean
  /** The target of a caption's link. One in an author's own story behaves like any other link in the host page. */
  readonly linkTarget: '_blank' | '_parent'
  /** The panels that may be offered. */
  readonly panels: readonly string[]
}

/** The controls on offer. `useStageControls` hides those that do not fit on a phone. */
interface Controls {
  /** The view of a figure that is a playground, from the start or since the reader took it over. Otherwise null. */
  readonly figurePlayground: PlaygroundView | null
  readonly hasActionBar: boolean
  /** The only optional controls that the open exercise needs, or null to offer them all. */
  readonly exerciseControls: readonly ExerciseControl[] | null
  /** Whether the page is the app's playground, which has the tour, and shows the request form in place of the caption. */
  readonly isAppPlayground: boolean
  readonly hasDetails: boolean
  readonly hasViewTabs: boolean
  /** Whether a key may open a member or leave the Logs view, even where there are no tabs. */
  readonly canSwitchView: boolean
  /** Whether a key may close the opened member. */
  readonly canCloseMember: boolean
  readonly canDragLines: boolean
  readonly hasPowerButtons: boolean
  /** Whether a what-if gets a Campaign button per member, because a picture of the whole cluster has no member cards. */
  readonly needsCampaignButtons: boolean
  /** Whether a view has its own tools, such as the sequence diagram's zoom. */
  readonly hasViewTools: boolean
  /** Whether each message in flight is a tab stop. */
  readonly hasMessageTabStops: boolean
  /** Whether the page lists what happened, so that the stage draws no request rows. */
  readonly hasActivityList: boolean
  readonly offersServerLog: boolean
}

interface Narration {
  /**
   * The source of the caption. A `task` is an exercise that looks like any other figure, and `live` describes the run itself.
   * An `exercise` has the live narration below its goal.
   */
  readonly captionAuthor: 'live' | 'story' | 'demo' | 'exercise' | 'task'
  /** Whether to hide the aids that would give an answer away: in an exercise, in homework and at an open question. */
  readonly hidesHints: boolean
  /** How free play is paced. A `task` plays faster, and a `recording` hurries to its author's next action. */
  readonly pacing: 'live' | 'task' | 'recording'
}

/** The part of the store that capabilities depend on. None of it changes during playback. */
type Host = Pick<AppState, 'route' | 'view'>

/** Combines the host, its lock and the story's state. It is a pure function. */
export function getCapabilities(host: Host, story: StoryState): Capabilities {
  const { embed, present } = host.view
  const permissions = getPermissions(embed?.lock ?? null, story)
  const surroundings: Surroundings = {
    canNavigate: embed === null,
    ownsWindow: embed === null,
    hasControlBar: embed !== null,
    isProjected: present,
    linkTarget: embed?.linkBase === undefined ? '_blank' : '_parent',
    panels: embed?.parts ?? PANEL_IDS,
  }
  const controls = listControls(host, story, permissions)
  return { ...permissions, ...surroundings, ...controls, ...chooseNarration(host, story, controls) }
}

function getPermissions(lock: Lock | null, story: StoryState): Permissions {
  const isRunLocked = lock === 'act' || lock === 'all'
  const isRunRecorded = isStoryRecorded(story)
  return {
    canAct: !isRunLocked && !isRunRecorded,
    isRunLocked,
    isRunRecorded,
    canSeek: lock !== 'seek' && lock !== 'all',
  }
}

function listControls(
  { route, view }: Host,
  story: StoryState,
  { canAct, canSeek, isRunRecorded }: Permissions,
): Controls {
  const { embed, present, stage } = view
  const isTakenOver = embed !== null && story.context.takenOverAt !== null
  const figurePlayground = embed?.playground ?? (isTakenOver ? 'cluster' : null)
  // Breaking into a lecture gives the playground.
  const isOnPlayground =
    route.page === 'playground' || (present && embed === null && story.phase === 'takenOver')
  const isNarrating = isStoryNarrating(story)
  const hasMenu = hasLayer(getDetailLevel(story, view), 'menu')

  const isInteractiveFigure =
    figurePlayground !== null || embed?.controls === 'full' || getStoryMode(story.context) === 'exercise'
  // A demo keeps the playground's actions. In a figure, they appear only when its story is not playing.
  const hostOffersActions =
    embed === null
      ? isOnPlayground || !isNarrating
      : embed.controls !== 'none' && isInteractiveFigure && !isNarrating
  // A simple picture has actions only in the playground, or in a figure that the reader has taken over.
  const hasActionBar = canAct && hostOffersActions && (hasMenu || isOnPlayground)

  // Other pages have tabs if their story shows other views, or if a panel has opened a close-up.
  const exerciseControls = view.simplifiesLessons ? selectExerciseControls(story) : null
  const usesViews =
    story.context.story?.steps.some(({ sideView }) =>
      exerciseControls === null ? replacesCluster(sideView) : getStoryInsideView(sideView) !== null,
    ) === true
  const needsTabs = !isNarrating && (usesViews || (stage.member !== null && !isOnPlayground))
  // A recorded story has no actions, but its views can be explored.
  const hasTabs = hasActionBar ? isOnPlayground || needsTabs : needsTabs && isRunRecorded
  // A figure's playground has the one view that its author chose. Keys lead back only to the cluster.
  const isViewFixed = figurePlayground !== null && figurePlayground !== 'cluster'
  return {
    figurePlayground,
    hasActionBar,
    exerciseControls,
    isAppPlayground: isOnPlayground && embed === null && !present,
    hasDetails: hasActionBar && isOnPlayground && embed === null,
    hasViewTabs: hasTabs && figurePlayground === null,
    canSwitchView: hasMenu && (isOnPlayground || needsTabs) && !isViewFixed,
    canCloseMember: !isViewFixed,
    canDragLines: hasActionBar && hasMenu && !isNarrating,
    // A tap that was meant for a member's card must not end a figure's story. A simplified story has no cards.
    hasPowerButtons: canAct && !(embed !== null && isNarrating && hasMenu),
    needsCampaignButtons:
      canAct && !hasMenu && stage.member === null && getStoryMode(story.context) !== 'exercise',
    hasViewTools: (embed?.controls ?? 'full') === 'full' && !(present && isNarrating),
    hasMessageTabStops: (embed?.controls ?? 'full') === 'full',
    hasActivityList:
      hasActionBar && canSeek && hasMenu && !isNarrating && !(embed !== null && isFigureTask(story)),
    offersServerLog: embed?.parts.includes('server-log') ?? !(present && isNarrating),
  }
}

function chooseNarration(
  { route, view }: Host,
  story: StoryState,
  { figurePlayground }: Controls,
): Narration {
  const mode = getStoryMode(story.context)
  const isFigure = view.embed !== null
  const isTask = isFigure && isFigureTask(story)
  const isTaskPage = route.page !== 'playground' && route.page !== 'story'
  return {
    captionAuthor: isTask
      ? 'task'
      : mode === 'exercise' || (mode !== null && isStoryNarrating(story))
        ? mode
        : 'live',
    hidesHints: isTaskPage || mode === 'exercise' || isQuizAhead(story),
    pacing: isTask ? 'task' : isFigure && figurePlayground === null ? 'recording' : 'live',
  }
}

interface CapabilitySource {
  readonly store: StoreApi<AppState>
  readonly story: { getSnapshot(): StoryState }
}

const latest = new WeakMap<StoreApi<AppState>, Host & { story: StoryState; result: Capabilities }>()

/** Returns a session's capabilities. The result keeps its identity until one of them changes. */
export function readCapabilities({ store, story: actor }: CapabilitySource): Capabilities {
  const [{ route, view }, story, last] = [store.getState(), actor.getSnapshot(), latest.get(store)]
  if (last?.route === route && last.view === view && last.story === story) return last.result
  const next = getCapabilities({ route, view }, story)
  const result = last !== undefined && shallow(next, last.result) ? last.result : next
  latest.set(store, { route, view, story, result })
  return result
}
