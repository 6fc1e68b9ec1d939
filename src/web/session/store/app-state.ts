import { hasOwnRule } from '../../../model/rules/config.ts'
import type { Lang } from '../../../base/lang.ts'
import type { LogEntryStore } from './entry-store.ts'
import type { KeyRequest } from '../../../model/input/client-request.ts'
import type { Name } from '../../../model/name.ts'
import type { Input } from '../../../model/input/input.ts'
import type { ActivityLog } from '../../../model/activities/activity.ts'
import { type Pos, type SimMicros, comparePos } from '../../../model/position.ts'
import type { RecordedInput, Recording } from '../../../model/recording/recording.ts'
import type { UserError } from '../../../model/errors/user-error.ts'
import type { TraceEvent } from '../../../model/events/trace.ts'
import type { RequestProgress, UndoBranches, UndoPoint, SimFrame } from '../../../model/protocol/messages.ts'
import type { ServerLogLine } from '../../../model/frames/server-log.ts'
import type { TimelineMarker } from '../../../model/frames/timeline-marker.ts'
import type { StageDetailLevel } from '../../../model/frames/layers.ts'
import type { Flight, World } from '../../../model/frames/world.ts'
import type { Route } from '../pages/route.ts'
import type { TimeStretch } from '../../../model/panels/sequence.ts'
import type { StorageStep } from '../../../model/frames/storage.ts'
import type { InsideOptions, LogsOptions, Slash } from '../../../renderer/shared/input.ts'
import type { StoryBookmark } from './progress.ts'
import type { PlaybackSpeed, CurrentSpeed } from '../../../playback/playhead.ts'
import type { WhatIfChange, WhatIfReport } from '../../../model/what-if.ts'
import type { PlaygroundView, View } from '../../../model/view.ts'

/**
 * State of the app store: data from the worker and the user's view settings. It holds nothing that changes in every
 * animation frame: the exact playhead lives in the session.
 */
export interface AppState {
  /** The page as it was opened. `getShownRoute` adds the step that a story has reached since. */
  readonly route: Route
  /** Counts the navigations that need a new history entry. */
  readonly visit: number
  readonly run: RunState
  /** The displayed moment, updated when the playhead crosses a frame. Null until the first reset arrives. */
  readonly moment: DisplayedMoment | null
  readonly playback: PlaybackState
  readonly view: UiViewState
  readonly status: SimulationStatus
  /** Whether the router is still loading the story or the run that the URL names. */
  readonly isOpeningUrl: boolean
  /** Which of the runs that `RunKeeper` keeps is on screen, and whether the reader has one of their own. */
  readonly kept: {
    readonly id: string
    readonly origin: RunOrigin
    readonly hasOwnRun: boolean
    readonly whatIf?: KeptWhatIf | undefined
  }
  /** The error or info notice currently shown, or null. */
  readonly notice: Notice | null
  /** The long request that the worker is handling, or null. */
  readonly progress: RequestProgress | null
}

/**
 * Where a run comes from.
 *
 * - `own`: the reader has started it, or acted in a `new` one.
 * - `new`: the default playground, or a script.
 * - `link`: a URL that names a run. Acting in it makes it `own` only for a reader who has no such run.
 * - `demo`, `story`: the reader has taken one over.
 * - `page`: it belongs to the open story, demo or editor, and the playground never shows it.
 */
export const RUN_ORIGINS = ['own', 'new', 'link', 'demo', 'story', 'page'] as const
export type RunOrigin = (typeof RUN_ORIGINS)[number]

/** A run with everything that the reader would miss: its undo and redo history, and how far it has played. */
export interface KeptRun extends Pick<RunState, 'userActions' | 'branches' | 'seenTo' | 'leftRuns'> {
  readonly origin: RunOrigin
  readonly recording: Recording
  /** The playhead, including its phase, or null for the start. */
  readonly at: Pos | null
  readonly isPlaying: boolean
  /** Set if it has the actions of another run, with one thing changed. */
  readonly whatIf?: KeptWhatIf | undefined
  /** How it was shown. This lasts until a reload, after which the URL has the view. */
  readonly screen?: Pick<AppState, 'view' | 'playback'> & Pick<RunState, 'lastAction'>
}

