import type { Lang } from '../../../base/lang.ts'
import type { EntryTexts } from './entry-texts.ts'
import type { EmbeddedLens, LensId } from './lenses.ts'
import type { KeyRequest } from '../../../model/input/client-request.ts'
import type { Input, Name } from '../../../model/input/input.ts'
import type { PacingSegment } from '../../../model/pacing/episode.ts'
import type { Pos, SimMicros } from '../../../model/position.ts'
import type { RecordedInput, Recording } from '../../../model/recording/recording.ts'
import type { Refusal } from '../../../model/recording/refusal.ts'
import type { TraceEvent } from '../../../model/events/trace.ts'
import type { Act, Frame } from '../../../model/protocol/messages.ts'
import type { ChronicleEvent } from '../../../model/protocol/view/chronicle.ts'
import type { TapeMark } from '../../../model/protocol/view/tape.ts'
import type { Shown } from '../../../model/protocol/view/signs.ts'
import type { Flight, World } from '../../../model/protocol/view/world.ts'
import type { Route } from '../route.ts'

/**
 * What the page knows: facts from the worker, and what the person chose to look at. Nothing derived, nothing that
 * moves with every animation frame: the playhead between two steps lives in the session.
 */
export interface AppState {
  readonly route: Route
  /** Counts the navigations that need a new history entry. */
  readonly visit: number
  readonly run: RunState
  /** The moment shown; changes when the playhead crosses a frame. null until the first window. */
  readonly moment: ShownMoment | null
  readonly playback: PlaybackState
  readonly view: ViewState
  readonly status: Status
  /** A refusal or a piece of news to say once; the shell shows and dismisses it. */
  readonly notice: Notice | null
}

export interface RunState {
  readonly epoch: number
  readonly recording: Recording | null
  /** Number of Inputs at or before the moment of the last window. */
  readonly done: number
  readonly undoable: boolean
  /** The reader's own actions in this run. */
  readonly acts: readonly Act[]
  readonly redoable: boolean
  /** What the last undo took back, while it can be brought back. */
  readonly undone: Input | null
  /** The last thing the reader did in this run, for the line *n2 crashed · Undo*. */
  readonly lastAction: RecordedInput | null
  /** Steps of the window, ascending; `world` is the state after the frame. The page may drop old ones. */
  readonly frames: readonly ShownFrame[]
  readonly flights: ReadonlyMap<number, Flight>
  /** Entry texts by `${index}:${term}`. */
  readonly entries: EntryTexts
  readonly marks: readonly TapeMark[]
  /** Oldest first; some lie right of the moment. */
  readonly chronicle: readonly ChronicleEvent[]
  readonly segments: readonly PacingSegment[]
  readonly simulatedTo: SimMicros
  /** Right of it the tape is void; up to it the run was seen, and up to the playhead, which tells it with every step. */
  readonly seenTo: SimMicros
  /** What was left by an act in the past, an undo or a return; at most eight, oldest first. */
  readonly branches: readonly OldBranch[]
}

/** A run that was left. Where it parts from the present one follows from the two recordings. */
export interface OldBranch {
  readonly recording: Recording
  readonly acts: readonly Act[]
  readonly seenTo: SimMicros
  /** From its start up to what was seen. */
  readonly marks: readonly TapeMark[]
}

export interface ShownFrame {
  readonly pos: Pos
  readonly hash: string
  /** Trace events of the whole run up to `pos`. */
  readonly traced?: number
  readonly world: World
  readonly events: Frame['events']
}

export interface ShownMoment {
  readonly pos: Pos
  readonly hash: string
  readonly traced?: number
  readonly world: World
  /** Telling events up to `pos`, oldest first, at most 500: feed and narration read them. */
  readonly events: readonly TraceEvent[]
}

export type SpeedChoice = 'director' | number

/** How fast time goes. Whether it goes at all is a mode: `session/machines/modes.ts`. */
export interface PlaybackState {
  readonly speed: SpeedChoice
  /** Why it moves as fast as it does, refreshed at ≤ 10 Hz. `held`: the reader is busy, and the playhead waits. */
  readonly pace: Pace
}

export interface Pace {
  /** Virtual seconds a viewer's second. */
  readonly speed: number
  readonly reason: PaceReason
}

