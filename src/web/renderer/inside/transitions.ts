import { easeCubicInOut, group } from 'd3'

import type { TraceEventKind } from '../../../model/events/trace.ts'
import type { SimMicros } from '../../../model/position.ts'
import type { StorageStep, StorageView } from '../../../model/protocol/view/storage.ts'
import { MAX_EFFECT_MS } from '../effects.ts'
import type { FrameContext } from '../frame.ts'
import { clamp } from '../geometry.ts'
import { layoutPieces, type Piece, type PieceKind, type Pose } from './pieces.ts'
import type { Quadrants } from './quadrants.ts'

/**
 * What happens within one instant takes no simulated time, so it is shown in phases. These are all phases in their order,
 * with their playback milliseconds if playback holds long enough. Otherwise they are all shortened alike.
 */
const PHASE_MS = {
  crash: 1500,
  discard: 1200,
  restore: 1100,
  rebuild: 1300,
  repair: 1500,
  replay: 2600,
  truncate: 1300,
  append: 450,
  write: 900,
  full: 1300,
  rotate: 1300,
  name: 1500,
  commit: 350,
  apply: 850,
  store: 650,
  notify: 1500,
  sweep: 1700,
  free: 1500,
  cancel: 2200,
  save: 1900,
  snapshot: 1200,
  release: 2400,
  split: 1300,
  defrag: 1800,
  purge: 2800,
  read: 1500,
  answer: 1800,
  settle: 500,
} as const

/** The playback milliseconds for a write without a hold, and for which a commit waits until that write has landed. */
const [WRITE_MS, COMMIT_DELAY_MS] = [850, 400]

export type Phase = keyof typeof PHASE_MS

/** A change from one state to the next, at the playhead. */
export interface Transition {
  readonly before: StorageView
  readonly after: StorageView
  /** The progress of each of its phases, from 0 to 1. */
  readonly phases: ReadonlyMap<Phase, number>
  /** Whether it is drawn finished, with arrows and outlines in place of motion. */
  readonly isStill: boolean
}

/** A piece on its way in or out. */
export interface Passage {
  readonly phase: Phase
  /** The piece's own progress from 0 to 1. Pieces of one kind go one after the other. */
  readonly progress: number
  readonly transition: Transition
}

/** A piece at the playhead. */
export type LivePiece<K extends PieceKind = PieceKind> = Piece<K> & {
  readonly enter?: Passage
  readonly exit?: Passage
}

/** The contents of the cutaway at the playhead. */
export interface Machine {
  readonly view: StorageView
  readonly transitions: readonly Transition[]
  /** Returns the pieces of one kind, including those that are leaving. */
  readonly all: <K extends PieceKind>(kind: K) => readonly LivePiece<K>[]
}

/**
 * Blends the member's recent states. The movements of overlapping transitions add up, so nothing jumps when one begins or
 * ends. Returns null if `steps` is empty.
 */
export function blendStates(
  steps: readonly StorageStep[],
  quadrants: Quadrants,
  frame: FrameContext,
): Machine | null {
  const view = steps.at(-1)?.view
  if (view === undefined) return null
  const transitions = findTransitions(steps, frame)
  const live = new Map<string, LivePiece>(layoutPieces(transitions[0]?.before ?? view, quadrants))
  for (const transition of transitions) applyTransition(live, transition, quadrants)
  const byKind = group(live.values(), ({ kind }) => kind)
  return {
    view,
    transitions,
    all: <K extends PieceKind>(kind: K) => (byKind.get(kind) ?? []) as LivePiece<K>[],
  }
}

/** Returns one transition per instant, from the oldest that is unfinished to the playhead. */
function findTransitions(steps: readonly StorageStep[], frame: FrameContext): readonly Transition[] {
  const transitions: Transition[] = []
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
    if (start >= end || before === undefined || frame.viewMs(frame.at) - frame.viewMs(at + 1) > MAX_EFFECT_MS)
      break
    const causes = steps.slice(start, end).flatMap((step) => step.causes)
    transitions.unshift(timeTransition(before, last.view, listPhases(before, last.view, causes), at, frame))
    end = start > first ? 0 : start
  }
  const first = transitions.findIndex(({ phases, isStill }) => isStill || phases.get('settle') !== 1)
  return first < 0 ? [] : transitions.slice(first)
}