export interface KeptWhatIf {
  /** The run that *Undo* returns to. */
  readonly original: IdentifiedRun
  readonly change: WhatIfChange
  /** It is not stored, but computed again. */
  readonly report?: WhatIfReport | undefined
}

/** A run with its ID in this tab. */
export interface IdentifiedRun {
  readonly id: string
  readonly value: KeptRun
}

export interface RunState {
  /** Whether the run is live (see `LiveRunSource`), even before its source has connected. It never changes. */
  readonly isLive: boolean
  readonly epoch: number
  /** Counts the loads, actions, undos and redos. Unlike `epoch`, it does not change with a seek. */
  readonly version: number
  readonly recording: Recording | null
  /** The time at which the run stops. */
  readonly maxMicros: SimMicros
  readonly undoable: boolean
  /** The user's own actions in this run. */
  readonly userActions: readonly UndoPoint[]
  readonly branches: UndoBranches
  /** The view in which each action was taken, as a `show` line names it, by formatted position. It outlasts undo and demos. */
  readonly actionViews: ReadonlyMap<string, string>
  readonly redoable: boolean
  /** Whether the last action displaced later ones, to which an undo returns. */
  readonly hasLeftBranch: boolean
  /** The input removed by the last undo, as long as it can be redone. */
  readonly undone: Input | null
  /** The user's latest action in this run, for the "n2 crashed · Undo" line. */
  readonly lastAction: RecordedInput | null
  /** Frames since the last reset in ascending order, each with the world after it. Old frames may be dropped. */
  readonly frames: readonly PlaybackFrame[]
  readonly flights: ReadonlyMap<number, Flight>
  /** Contents of log entries, keyed by `${index}:${term}`. */
  readonly entries: LogEntryStore
  readonly markers: readonly TimelineMarker[]
  /** The members' server log, oldest first. May include lines after the displayed moment. */
  readonly serverLogLines: readonly ServerLogLine[]
  readonly activities: ActivityLog
  /** The storage steps of the member that was opened last, oldest first. May include steps after the displayed moment. */
  readonly storage: readonly StorageStep[]
  /** The member whose storage the worker is reporting, or null. After a member is opened, this follows with the next reset. */
  readonly reportedMember: Name | null
  readonly simulatedTo: SimMicros
  /** The earliest time that a seek can reach. It is 0 until a long live run has dropped its start. */
  readonly earliestAt: SimMicros
  /** Furthest simulated time that has been played, updated on every step. The timeline is blank beyond it. */
  readonly seenTo: SimMicros
  /** The latest runs that were left by acting in the past, undoing or redoing, oldest first. */
  readonly leftRuns: readonly LeftRun[]
}

/** A run to which Undo or Redo may return, and how far it had been played. */
interface LeftRun {
  /** Identifies its inputs. */
  readonly checksum: number
  readonly seenTo: SimMicros
}

export interface PlaybackFrame {
  readonly pos: Pos
  readonly hash: string
  /** Total number of trace events up to `pos`. */
  readonly eventCount?: number
  readonly world: World
  readonly events: SimFrame['events']
}

export interface DisplayedMoment {
  readonly pos: Pos
  readonly hash: string
  readonly eventCount?: number
  readonly world: World
  /**
   * Up to 500 of the latest notable events up to `pos`, oldest first. The stage and the caption read them.
   */
  readonly events: readonly TraceEvent[]
}

/** Playback speed settings. Whether playback is running is tracked in `session/modes/modes.ts`. */
interface PlaybackState {
  readonly speed: PlaybackSpeed
  /**
   * Current speed and the reason for it, updated about five times per second. `user-hold` means playback is waiting for the
   * user, and `event-hold` that it has stopped briefly at a milestone.
   */
  readonly currentSpeed: CurrentSpeed
}

