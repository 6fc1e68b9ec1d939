import { isKeyRequest } from '../input/client-request.ts'
import type { Input } from '../input/input.ts'
import { comparePos, type Pos, type SimMicros } from '../position.ts'
import type { Recording } from '../recording/recording.ts'
import type { TaskGoal } from './task-goals.ts'

/** The part of a task's page that is played. Each is a list of lines. */
export interface TaskScript {
  readonly beginning: readonly string[]
  readonly goal: string
  readonly solution: readonly string[]
  /** It rings where the beginning ends. */
  readonly alert: string | null
  /** The picture is not seen. */
  readonly covered: boolean
}

/** What an author wants made of a run. */
export interface TaskWish {
  readonly recording: Recording
  /** So many of its Inputs are the beginning; the others are the solution. */
  readonly cut: number
  /** Nobody does anything until an alert rings. */
  readonly waitsForAlert: boolean
  /** Of those that are offered; where it is not among them the first is taken. */
  readonly alert: string | null
  readonly goal: string | null
  readonly covered: boolean
}

/** A goal, and what the author's run says of it. Only one that is `reached` can be chosen. */
export interface OfferedGoal extends TaskGoal {
  readonly zh: string
  readonly is: 'reached' | 'nobody writes' | 'true already' | 'comes by itself' | 'not reached'
  /** Since the task began; 0 unless it is reached. */
  readonly after: SimMicros
}

export interface TaskOffer {
  readonly begins: Pos
  /** Those that ring there. */
  readonly alerts: readonly string[]
  readonly goals: readonly OfferedGoal[]
  /** Whether the solution can be done under a cover. */
  readonly canCover: boolean
  /** Its page was played, and its solution has reached the goal. null: there is no task yet. */
  readonly made: { readonly script: TaskScript; readonly way: Way } | null
}

/** How somebody went about a task, up to its goal. Times count from where the task begins. */
export interface Way {
  readonly solved: Pos | null
  /** To the goal, or to where it was given up. */
  readonly took: SimMicros
  readonly actions: readonly { readonly after: SimMicros; readonly text: string }[]
  /** At the console, also those that only looked or were wrong. */
  readonly lines: number
  /** What service means here: writes are answered; or, where nobody writes all the time, somebody leads. */
  readonly service: 'writes' | 'leader'
  /** While there was none. */
  readonly silences: readonly { readonly from: SimMicros; readonly to: SimMicros }[]
  /** Writes that were refused, or given up. */
  readonly failed: number
  /** Puts that had their ok, and whose revisions the cluster has given out again: it went on from an older state. */
  readonly lost: number
}

/** How long it was without service. */
export function silentFor({ silences }: Way): SimMicros {
  return silences.reduce((sum, { from, to }) => sum + to - from, 0)
}

/** Of the reader's own, from one moment to the other, and without keys like Ctrl-C. */
export function linesTyped({ typed = [] }: Recording, from: Pos, to: Pos): number {
  return typed.filter(
    ({ pos, text, apart }) =>
      apart !== true &&
      /^\P{Cc}/u.test(text.trim()) &&
      comparePos(pos, from) >= 0 &&
      comparePos(pos, to) <= 0,
  ).length
}

const BREAKS: readonly Input['kind'][] = [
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

/** Where a run is cut unless its author says otherwise: behind the last thing that broke something, else before the last thing that is no read or write. */
export function likelyCut({ inputs }: Recording): number {
  const broke = inputs.findLastIndex(
    ({ input }) =>
      BREAKS.includes(input.kind) ||
      (input.kind === 'disk-full' && input.full) ||
      (input.kind === 'loss' && input.permille > 0),
  )
  if (broke >= 0) return broke + 1
  const last = inputs.findLastIndex(({ input }) => input.kind !== 'client' || !isKeyRequest(input.request))
  return last < 0 ? inputs.length : last
}
