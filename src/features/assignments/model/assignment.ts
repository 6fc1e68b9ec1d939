import type { Result } from '../../../base/result.ts'
import { isKeyRequest } from '../../../model/input/client-request.ts'
import type { Input } from '../../../model/input/input.ts'
import { comparePos, type Pos, type SimMicros } from '../../../model/position.ts'
import type { Recording } from '../../../model/recording/recording.ts'
import type { AssignmentGoal } from '../../../model/story/assignment-goals.ts'
import type { StoryConditionAst } from '../../../model/story/condition-syntax.ts'

/** The scripted part of an assignment: its setup lines, goal and solution lines. */
export interface AssignmentScript {
  readonly beginning: readonly string[]
  /** One condition, or several that are separated by `then`. */
  readonly goal: string
  readonly solution: readonly string[]
}

/** The author's options for turning a run into an assignment. */
export interface AssignmentOptions {
  readonly recording: Recording
  /** The number of inputs that form the setup. The remaining ones are the solution. */
  readonly setupLength: number
  /** The chosen goal. If it is not among those offered, the first is used. */
  readonly goal: string | null
  /** A goal that the author typed. Unless it is blank, it replaces `goal`. */
  readonly customGoal?: string
}

/** A candidate goal and its status in the author's run. Only a `reached` goal can be chosen. */
export interface AssignmentGoalCandidate extends AssignmentGoal {
  readonly syntax: StoryConditionAst
  readonly is: 'reached' | 'nobody writes' | 'true already' | 'comes by itself' | 'not reached'
  /** The time from the start of the assignment until the goal was reached, or 0 if it was not. */
  readonly after: SimMicros
}

/** A goal that the author typed, and its status in the author's run. */
export interface CustomGoalCandidate extends Pick<AssignmentGoalCandidate, 'is' | 'after'> {
  /** The conditions to reach, in order. */
  readonly conditions: readonly { readonly text: string; readonly syntax: StoryConditionAst }[]
}

export interface AssignmentDraft {
  readonly begins: Pos
  readonly goals: readonly AssignmentGoalCandidate[]
  /** The typed goal or its syntax error, or null if there is none. */
  readonly customGoal: Result<CustomGoalCandidate> | null
  /** The resulting assignment, verified by playing its solution to the goal. Null if there is none yet. */
  readonly result: { readonly script: AssignmentScript; readonly summary: AssignmentSolutionSummary } | null
}

/**
 * A summary of how someone worked through an assignment, up to its goal. Times are relative to the start of the
 * assignment.
 */
export interface AssignmentSolutionSummary {
  readonly solved: Pos | null
  /** The time until the goal was reached or the attempt ended. */
  readonly took: SimMicros
  readonly actions: readonly { readonly after: SimMicros; readonly text: string }[]
  /** The number of console commands, including read-only and invalid ones. */
  readonly lines: number
  /** The definition of availability: writes succeed or, without a continuous workload, there is a leader. */
  readonly service: 'writes' | 'leader'
  /** The intervals in which the cluster was unavailable. */
  readonly outages: readonly { readonly from: SimMicros; readonly to: SimMicros }[]
  /** The number of writes that were rejected or timed out. */
  readonly failed: number
  /** The number of acknowledged puts whose revisions were reused, because the cluster continued from an older state. */
  readonly lost: number
}

/** Returns the total time for which the cluster was unavailable. */
export function totalDowntime({ outages }: AssignmentSolutionSummary): SimMicros {
  return outages.reduce((sum, { from, to }) => sum + to - from, 0)
}

/** Counts the commands that the user typed between two positions, ignoring control keys such as Ctrl-C. */
export function countTypedCommands({ typed = [] }: Recording, from: Pos, to: Pos): number {
  return typed.filter(
    ({ pos, text, apart }) =>
      apart !== true &&
      /^\P{Cc}/u.test(text.trim()) &&
      comparePos(pos, from) >= 0 &&
      comparePos(pos, to) <= 0,
  ).length
}

const FAULT_KINDS: readonly Input['kind'][] = [
  'crash',
  'stop',
  'pause',
  'partition',
  'cut',
  'wipe',
  'torn-write',
  'flip-byte',
  'bit-rot',
]

/**
 * Guesses how many inputs form an assignment's setup: up to and including the last fault, or else those before the last
 * input that is not a read or write.
 */
export function guessAssignmentSetupLength({ inputs }: Recording): number {
  const lastFault = inputs.findLastIndex(
    ({ input }) =>
      FAULT_KINDS.includes(input.kind) ||
      (input.kind === 'disk-full' && input.full) ||
      (input.kind === 'loss' && input.permille > 0),
  )
  if (lastFault >= 0) return lastFault + 1
  const last = inputs.findLastIndex(({ input }) => input.kind !== 'client' || !isKeyRequest(input.request))
  return last < 0 ? inputs.length : last
}
