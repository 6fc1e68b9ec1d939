/**
 * Animates the differences between a member's storage states. A picture lays each state out as pieces with stable IDs, and
 * this module works out which of them enter, move and leave, and when (docs/decisions/renderer.md).
 */
import { easeCubicInOut, group } from 'd3'

import { instantOf, afterHold, measureHold } from '../../model/playhead-time.ts'
import type { SimMicros } from '../../model/position.ts'
import type { StorageStep, StorageView } from '../../model/frames/storage.ts'
import { MAX_EFFECT_MS } from '../shared/effects.ts'
import type { DrawInputs } from '../shared/draw-context.ts'
import { clamp, type Box } from '../graphics/geometry.ts'
import { describeChange, type StorageChange } from './storage-change.ts'
import { REST_MS, SETTLE_MS } from '../../playback/motions.ts'

/** Where a piece is. A picture may add numbers of its own. */
export interface PiecePose extends Box {
  /** 0 for a piece that is folded away. */
  readonly opacity: number
}

/** One thing in a picture. `id` is the same in every state that has it, and the numbers in `pose` are interpolated. */
export interface PieceBase {
  readonly kind: string
  readonly id: string
  readonly pose: Pick<PiecePose, 'opacity'>
}

/** The last phase of every transition. Pieces for which no other phase is named enter, move and leave in it. */
type Settle = 'settle'

/** How one picture animates. What happens within an instant takes no simulated time, so it is shown in phases. */
export interface Choreography<Piece extends PieceBase, Phase extends string> {
  /**
   * Returns the playback milliseconds of each phase, in their order, and false for those that do not occur. They take that
   * long if playback holds on the instant for their sum, `SETTLE_MS` and `REST_MS`. Otherwise all are shortened alike.
   */
  readonly listPhases: (change: StorageChange) => Readonly<Record<Phase, number | false>>
  /** Returns the phases in which a piece may enter, move or leave. The first that occurs counts. */
  readonly phasesOf: (piece: Piece, way: Way, transition: Transition<Phase>) => readonly Phase[]
  /** Splits a transition at states in between, so that a piece can move more than once. */
  readonly split?: (transition: Transition<Phase>) => readonly Transition<Phase>[]
  /** Returns how long a transition takes without a hold, and how long it waits first, in playback milliseconds. */
  readonly timeWithoutHold?: (phases: readonly (Phase | Settle)[]) => { ms: number; delayMs: number }
}

export type Way = 'enter' | 'move' | 'exit'

/** A change from one state to the next, at the playhead. */
export interface Transition<Phase extends string> {
  readonly before: StorageView
  readonly after: StorageView
  /** The progress of each of its phases, from 0 to 1. */
  readonly phases: ReadonlyMap<Phase | Settle, number>
  /** Whether it is drawn finished, with arrows and outlines in place of motion. */
  readonly isFrozen: boolean
  /** Whether playback holds for it. Otherwise it may overlap with others. */
  readonly isHeld: boolean
}

/** A piece's way in or out. */
export interface Passage<Phase extends string> {
  readonly phase: Phase | Settle
  /** The piece's own progress from 0 to 1. Pieces of one kind go one after the other, in their layout's order. */
  readonly progress: number
  readonly transition: Transition<Phase>
}

/** A piece at the playhead. */
export type Live<Piece, Phase extends string> = Piece & {
  readonly enter?: Passage<Phase>
  readonly exit?: Passage<Phase>
}

/** The contents of a picture at the playhead. */
export interface Blend<Piece extends PieceBase, Phase extends string> {
  /** The newest state. */
  readonly view: StorageView
  /** The transitions under way, oldest first. */
  readonly transitions: readonly Transition<Phase>[]
  /** Returns the pieces of one kind, including those that are leaving. */
  readonly all: <K extends Piece['kind']>(kind: K) => readonly Live<Extract<Piece, { kind: K }>, Phase>[]
}

/** Places the pieces of one state, by ID. */
export type PieceLayout<Piece> = (view: StorageView) => ReadonlyMap<string, Piece>

