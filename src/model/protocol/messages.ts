import type { ActivityLog } from '../activities/activity.ts'
import type { Input } from '../input/input.ts'
import type { Pos, SimMicros } from '../position.ts'
import type { RecordedInput, Recording, TypedTerminalLine } from '../recording/recording.ts'
import type { UserError } from '../errors/user-error.ts'
import type { PlaybackStepUnit } from '../events/event-display.ts'
import type { TraceEvent } from '../events/trace.ts'
import type { ServerLogLine } from '../frames/server-log.ts'
import type { TimelineMarker } from '../frames/timeline-marker.ts'
import type { LineForecast, WorkerQueries } from './queries.ts'
import type { PlanGoal, PlanOutcome } from '../steps/plan.ts'
import type {
  ClientRequestView,
  ClientView,
  ClusterView,
  EntryView,
  Flight,
  NetworkLinksView,
  MemberView,
  InvariantViolationView,
  World,
} from '../frames/world.ts'
import type { OpenedMember, StorageStep } from '../frames/storage.ts'
import type { RequestMessage, RequestOf, ResponseMessage } from '../../base/request-client.ts'
import type { ListPatch } from '../../base/list-patch.ts'
import type { Result } from '../../base/result.ts'

/**
 * The version of the page-worker protocol. Both come from one build, so a mismatch means that one was loaded from a
 * stale cache.
 */
export const WORKER_PROTOCOL_VERSION = 6

/** A message from the page to the worker. */
export type MessageToWorker =
  | RequestMessage<WorkerRequest>
  /**
   * Simulates ahead to `until` (the playhead plus look-ahead), emitting one frame per `grain` µs, or per step if
   * `grain` is 0.
   */
  | {
      readonly kind: 'simulate-ahead'
      readonly playhead: Pos
      readonly until: SimMicros
      readonly grain: SimMicros
    }
  | LiveRunExtension
  /** Confirms that the page has handled a frame batch. The worker waits if too many are unconfirmed. */
  | { readonly kind: 'ack' }
  /** Makes a request that reports its progress fail with `canceled`, unless it has ended. The run stays as it was. */
  | { readonly kind: 'cancel'; readonly id: number }

/**
 * Appends validated inputs to a live run, with no fork, undo step or reset. The run is then known up to the end of instant
 * `until`, where its trace hash is `hash`. The hash is null while more inputs of the past are on their way.
 * The worker resumes the last `simulate-ahead`, and reports `crashed` if its replay reaches `until` with another hash.
 */
export interface LiveRunExtension {
  readonly kind: 'extend'
  readonly inputs: readonly RecordedInput[]
  readonly until: SimMicros
  readonly hash: string | null
}

/** A client's request, by its number in the run, and the time during which it is worth watching. */
export interface RequestSpan {
  readonly request: number
  readonly sentAt: SimMicros
  readonly endsAt: SimMicros
}

/** All requests that the worker handles, by kind. */
export interface WorkerRequests extends RunCommands, WorkerQueries {}

/** A request of one of the kinds `K`. */
export type WorkerRequest<K extends keyof WorkerRequests = keyof WorkerRequests> = RequestOf<
  WorkerRequests,
  K
>

/** The outcome of a request of kind `K`. */
export type WorkerResult<K extends keyof WorkerRequests> = Result<WorkerRequests[K]['response'], UserError>

/**
 * The requests that change the run or the position in it. The worker posts a `reset` before it responds. A response of
 * type `Pos` is the new position.
 */