export type ThemeSetting = 'light' | 'dark' | 'auto'
export type AppSelection =
  /** With `showsState`, the member's card is unfolded to show its Raft state. */
  | { readonly kind: 'member'; readonly member: Name; readonly showsState?: true }
  | { readonly kind: 'link'; readonly a: Name; readonly b: Name }
  | { readonly kind: 'message'; readonly id: number }
  | { readonly kind: 'client'; readonly client: Name }
  /** `revision` is set if the entry was selected by its revision's dot or row. */
  | {
      readonly kind: 'entry'
      readonly member: Name
      readonly index: number
      readonly term: number
      readonly revision?: number
      readonly sub?: number | undefined
      /** Opens the entry's card in the cluster view. The Logs view always shows it. */
      readonly showsCard?: true
    }
  /** A file in a member's data dir. `offset` selects a record in it, or is null for the whole file. */
  | { readonly kind: 'file'; readonly member: Name; readonly path: string; readonly offset: number | null }
  /** An etcd key as a binary string, with one UTF-16 code unit per byte. */
  | { readonly kind: 'key'; readonly key: string }

/**
 * What the user is looking at, and how. It has only what the core's components share: the tour (`session.tour`) and each
 * feature keep their own state.
 */
export interface UiViewState
  extends StageViewState, SelectionState, PanelViewState, StoryViewState, DisplaySettings {}

/** Which view the stage shows, and which part of it. */
interface StageViewState {
  readonly stage: View
  /** Whether the Logs view uses the Raft paper's notation. */
  readonly showsNotation: boolean
  /** The index that the user has scrolled the Logs view back to, or null while it follows the newest entries. */
  readonly logsEnd: LogsOptions['end']
  /** The layers that the stage draws while no story is open. `getDetailLevel` returns those in effect. */
  readonly detail: StageDetailLevel
}

/** The things that the user is pointing at. Opening or closing a member clears all of it. */
interface SelectionState {
  readonly selection: AppSelection | null
  readonly hover: AppSelection | null
  /** The stretch and the members of the row of *What happened* that has the pointer or the focus. */
  readonly pointedRow: (TimeStretch & { readonly members: readonly Name[] }) | null
  /** The stretch of the run that the user chose in the sequence view, for export. Null if there is none. */
  readonly stretch: TimeStretch | null
  /** The read or compaction line that the user is moving, or null. */
  readonly line: InsideOptions['line']
  /** The partition that the user is drawing, or null. */
  readonly slash: Slash | null
}

/** The panels and controls around the stage. */
interface PanelViewState {
  readonly panel: PanelId
  /** Whether the playground shows its panels. Other pages with a cluster always show them. */
  readonly isDetailsOpen: boolean
  /** Whether *What happened* is open as a sheet, on a page that has no column for it. */
  readonly isListOpen: boolean
  /** The member whose lines the Server log panel shows, or null for all. */
  readonly serverLog: Name | null
  readonly clientForm: ClientFormFields
  /** Whether the caption bar suggests a first action. Acting or opening a story clears it. */
  readonly showsFirstActionHint: boolean
}

/** How the open story is shown. Its content and the current step are in `session.story`. */
interface StoryViewState {
  /** The key that the current step is about, which the worker must list, or null. */
  readonly storyKey: string | null
  /** Whether the story's side view is shown in place of the panels. Cleared when the user picks a panel. */
  readonly showsSideView: boolean
  /** The open dialog of a story: the explanation of its caption, or its summary. */
  readonly storyDialog: 'explanation' | 'summary' | null
  /** The one-based slide of a lecture's recap that covers the story, or null. */
  readonly slide: number | null
}

/** Settings that come from the user's preferences or the URL, and outlive a run. */
interface DisplaySettings {
  readonly theme: ThemeSetting
  readonly lang: Lang
  readonly motion: 'full' | 'reduced'
  /** Whether introductory lessons use the simplified layout, with few layers and no tabs, tools or timeline. */
  readonly simplifiesLessons: boolean
  /** Whether the stage is drawn for a projector, without its menus. A feature provides the screen around it. */
  readonly present: boolean
  /** The parts and permissions of an embedded page, or null for the full app. */
  readonly embed: EmbedSettings | null
}

/** Field values of the client form. A null `to` targets the current leader. */
export interface ClientFormFields {
  readonly verb: KeyRequest['verb']
  readonly key: string
  readonly value: string
  readonly to: Name | null
}

/** The things that a figure can forbid its reader. `getCapabilities` says what each takes away. */
export const PARTIAL_LOCKS = ['act', 'seek'] as const
export type Lock = (typeof PARTIAL_LOCKS)[number] | 'all'

