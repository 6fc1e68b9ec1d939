import type { PacingSegment } from '../pacing/episode.ts'
import type { Input } from '../input/input.ts'
import type { Pos, SimMicros } from '../position.ts'
import type { Recording } from '../recording/recording.ts'
import type { UserError } from '../recording/user-error.ts'
import type { PlaybackStepUnit } from '../events/event-display.ts'
import type { TraceEvent } from '../events/trace.ts'
import type { EventLogEntry } from './view/event-log.ts'
import type { GuideWorkerQuery, AnyGuideResponse } from './view/guide.ts'
import type { InspectQuery, InspectResponse } from './view/inspect.ts'
import type { PanelQuery, PanelResponse } from './view/panel.ts'
import type { PlanGoal, PlanOutcome } from './view/plan.ts'
import type { TimelineMark } from './view/timeline-mark.ts'
import type {
  ClientView,
  ClusterView,
  EntryView,
  Flight,
  NetworkLinksView,
  MemberView,
  InvariantViolationView,
  World,
} from './view/world.ts'
import type { StorageStep } from './view/storage.ts'
import type { Name } from '../name.ts'

/**
 * The version of the page-worker protocol. Both come from one build, so a mismatch means that one was loaded from a
 * stale cache.
 */
export const WORKER_PROTOCOL_VERSION = 2

/**
 * A message from the page to the worker. The page assigns `request` numbers, and each gets exactly one `done` or
 * `refused` reply.
 */
export type WorkerRequest =
  /**
   * Loads a recording that the page has already parsed, and shows position `at` (by default, the end of the first
   * instant).
   */
  | {
      readonly kind: 'load'
      readonly request: number
      readonly recording: Recording
      readonly at: Pos | null
      /** The user actions in the recording that can be undone. */
      readonly undo?: readonly UndoPoint[]
      /** The member that the inside view shows, as for `open`. */
      readonly inside?: Name | null
    }
  /**
   * Reports the storage of `member` from now on, or of no member. The worker replies with a new `window` at `at`, or
   * where its last window was if that is newer than the page's `epoch`, as when another run is being loaded.
   */
  | {
      readonly kind: 'open'
      readonly request: number
      readonly epoch: number
      readonly at: Pos
      readonly member: Name | null
    }
  /**
   * Simulates ahead to `until` (the playhead plus look-ahead), emitting one frame per `grain` µs, or per step if
   * `grain` is 0.
   */
  | { readonly kind: 'watch'; readonly playhead: Pos; readonly until: SimMicros; readonly grain: SimMicros }
  /** Confirms that the page has handled a frame batch. The worker waits if too many are unconfirmed. */
  | { readonly kind: 'ack' }
  /** Seeks to a target. The worker replies with a new `window` at that position. */
  | { readonly kind: 'seek'; readonly request: number; readonly to: SeekTarget; readonly grain: SimMicros }
  /** Applies a user action at `at`. Later inputs stay in the old branch, and a new `window` follows. */
  | { readonly kind: 'act'; readonly request: number; readonly at: Pos; readonly input: Input }
  /** Like `act`, for an action made of several timed inputs. They count as one undo step. */
  | { readonly kind: 'plan'; readonly request: number; readonly at: Pos; readonly goal: PlanGoal }
  /**
   * Runs one lab script line at `at` to completion in simulated time. With `watch`, it only applies the input and lets
   * the page play it.
   */
  | {
      readonly kind: 'line'
      readonly request: number
      readonly at: Pos
      readonly line: string
      readonly watch: boolean
      /**
       * Whether this is console input (commands, control keys or stdin for a running command) rather than a script
       * line.
       */
      readonly typed?: boolean
    }
  /**
   * Undoes the last action, or the input with index `input`, and everything after it. A playhead (`at`) that is already
   * earlier stays put.
   */
  | { readonly kind: 'undo'; readonly request: number; readonly at: Pos; readonly input: number | null }
  | { readonly kind: 'redo'; readonly request: number }
  /**
   * Restores a run that the user left, with their actions. The page shows position `at` and has seen the run up to
   * `seenTo`.
   */
  | {
      readonly kind: 'return'
      readonly request: number
      readonly recording: Recording
      readonly acts: readonly UndoPoint[]
      readonly at: Pos
      readonly seenTo: SimMicros
    }
  /** A panel's query about the run at position `at`. It does not move the playhead. */
  | { readonly kind: 'panel'; readonly request: number; readonly at: Pos; readonly query: PanelQuery }
  /** A query about files that the user opened. It goes to a dedicated worker and needs no run. */
  | { readonly kind: 'inspect'; readonly request: number; readonly query: InspectQuery }
  /** A query that plays guide content, such as a story. It needs no run and leaves the displayed one unchanged. */
  | { readonly kind: 'guide'; readonly request: number; readonly query: GuideWorkerQuery }

/** An undo point: the position of a user action, and how many inputs and typed lines the recording had at that time. */
export interface UndoPoint {
  readonly inputs: number
  readonly typed: number
  readonly pos: Pos
}