export interface RunCommands {
  /**
   * Loads a recording that the page has already parsed, and shows position `at` (by default, the end of the first
   * instant).
   */
  load: {
    request: {
      recording: Recording
      at: Pos | null
      /** The user actions in the recording that can be undone. */
      undo?: readonly UndoPoint[]
      /** The rest of the undo history. Only a run that the reader has made has one, so it is replayed without a work budget. */
      branches?: UndoBranches
      /** How far the run had been played. It is simulated that far, so that its timeline is complete. */
      playedTo?: SimMicros
      /** The member that the inside view shows, as for `open-member`. */
      opened?: OpenedMember | null
      /** Whether the run happens elsewhere. It then grows only through `extend`, and never goes beyond what that has sent.
       * Positions are clamped to that, and the commands that would change the run fail with `live-run`. */
      isLive?: boolean
      /** Whether playback stops at the recording's `end`, to which later positions are clamped. */
      stopsAtEnd?: boolean
      /**
       * Set for the run of a narrated story. While it is `staged`, the reader's first action takes it over. `taken-over` does
       * that at once, at `at`.
       */
      story?: 'staged' | 'taken-over'
      /** The ID under which `park` may have kept this run. Otherwise it is replayed. */
      parkedAs?: string
      /** Whether a long replay reports its progress, and whether the reader may then cancel it. A story's steps do neither. */
      progress?: 'shown' | 'cancelable'
    }
    response: Pos
  }
  /** Keeps the simulated run in memory while others are loaded, so that returning to it is quick. Only the latest few stay. */
  park: { request: { id: string }; response: null }
  /**
   * Reports the storage of the `opened` member from now on, or of none, and paces playback for that view. The worker resets to `at`.
   */
  'open-member': { request: { at: Pos; opened: OpenedMember | null }; response: Pos }
  /** With `cancelsTo`, a seek far ahead reports its progress, and canceling it resets the page to that position. */
  seek: { request: { to: SeekTarget; grain: SimMicros; cancelsTo?: Pos | undefined }; response: Pos }
  /**
   * Seeks to just before a remote client's request, and paces and draws it as if it were isolated. That lasts until the
   * next pick or a change of the run.
   */
  'pick-request': { request: { span: RequestSpan }; response: Pos }
  /**
   * Simulates one slice of the way to `to`, without frames or a reset, and responds with the time up to which the run
   * has been simulated. Repeat it while that is less than `to`, to show progress, and never ask for more than `extend` has sent. Frames resume only after a `seek`.
   */
  'catch-up': { request: { to: SimMicros }; response: SimMicros }
  /** Applies a user action at `at`. Actions that have not begun are displaced, and an undo restores them. */
  act: { request: { at: Pos; inputs: readonly Input[] }; response: Pos }
  /**
   * Like `act`, for an action made of several timed inputs. They count as one undo step. With `skipsSteps`, the
   * playhead goes to the end of the plan's steps.
   */
  plan: { request: { at: Pos; goal: PlanGoal; skipsSteps?: boolean }; response: PlanOutcome }
  /**
   * Runs one lab script line at `at` to completion in simulated time. With `watch`, it only applies the input and lets
   * the page play it.
   */
  'run-line': {
    request: {
      at: Pos
      line: string
      watch: boolean
      /** Whether this is console input (commands, control keys or stdin) rather than a script line. */
      typed?: boolean
      /** Whether the line runs exactly at `at` instead of waiting its turn, as an exercise's `after` line must. */
      isScheduled?: boolean
      /** The end of a `wait` line that is still playing. It is not in the recording, but a script line waits for it too. */
      notBefore?: SimMicros
    }
    response: LineForecast & { endedAt: Pos }
  }
  /**
   * Undoes the last action and restores any inputs that it displaced, or undoes the input with index `input` and
   * everything after it. A playhead (`at`) that is already earlier stays put.
   */
  undo: { request: { at: Pos; input: number | null }; response: Pos }
  redo: { request: object; response: Pos }
}

/** An undo point: the position of a user action, and how many inputs and typed lines the recording had at that time. */
export interface UndoPoint {
  readonly inputs: number
  readonly typed: number
  readonly pos: Pos
  /** The parts of the action that a later one must not erase, including those that have run. */
  readonly tasks?: readonly ActionTask[]
}

/**
 * The runs that Undo and Redo lead to, where cutting off the current run's end does not give them. Runs are numbered: 0 is the
 * current one, and n is the result of `patches[n - 1]`. The page stores this, so a change needs a migration.
 */
export interface UndoBranches {
  readonly patches: readonly RunPatch[]
  /** Undoing the action at index `point` of `run` leads to the run `to`. */
  readonly undo: readonly { readonly run: number; readonly point: number; readonly to: number }[]
  /** The next to be redone is first. Its `run` differs from `fork` on, by an action at `pos` whose first input is `input`. */
  readonly redo: readonly {
    readonly run: number
    readonly fork: Pos
    readonly pos: Pos
    readonly input: Input | null
  }[]
}

export const NO_BRANCHES: UndoBranches = { patches: [], undo: [], redo: [] }

/** A run, as its difference from the run with the number `base`. */
export interface RunPatch {
  readonly base: number
  readonly inputs: ListPatch<RecordedInput>
  readonly typed: ListPatch<TypedTerminalLine>
  readonly undoPoints: ListPatch<UndoPoint>
  readonly end?: Pos
  /** How far it had been simulated. */
  readonly reach: SimMicros
}