function timeTransition(
  before: StorageView,
  after: StorageView,
  phases: readonly Phase[],
  at: SimMicros,
  { age, viewMs, at: now }: FrameContext,
): Transition {
  const fullMs = phases.reduce((sum, phase) => sum + PHASE_MS[phase], 0)
  const heldMs = viewMs(at + 1) - viewMs(at)
  const ageMs = age(at)
  const appends = phases.includes('append')
  const delayMs = !appends && phases.includes('commit') ? COMMIT_DELAY_MS : 0
  const unheldMs = appends && phases.length <= 3 ? WRITE_MS : MAX_EFFECT_MS - 50
  let elapsedMs = (ageMs - delayMs) * Math.max(1, fullMs / (Math.max(heldMs - 300, unheldMs) - delayMs))
  const progress = phases.map((phase) => {
    elapsedMs -= PHASE_MS[phase]
    return [phase, clamp(1 + elapsedMs / PHASE_MS[phase])] as const
  })
  return { before, after, phases: new Map(progress), isStill: ageMs === Infinity && Math.floor(now) === at }
}

function listPhases(
  before: StorageView,
  after: StorageView,
  causes: readonly TraceEventKind[],
): readonly Phase[] {
  const [was, is] = [before.memory, after.memory]
  const starts = was === null && is !== null
  const restores = causes.includes('snapshot-restored')
  const [oldRow, newRow] = [before, after].map(({ db }) => db?.rows.at(-1)?.main ?? 0) as [number, number]
  const [oldTray, newTray] = [before, after].map(({ wal }) => wal.segments.at(-1))
  const has = (view: StorageView, type: string): boolean =>
    view.wal.segments.some(({ records }) => records.some((record) => record.type === type))
  const lastRecord = ({ wal }: StorageView): string => {
    const segment = wal.segments.findLast(({ records }) => records.some(({ type }) => type === 'entry'))
    return `${segment?.seq} ${segment?.records.findLast(({ type }) => type === 'entry')?.offset}`
  }
  const indexed = ({ db }: StorageView): number => db?.rows.filter(({ isIndexed }) => isIndexed).length ?? 0
  const runs = was !== null && is !== null
  const rotates = oldTray !== undefined && newTray !== undefined && newTray.seq > oldTray.seq
  const splits = runs && !restores && (after.db?.leafCount ?? 0) > (before.db?.leafCount ?? 0)
  const sweeps =
    runs &&
    !restores &&
    (after.db?.compacted !== before.db?.compacted || (newRow === oldRow && indexed(after) < indexed(before)))
  const reads = is?.read != null && is.read.request !== was?.read?.request
  const occurs: Readonly<Record<Phase, boolean>> = {
    crash: was !== null && is === null,
    repair: starts && has(before, 'torn') && !has(after, 'torn'),
    discard: restores,
    restore: restores,
    rebuild: starts || restores,
    replay: starts,
    truncate: causes.includes('truncated'),
    append: runs && causes.includes('appended'),
    write: is !== null && lastRecord(before) !== lastRecord(after),
    full: rotates || splits,
    rotate: rotates,
    name: rotates,
    commit: runs && is.commit > was.commit,
    apply: !restores && newRow > oldRow,
    store: !restores && newRow > oldRow,
    sweep: sweeps,
    free: sweeps && causes.includes('rows-compacted'),
    notify: causes.includes('watch-notified') && newRow > oldRow,
    cancel: runs && causes.includes('watch-notified') && is.watches.length < was.watches.length,
    save: causes.includes('snapshot-saved'),
    snapshot: causes.includes('snapshot-saved') || after.snapshot?.name !== before.snapshot?.name,
    release: causes.includes('snapshot-saved'),
    split: splits,
    defrag: runs && !restores && (after.db?.bytes ?? 0) < (before.db?.bytes ?? 0),
    purge: causes.includes('purged'),
    read: reads,
    answer: reads,
    settle: true,
  }
  return (Object.keys(PHASE_MS) as Phase[]).filter((phase) => occurs[phase])
}