export type SeekTarget =
  | { readonly kind: 'pos'; readonly pos: Pos }
  /** The n-th step of the given unit after `from` (n > 0) or before it (n < 0). */
  | { readonly kind: 'step'; readonly from: Pos; readonly n: number; readonly unit: PlaybackStepUnit }
  | {
      readonly kind: 'landmark'
      readonly from: Pos
      readonly direction: 'next' | 'previous'
      readonly what: JumpToEventKind
    }

/** A kind of event that the user can jump to. `refusal` is a rejected vote or pre-vote. */
export type JumpToEventKind = 'election' | 'refusal' | 'commit' | 'fault' | 'violation'

/**
 * A message from the worker to the page. `epoch` increases with every load, seek, action and undo; frames from older
 * epochs are stale.
 */
export type MessageFromWorker =
  | { readonly kind: 'ready'; readonly version: number }
  | RunResetMessage
  | SimFrameBatch
  | { readonly kind: 'done'; readonly request: number; readonly response: WorkerResponse }
  | { readonly kind: 'refused'; readonly request: number; readonly error: UserError }
  /** The worker crashed and will send nothing more. `recording` is the run at the time, for the user to copy. */
  | {
      readonly kind: 'crashed'
      readonly claim: string
      readonly at: SimMicros
      readonly recording: Recording | null
    }

export type WorkerResponse =
  | { readonly kind: 'moved'; readonly to: Pos }
  | {
      readonly kind: 'line'
      readonly stdout: string
      readonly stderr: string
      readonly exit: number
      readonly endedAt: Pos
      /** The position by which playback has shown the end of the command. */
      readonly seenAt: Pos
    }
  | { readonly kind: 'plan'; readonly outcome: PlanOutcome }
  | { readonly kind: 'panel'; readonly view: PanelResponse }
  | { readonly kind: 'inspect'; readonly view: InspectResponse }
  | { readonly kind: 'guide'; readonly view: AnyGuideResponse }

/** Resets the page's view of the run, with everything needed to draw position `pos`. */
export interface RunResetMessage {
  readonly kind: 'window'
  readonly epoch: number
  /** Why the window was sent. The page uses this to update its branch lanes, event log and undo notice. */
  readonly reason: 'load' | 'seek' | 'act' | 'undo' | 'redo'
  readonly recording: Recording
  /** The number of inputs at or before `pos`. `undoable` says whether the user has an action to undo. */
  readonly done: number
  readonly undoable: boolean
  readonly acts: readonly UndoPoint[]
  readonly redoable: boolean
  /**
   * The input removed by the last undo, while it can be redone. Also null if the undone line did not affect the
   * cluster.
   */
  readonly undone: Input | null
  readonly pos: Pos
  readonly hash: string
  /** The number of trace events in the run up to `pos`. */
  readonly eventCount: number
  readonly world: World
  /** Messages in flight at `pos`, plus those that ended within the last simulated second. */
  readonly flights: readonly Flight[]
  readonly entries: readonly EntryView[]
  /** The last 200 event log entries up to `pos` (no server log lines or heartbeats), oldest first. */
  readonly recent: readonly TraceEvent[]
  readonly marks: readonly TimelineMark[]
  /** The most recent server log lines and membership requests up to `pos`. */
  readonly eventLog: readonly EventLogEntry[]
  readonly segments: readonly PacingSegment[]
  /** The opened member's recent storage steps up to `pos`, oldest first. Empty if no member is open. */
  readonly storage: readonly StorageStep[]
}

/** A batch of frames that the worker has simulated since its last message. */
export interface SimFrameBatch {
  readonly kind: 'frames'
  readonly epoch: number
  readonly frames: readonly SimFrame[]
  /** New flights and flights whose outcome changed. A later record replaces an earlier one with the same ID. */
  readonly flights: readonly Flight[]
  readonly entries: readonly EntryView[]
  readonly marks: readonly TimelineMark[]
  readonly eventLog: readonly EventLogEntry[]
  /** Updated pacing segments, which replace the trailing ones with the same `from`. Earlier segments are unchanged. */
  readonly segments: readonly PacingSegment[]
  readonly storage: readonly StorageStep[]
  readonly simulatedTo: SimMicros
  /** The time at which the run ends because the cluster's data has reached the memory limit, or null. */
  readonly memoryFullAt: SimMicros | null
}

/**
 * One simulation step, or one `grain` of steps: its position, the trace hash after it, the state changes and the
 * events.
 */
export interface SimFrame {
  readonly pos: Pos
  readonly hash: string
  readonly eventCount: number
  readonly patch: WorldPatch
  readonly events: readonly TraceEvent[]
}

/**
 * The parts of the `World` that changed in a frame. `members` and `clients` list only the changed ones, each in full.
 */
export interface WorldPatch {
  readonly members?: readonly MemberView[]
  readonly links?: NetworkLinksView
  readonly clients?: readonly ClientView[]
  readonly cluster?: ClusterView
  readonly violations?: readonly InvariantViolationView[]
}