/** An instant that lasts longer than this many playback milliseconds is a hold. */
const MIN_HOLD_MS = 100
/** At high speeds, a transition is cut short, so that the picture is never further behind the playhead than this. */
const MAX_LAG_MICROS = 3_000_000
const WITHOUT_HOLD = { ms: MAX_EFFECT_MS - 50, delayMs: 0 }

/** Caches a layout function by state. `geometry` is plain data, and must hold everything else that the result depends on. */
export function memoizeLayout<Geometry, Piece extends PieceBase>(
  layout: (view: StorageView, geometry: Geometry) => readonly Piece[],
): (geometry: Geometry) => PieceLayout<Piece> {
  const cache = new WeakMap<StorageView, readonly [string, ReadonlyMap<string, Piece>]>()
  return (geometry) => {
    const key = JSON.stringify(geometry)
    return (view) => {
      const known = cache.get(view)
      if (known?.[0] === key) return known[1]
      const pieces = new Map(layout(view, geometry).map((piece) => [piece.id, piece]))
      cache.set(view, [key, pieces])
      return pieces
    }
  }
}

/**
 * Blends a member's recent states. The movements of overlapping transitions add up, so nothing jumps when one begins or
 * ends. Returns null if `steps` is empty.
 */
export function blendStates<Piece extends PieceBase, Phase extends string>(
  steps: readonly StorageStep[],
  layout: PieceLayout<Piece>,
  choreography: Choreography<Piece, Phase>,
  context: DrawInputs,
): Blend<Piece, Phase> | null {
  const view = steps.at(-1)?.view
  if (view === undefined) return null
  const transitions = findTransitions(steps, choreography, context)
  const live = new Map<string, Live<Piece, Phase>>(layout(transitions[0]?.before ?? view))
  for (const transition of transitions.flatMap((one) => choreography.split?.(one) ?? one))
    applyTransition(live, transition, layout, choreography)
  const byKind = group(live.values(), ({ kind }) => kind)
  return {
    view,
    transitions,
    all: <K>(kind: K & string) => (byKind.get(kind) ?? []) as Live<Extract<Piece, { kind: K }>, Phase>[],
  }
}

/** Returns how far a piece is there, from 0 to 1. */
export function presenceOf({ pose, enter, exit }: Live<PieceBase, string>): number {
  return clamp(pose.opacity) * (enter?.progress ?? 1) * (1 - (exit?.progress ?? 0))
}

/** Returns the progress of the latest transition that has a phase, or null if none has. */
export function findPhase<Phase extends string>(
  { transitions }: { readonly transitions: readonly Transition<Phase>[] },
  phase: NoInfer<Phase> | Settle,
): { readonly progress: number; readonly transition: Transition<Phase> } | null {
  const transition = transitions.findLast(({ phases }) => phases.has(phase))
  return transition === undefined ? null : { progress: transition.phases.get(phase) ?? 1, transition }
}

/** Returns one transition per instant, from the oldest that is unfinished to the playhead. */
function findTransitions<Piece extends PieceBase, Phase extends string>(
  steps: readonly StorageStep[],
  choreography: Choreography<Piece, Phase>,
  context: DrawInputs,
): readonly Transition<Phase>[] {
  const transitions: Transition<Phase>[] = []
  let end = steps.length
  for (let last = steps[end - 1]; last !== undefined; last = steps[end - 1]) {
    const { at } = last.pos
    const first = steps.findLastIndex(({ pos }) => pos.at < at) + 1
    // A crash or restart during a hold ends that hold, so it starts from what the instant has done so far.
    const crash = steps.findLastIndex(
      ({ pos, causes }) => pos.at === at && (causes.includes('crashed') || causes.includes('started')),
    )
    const start = Math.max(1, first, crash)
    const before = steps[start - 1]?.view
    if (
      start >= end ||
      before === undefined ||
      context.at - at > MAX_LAG_MICROS ||
      context.viewMs(context.at) - context.viewMs(afterHold(at)) > MAX_EFFECT_MS
    )
      break
    const causes = steps.slice(start, end).flatMap((step) => step.causes)
    transitions.unshift(timeTransition(describeChange(before, last.view, causes), choreography, at, context))
    end = start > first ? 0 : start
  }
  const first = transitions.findIndex(({ phases, isFrozen }) => isFrozen || phases.get('settle') !== 1)
  return first < 0 ? [] : transitions.slice(first)
}