export interface EmbedSettings {
  readonly parts: readonly (EmbeddablePanelId | 'narration' | 'timeline')[]
  readonly controls: 'none' | 'play' | 'full'
  readonly lock: Lock | null
  readonly clip?: StoryClip
  readonly playground?: PlaygroundView
  /** The URL of the host page, if that vouches for the story in the figure's URL. The story's links then work, and resolve against it. */
  readonly linkBase?: string
}

/** The zero-based steps of a story that an embed plays, without their questions. Both ends are included. */
interface StoryClip {
  readonly first: number
  readonly last: number
}

type SimulationStatus =
  | { readonly kind: 'loading' }
  | { readonly kind: 'ready' }
  | {
      readonly kind: 'halted'
      readonly message: string
      readonly at: SimMicros
      readonly recording: Recording | null
    }
  /** No run could be started. */
  | { readonly kind: 'failed'; readonly reason: string; readonly error: UserError | null }

export interface Notice {
  readonly id: number
  readonly tone: 'error' | 'info'
  readonly text: string
  /** The structured error behind an English `text`, used to translate it. Null if `text` is already localized. */
  readonly error: UserError | null
  /** A localized sentence below the text, which says in plain words what caused it. */
  readonly explanation?: string | undefined
  /** Set if the notice narrates a plan, and so looks like a caption. */
  readonly isCaption?: true
  /** Set if only a new cluster helps, so the notice has a Reset button. */
  readonly offersReset?: true
  /** Set if the notice stays until the user acts or dismisses it. */
  readonly staysUntilAction?: true
  /** Set if the notice says that no member has this role, so that it ends when one has. */
  readonly lacks?: 'leader' | 'follower'
  /** The story and step that the notice's Continue button opens. */
  readonly continues?: StoryBookmark
}

/** Properties of a panel that are needed before its chunk has loaded. */
interface PanelInfo {
  /** Whether an embed may show the panel, as in `embed=stage+disk`. */
  readonly isEmbeddable: boolean
}

/**
 * All panels, in tab order. The keys are also URL values (`panel=disk`). Adding one makes the compiler require its
 * component and its tab label in each language (`i18n/<lang>/panels.ts`).
 */
const PANELS = {
  /** The page's own tool: an editor or an assignment. The playground has none. */
  task: { isEmbeddable: false },
  console: { isEmbeddable: true },
  disk: { isEmbeddable: true },
  'server-log': { isEmbeddable: true },
} as const satisfies Readonly<Record<string, PanelInfo>>

export type PanelId = keyof typeof PANELS

type EmbeddablePanelId = {
  [Id in PanelId]: (typeof PANELS)[Id]['isEmbeddable'] extends true ? Id : never
}[PanelId]

/** The panel that Details opens on. */
export const DEFAULT_PANEL: PanelId = 'console'

export const PANEL_IDS = Object.keys(PANELS) as readonly PanelId[]

export const EMBEDDABLE_PANEL_IDS = PANEL_IDS.filter((id): id is EmbeddablePanelId => PANELS[id].isEmbeddable)

/** Returns whether background traffic is on at the displayed moment. */
export function selectIsTrafficOn({ run: { recording }, moment }: AppState): boolean {
  if (recording === null || moment === null) return false
  const last = recording.inputs.findLast(
    ({ pos, input }) => input.kind === 'traffic' && comparePos(pos, moment.pos) < 0,
  )?.input
  return last?.kind === 'traffic' ? last.on : recording.config.workload > 0
}

/**
 * Returns true if the run holds the user's own data, because it starts from real files or serves real clients. Such a run
 * stays out of the URL, links, stories, bug reports, browser storage and messages to other pages.
 */
export function isRunPrivate({ run }: Pick<AppState, 'run'>): boolean {
  return run.isLive || run.recording?.config.dataDirs !== undefined
}

export function selectSelectedMember({ view: { selection } }: AppState): Name | null {
  return selection?.kind === 'member' ? selection.member : null
}

export function selectHasOwnRule({ run }: Pick<AppState, 'run'>): boolean {
  return run.recording !== null && hasOwnRule(run.recording.config)
}