export type PaceReason =
  | 'election'
  | 'refusal'
  | 'write'
  | 'truncation'
  | 'step-down'
  | 'fault'
  | 'replay'
  | 'handover'
  | 'snapshot'
  | 'calm'
  | 'leaderless'
  | 'after-action'
  | 'held'
  | 'fixed'
  | 'paused'

export type ThemeChoice = 'paper' | 'night' | 'auto'
export type Selection =
  | { readonly kind: 'member'; readonly member: Name }
  | { readonly kind: 'link'; readonly a: Name; readonly b: Name }
  | { readonly kind: 'message'; readonly id: number }
  | { readonly kind: 'client'; readonly client: Name }
  | { readonly kind: 'wall' }
  | { readonly kind: 'entry'; readonly member: Name; readonly index: number; readonly term: number }
  /** A file of a data dir; `offset`: the record there, null for the file itself. */
  | { readonly kind: 'file'; readonly member: Name; readonly path: string; readonly offset: number | null }
  | { readonly kind: 'event'; readonly id: number }
  /** `key`: one UTF-16 unit a byte. */
  | { readonly kind: 'key'; readonly key: string }

export interface ViewState {
  readonly lens: LensId
  /** The Keys lens shows the pages of the file `db`, not revisions in time. */
  readonly pages: boolean
  /** The Members lens shows what a server logged, or all of them did; null: the members themselves. */
  readonly serverLog: { readonly member: Name | null } | null
  readonly selection: Selection | null
  readonly hover: Selection | null
  readonly clientForm: ClientFormFields
  readonly theme: ThemeChoice
  readonly lang: Lang
  readonly motion: 'full' | 'reduced'
  readonly present: boolean
  /** The tape is unfolded: lanes, speeds and messages, under the stage; otherwise time is one line. */
  readonly tape: boolean
  /** How much of the cluster the picture draws. */
  readonly shown: Shown
  /** The first lessons have few signs, and a page without tabs, tools and time. */
  readonly plainLessons: boolean
  /** What a story shows stands where the lenses are, until the reader chooses one of them. */
  readonly subject: boolean
  readonly embed: EmbedSettings | null
  readonly invited: boolean
  /** The first minute of a first visit; null: the page is there, and nobody has to be led through it. */
  readonly opening: FirstVisit | null
  /** A night on call; while it is `covered` nobody sees the picture, and time goes one way. */
  readonly drill: { readonly covered: boolean } | null
  /** The story that is open is shown as it goes on paper; or all stories of the lecture that this names. */
  readonly handout: boolean | string
  readonly shortcuts: boolean
  /** Inspect holds files of the reader's: nothing leaves the tab while it does. */
  readonly privateOpen: boolean
  /** True if the run was built from text pasted into Inspect. It then stays out of the address bar. */
  readonly isRunPasted: boolean
}

export interface FirstVisit {
  /** What was told, in its order: `ui/opening/telling.ts` has the names. */
  readonly told: readonly string[]
  /** How much the reader had done when everything was shown: one sentence is left until there is more. null: it goes on. */
  readonly over: number | null
}

/** What stands in the client's form; `to` null follows the leader. */
export interface ClientFormFields {
  readonly verb: KeyRequest['verb']
  readonly key: string
  readonly value: string
  readonly to: Name | null
}

export interface EmbedSettings {
  readonly parts: readonly (EmbeddedLens | 'narration' | 'tape')[]
  readonly controls: 'none' | 'play' | 'full'
  readonly lock: 'act' | 'seek' | 'all' | null
  /** The author wants the whole dial, also where the picture stands in a paragraph. */
  readonly signs?: 'all'
}

export type Status =
  | { readonly kind: 'loading' }
  | { readonly kind: 'ready' }
  | {
      readonly kind: 'halted'
      readonly claim: string
      readonly at: SimMicros
      readonly recording: Recording | null
    }
  /** No run could be started at all. */
  | { readonly kind: 'failed'; readonly reason: string; readonly refusal: Refusal | null }

export interface Notice {
  readonly id: number
  readonly tone: 'refusal' | 'news'
  readonly text: string
  /** What `text`, which is English then, is made of; null when it is in the reader's language already. */
  readonly refusal: Refusal | null
}