/** A part of an action that may lie in the simulated future. */
export type ActionTask = InputTask | LineTask

interface TaskTiming {
  readonly notBefore: SimMicros
  /** The position at which the task runs in the current recording, or is given up. */
  readonly pos: Pos
}

export interface InputTask extends TaskTiming {
  readonly input: Input
  /** For a `member add`: the ID of a member that must have been removed first. */
  readonly replaces?: string
}

export interface LineTask extends TaskTiming {
  readonly line: string
  /** The lines that it waits for: the console's, the watched script lines, or none. */
  readonly queue: 'console' | 'script' | null
  /** Whether it also waits for the membership change before it. */
  readonly isMembership: boolean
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
  | ResponseMessage<UserError>
  | RequestProgress
  | ({ readonly kind: 'crashed' } & WorkerCrash)
  /** One of the worker's lazy chunks failed to load. The worker continues without it. */
  | { readonly kind: 'chunk-failed' }

/** Reports that the request with this `id` takes long. Later requests wait for its response. */
export interface RequestProgress {
  readonly kind: 'progress'
  readonly id: number
  readonly request: keyof WorkerRequests
  /** The estimated fraction of its work that is done. */
  readonly done: number
  readonly isCancelable: boolean
}

/** An exception in the worker, which sends nothing more after it. */
export interface WorkerCrash {
  readonly message: string
  readonly at: SimMicros
  /** The run at the time, for the user to copy. */
  readonly recording: Recording | null
}

/** Resets the page's view of the run, with everything needed to draw position `pos`. */
export interface RunResetMessage {
  readonly kind: 'reset'
  readonly epoch: number
  /** Why the reset was sent. The page uses this to update its recent events and undo notice. */
  readonly reason: 'load' | 'seek' | 'act' | 'undo' | 'redo'
  /**
   * For a live run, this has only the user actions, so it does not replay. To save such a run, the page puts together
   * the recording that it loaded and the inputs that it received for `extend`.
   */
  readonly recording: Recording
  /** The earliest time that a seek can reach. It is 0 until a long live run has dropped its start. */
  readonly earliestAt: SimMicros
  /** The time at which the run stops (`MAX_RUN_MICROS`), or Infinity if it is live. */
  readonly maxMicros: SimMicros
  /** The number of inputs at or before `pos`. `undoable` says whether the user has an action to undo. */
  readonly done: number
  readonly undoable: boolean
  readonly undoPoints: readonly UndoPoint[]
  /** Omitted after a seek, which does not change them. */
  readonly branches?: UndoBranches
  /** For a `load`, its `playedTo`, as far as the run goes. */
  readonly playedTo?: SimMicros
  readonly redoable: boolean
  /** Whether the last action was taken in the past and displaced later actions, to which an undo returns. */
  readonly hasLeftBranch: boolean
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
  /** The last 200 notable events up to `pos` (no server log lines or heartbeats), oldest first. */
  readonly recent: readonly TraceEvent[]
  readonly markers: readonly TimelineMarker[]
  /** The most recent server log lines up to `pos`. */
  readonly serverLogLines: readonly ServerLogLine[]
  /** The milestones and pulses of the run, as far as it has ever been simulated. */
  readonly activities: ActivityLog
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
  readonly markers: readonly TimelineMarker[]
  readonly serverLogLines: readonly ServerLogLine[]
  /** The milestones and pulses that follow those that the page has. */
  readonly activities: ActivityLog
  readonly storage: readonly StorageStep[]
  readonly simulatedTo: SimMicros
  /** As in a reset. The page may drop the markers before it. */
  readonly earliestAt: SimMicros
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

/** The fields of a `T` that changed, and the field `Id` that identifies it. A new one has all its fields. */
type ChangedFields<T, Id extends keyof T> = Pick<T, Id> & Partial<T>

/** A client, with all its requests in order. */
export interface ClientPatch extends Omit<ClientView, 'requests'> {
  readonly requests: readonly ChangedFields<ClientRequestView, 'request'>[]
}

/** The parts of the `World` that changed in a frame. `members` and `clients` list only the changed ones. */
export interface WorldPatch {
  readonly members?: readonly ChangedFields<MemberView, 'name'>[]
  readonly links?: NetworkLinksView
  readonly clients?: readonly ClientPatch[]
  readonly cluster?: Partial<ClusterView>
  readonly violations?: readonly InvariantViolationView[]
}