function timeTransition<Piece extends PieceBase, Phase extends string>(
  change: StorageChange,
  { listPhases, timeWithoutHold }: Choreography<Piece, Phase>,
  at: SimMicros,
  { age, viewMs, at: now }: DrawInputs,
): Transition<Phase> {
  const phases = Object.entries<number | false>({ ...listPhases(change), settle: SETTLE_MS }).filter(
    (entry): entry is [Phase | Settle, number] => entry[1] !== false,
  )
  const fullMs = phases.reduce((sum, [, ms]) => sum + ms, 0)
  const heldMs = measureHold(at, viewMs)
  const ageMs = age(at)
  const { ms: unheldMs, delayMs } = timeWithoutHold?.(phases.map(([phase]) => phase)) ?? WITHOUT_HOLD
  let elapsedMs = (ageMs - delayMs) * Math.max(1, fullMs / (Math.max(heldMs - REST_MS, unheldMs) - delayMs))
  const progress = phases.map(([phase, ms]) => {
    elapsedMs -= ms
    return [phase, clamp(1 + elapsedMs / ms)] as const
  })
  const { before, after } = change
  const isFrozen = ageMs === Infinity && instantOf(now) === at
  return { before, after, phases: new Map(progress), isFrozen, isHeld: heldMs > MIN_HOLD_MS }
}

function applyTransition<Piece extends PieceBase, Phase extends string>(
  live: Map<string, Live<Piece, Phase>>,
  transition: Transition<Phase>,
  layout: PieceLayout<Piece>,
  { phasesOf }: Choreography<Piece, Phase>,
): void {
  const { phases } = transition
  const [before, after] = [layout(transition.before), layout(transition.after)]
  const phaseOf = (piece: Piece, way: Way): Phase | Settle =>
    phasesOf(piece, way, transition).find((phase) => phases.has(phase)) ?? 'settle'
  const passages = (pieces: readonly Piece[], way: Way): readonly (readonly [Piece, Passage<Phase>])[] =>
    pieces.map((piece) => {
      const phase = phaseOf(piece, way)
      const alike = pieces.filter(
        (one) => one.kind === piece.kind && one.pose.opacity > 0 && phaseOf(one, way) === phase,
      )
      const delay = (0.5 * Math.max(0, alike.indexOf(piece))) / Math.max(1, alike.length - 1)
      const progress = clamp(((phases.get(phase) ?? 1) - delay) / (alike.length > 1 ? 0.5 : 1))
      return [piece, { phase, progress, transition }]
    })
  for (const [id, piece] of after) {
    const [from, now] = [before.get(id), live.get(id)]
    if (from === undefined || now === undefined) continue
    const share = easeCubicInOut(phases.get(phaseOf(piece, 'move')) ?? 1)
    live.set(id, { ...now, ...piece, pose: addMovement(now.pose, from.pose, piece.pose, share) })
  }
  const leaving = [...before.values()].filter(({ id }) => !after.has(id))
  for (const [{ id }, exit] of passages(leaving, 'exit')) {
    const now = live.get(id)
    if (now !== undefined) live.set(id, { ...now, exit })
  }
  const entering = [...after.values()].filter(({ id }) => !before.has(id))
  for (const [piece, enter] of passages(entering, 'enter')) live.set(piece.id, { ...piece, enter })
}

/** Adds a share of the movement between two poses to a third. */
function addMovement<Numbers extends Readonly<Record<string, number>>>(
  pose: Numbers,
  from: Numbers,
  to: Numbers,
  share: number,
): Numbers {
  const moved: Record<string, number> = {}
  for (const field in pose)
    moved[field] = (pose[field] ?? 0) + ((to[field] ?? 0) - (from[field] ?? 0)) * share
  return moved as Numbers
}