/** For each kind of piece, the phases in which it may enter, move and leave. The first that occurs counts, or else `settle`. */
const TIMING: Readonly<Record<PieceKind, Partial<Record<'enter' | 'move' | 'exit', readonly Phase[]>>>> = {
  entry: {
    enter: ['replay', 'append'],
    move: ['append', 'commit'],
    exit: ['crash', 'truncate', 'discard', 'release'],
  },
  marker: { move: ['commit', 'append'], exit: ['crash'] },
  tray: { enter: ['rotate'], move: ['rotate', 'release'], exit: ['purge', 'rotate'] },
  record: { enter: ['crash', 'write', 'snapshot'], move: ['write', 'snapshot'], exit: ['crash', 'repair'] },
  lane: { enter: ['rebuild', 'apply'], move: ['apply'], exit: ['crash', 'apply'] },
  bar: {
    enter: ['store', 'rebuild'],
    move: ['split', 'defrag', 'apply', 'read'],
    exit: ['crash', 'discard', 'sweep'],
  },
  dot: {
    enter: ['apply', 'rebuild'],
    move: ['split', 'defrag', 'apply', 'read'],
    exit: ['crash', 'discard', 'sweep'],
  },
  row: {
    enter: ['store', 'restore'],
    move: ['split', 'defrag', 'apply', 'read'],
    exit: ['crash', 'discard', 'sweep'],
  },
  leaf: { enter: ['split'], exit: ['defrag'], move: ['split', 'defrag', 'apply', 'read'] },
  older: { move: ['split', 'defrag', 'apply', 'read'] },
  page: { enter: ['split'], move: ['defrag', 'split', 'free'], exit: ['defrag'] },
  snapshot: { enter: ['snapshot'], exit: ['snapshot'] },
  watch: { move: ['apply'], exit: ['crash', 'cancel'] },
  read: { enter: ['read'], move: ['apply'], exit: ['crash'] },
}

const POSE_FIELDS = ['x', 'y', 'width', 'height', 'opacity', 'hatch', 'fill'] as const

function applyTransition(live: Map<string, LivePiece>, transition: Transition, quadrants: Quadrants): void {
  const { phases } = transition
  const [before, after] = [
    layoutPieces(transition.before, quadrants),
    layoutPieces(transition.after, quadrants),
  ]
  const newest = transition.before.db?.rows.at(-1)?.main ?? 0
  const phaseOf = (piece: Piece, way: 'enter' | 'move' | 'exit'): Phase => {
    // Only a new revision is applied. An older one is restored, or comes into view.
    const isOld = way === 'enter' && 'row' in piece && piece.row.main <= newest
    const fits = (phase: Phase): boolean =>
      phases.has(phase) && !(isOld && (phase === 'apply' || phase === 'store'))
    return TIMING[piece.kind][way]?.find(fits) ?? 'settle'
  }
  const passages = (
    pieces: readonly Piece[],
    way: 'enter' | 'exit',
  ): readonly (readonly [Piece, Passage])[] =>
    pieces.map((piece) => {
      const phase = phaseOf(piece, way)
      const alike = pieces.filter(
        (one) => one.kind === piece.kind && one.pose.opacity > 0 && phaseOf(one, way) === phase,
      )
      // The oldest segment, at the bottom, goes first.
      if (piece.kind === 'tray') alike.reverse()
      const delay = (0.5 * Math.max(0, alike.indexOf(piece))) / Math.max(1, alike.length - 1)
      const progress = clamp(((phases.get(phase) ?? 1) - delay) / (alike.length > 1 ? 0.5 : 1))
      return [piece, { phase, progress, transition }]
    })
  for (const [id, piece] of after) {
    const [from, now] = [before.get(id), live.get(id)]
    if (from === undefined || now === undefined) continue
    const share = easeCubicInOut(phases.get(phaseOf(piece, 'move')) ?? 1)
    const moved: { -readonly [K in keyof Pose]: number } = { ...now.pose }
    for (const field of POSE_FIELDS) moved[field] += (piece.pose[field] - from.pose[field]) * share
    live.set(id, { ...now, ...piece, pose: moved })
  }
  for (const [{ id }, exit] of passages(
    [...before.values()].filter(({ id }) => !after.has(id)),
    'exit',
  )) {
    const now = live.get(id)
    if (now !== undefined) live.set(id, { ...now, exit })
  }
  for (const [piece, enter] of passages(
    [...after.values()].filter(({ id }) => !before.has(id)),
    'enter',
  ))
    live.set(piece.id, { ...piece, enter })
}

/** Returns the progress of the latest transition that has a phase, or null if none has. */
export function findPhase(
  { transitions }: Machine,
  phase: Phase,
): { readonly progress: number; readonly transition: Transition } | null {
  const transition = transitions.findLast(({ phases }) => phases.has(phase))
  return transition === undefined ? null : { progress: transition.phases.get(phase) ?? 1, transition }
}
