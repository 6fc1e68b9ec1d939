import type { StoryDraftQuery, StoryDraftResult } from './draft.ts'
import type { RecordedCommand, RecordedSession } from './recorded-session.ts'
import type { StoryInsideView, StoryLogsView, WalExcerpt } from './page/side-view.ts'
import type { TraceEvent } from '../model/events/trace.ts'
import type { LeasesAndWatchers } from '../model/panels/leases-and-watchers.ts'
import type { ClientHistory } from '../model/panels/clients.ts'
import type { ClusterConfig } from '../model/recording/config.ts'
import type { SequenceData } from '../model/panels/sequence.ts'
import type { TimelineMarker } from '../model/frames/timeline-marker.ts'
import type { StorageView } from '../model/frames/storage.ts'
import type { CaptionValues } from './caption-value.ts'
import type { DueScriptLine, ExerciseGrade } from './exercise.ts'
import type { PlayedStory } from './story.ts'
import type { Pos, SimMicros } from '../model/position.ts'
import type { ShareLinkFingerprint } from '../model/recording/link-fingerprint.ts'
import type { Recording } from '../model/recording/recording.ts'
import type { EntryView, Flight, World } from '../model/frames/world.ts'

declare module '../model/protocol/queries.ts' {
  interface WorkerQueries {
    'play-story': { request: PlayStoryQuery; response: PlayedStory }
    'draft-story': { request: StoryDraftQuery; response: StoryDraftResult }
    'check-goal': { request: GoalCheckQuery; response: GoalCheckResult }
    /** Grades a user's run of an exercise. `text` is the exercise's page. */
    'grade-run': { request: { text: string; recording: Recording; until: Pos }; response: ExerciseGrade }
    /** Renders a still frame for each step of a played story, for printing. */
    'story-stills': { request: { story: PlayedStory }; response: readonly StillFrame[] }
  }
}

/** A query that plays a story page. On failure, the error names the offending line. */
export interface PlayStoryQuery {
  readonly text: string
  /** The first seed to try. If the story does not play out as written, the following seeds are tried. */
  readonly seed: number
  /** Settings that override the page's own. */
  readonly settings?: Readonly<Record<string, string>>
  /** Whether the page comes from an unknown author. */
  readonly untrusted?: boolean
  /** The URL against which such a page's links resolve. Without it, they are plain text. */
  readonly linkBase?: string | undefined
  /** Whether to look for its author's mistakes, as `playUserStory` does. */
  readonly findsMistakes?: boolean
  /** Whether to reject a page that plays, but in which a command fails unexpectedly. */
  readonly checksCommands?: boolean
  /** Whether to record an exercise's `solution`. */
  readonly withSolution?: boolean
  /** The session that the page's front matter names. */
  readonly session?: RecordedSession | undefined
}

/**
 * A query for whether the user has solved an exercise in their run up to `until`. Repeating it is cheap, because only
 * the new part is simulated.
 */
export interface GoalCheckQuery {
  /** The source text of the exercise's page. */
  readonly text: string
  readonly recording: Recording
  /** The position at which the exercise starts, after its setup. */
  readonly begins: Pos
  readonly until: Pos
}

export interface GoalCheckResult {
  /** The position at which the goal was met, or null if it has not been. */
  readonly solved: Pos | null
  /** The fingerprint of that position, or null without one. */
  readonly solvedFingerprint: ShareLinkFingerprint | null
  /** For each part of the goal, whether it has been met so far. */
  readonly goalsReached: readonly boolean[]
  /** The index of the dead end that the run is in, or null. */
  readonly deadEnd: number | null
  /** Values for the placeholders in the success message. */
  readonly captionValues: CaptionValues
  /** A scripted line that must run before checking can continue, or null. */
  readonly due: DueScriptLine | null
}

/** A diagram's data, with the run's faults and elections, and the settings that scale its axis. */
export interface DiagramStill<Data> {
  readonly data: Data
  readonly markers: readonly TimelineMarker[]
  readonly config: Pick<ClusterConfig, 'latencyMs' | 'fsyncMs'>
}

/** Everything needed to draw one moment of a run as a static image. */
export interface StillFrame {
  readonly world: World
  readonly flights: readonly Flight[]
  /** Descriptions of the entries in the members' logs. */
  readonly entries: readonly EntryView[]
  readonly at: SimMicros
  readonly electionMs: number
  /** Set if the frame shows one member from the inside. */
  readonly inside?: Omit<StoryInsideView, 'member'> & {
    readonly storage: StorageView
    readonly commands?: readonly RecordedCommand[] | undefined
    readonly excerpt?: WalExcerpt | undefined
  }
  /** Set if the frame shows the Logs view. */
  readonly logs?: StoryLogsView
  /** Set if the frame shows a server's log: its last few messages, oldest first. */
  readonly serverLog?: readonly string[]
  /** The same moment in the second run of a side-by-side step. */
  readonly beside?: StillFrame
  /** Set if the frame shows the Sequence view. */
  readonly sequence?: DiagramStill<SequenceData>
  /** Set if the frame shows the Clients view. */
  readonly clients?: DiagramStill<ClientHistory>
  /** The trace events of this instant, up to the frame's position. */
  readonly events?: readonly TraceEvent[]
  /** Set if the frame has a figure. */
  readonly leasesAndWatchers?: LeasesAndWatchers
}
