/** Orders the WAL's motions, and places its pieces at the playhead. */
import { defined } from '../../../base/assert.ts'
import { holdsEntries } from '../../../model/frames/fold-records.ts'
import { PHASE_MS } from '../../../playback/motions.ts'
import { clamp, type Box } from '../../graphics/geometry.ts'
import type { DrawContext } from '../../shared/draw-context.ts'
import { MAX_EFFECT_MS } from '../../shared/effects.ts'
import {
  presenceOf,
  blendStates,
  type Blend,
  type Choreography,
  type Live,
  type Transition,
  type Way,
} from '../../storage/choreography.ts'
import type { StorageChange } from '../../storage/storage-change.ts'
import type { CloseUpInput } from '../input.ts'
import { findSetupEnd } from './flow.ts'
import { layoutWal, type Marker, type WalPiece } from './pieces.ts'
import { measureWal, type WalFrame, type WalGeometry } from './regions.ts'

export type LivePiece<K extends WalPiece['kind'] = WalPiece['kind']> = Live<
  Extract<WalPiece, { kind: K }>,
  WalPhase
>

/** A file's cell at the playhead, with its box in stage pixels. */
export type Cell = LivePiece<'cell'> & { readonly box: Box; readonly file: LivePiece<'file'> }

/** Everything that the WAL is drawn from. */
export interface WalPicture extends Blend<WalPiece, WalPhase> {
  readonly context: DrawContext
  readonly geometry: WalGeometry
  /** The visible cells, in the order of the WAL. */
  readonly cells: readonly Cell[]
  /** Those of them that the markers can point at. */
  readonly entries: readonly Cell[]
  /** See `findSetupEnd`. */
  readonly setupEnd: number
  /** Returns a marker's index, which has a fraction while it moves. */
  readonly indexOf: (marker: Marker) => number
}

export function composeWalPicture({ context, space, steps }: CloseUpInput, frame: WalFrame): WalPicture {
  const geometry = measureWal(frame, space.font, context.inside?.entry ?? null)
  const { padding, gaugeHeight } = geometry
  const blend = defined(
    blendStates(steps, layoutWal(geometry), WAL_CHOREOGRAPHY, context),
    'a close-up has steps',
  )
  const cells = blend
    .all('file')
    .toSorted((a, b) => a.segment.seq - b.segment.seq)
    .flatMap((file) => {
      const { x, y, height, open } = file.pose
      const row = { y: y + padding, height: height - 2 * padding - open * gaugeHeight }
      return blend
        .all('cell')
        .filter(({ name, pose }) => name === file.segment.name && pose.opacity > 0)
        .sort((a, b) => a.record.offset - b.record.offset)
        .map((cell) => ({
          ...cell,
          file,
          box: { ...row, x: x + padding + cell.pose.x, width: cell.pose.width },
        }))
    })
  return {
    ...blend,
    context,
    geometry,
    cells,
    entries: cells.filter(
      (cell) => holdsEntries(cell.record) && !cell.record.isOverwritten && presenceOf(cell) > 0,
    ),
    setupEnd: findSetupEnd((blend.transitions[0]?.before ?? blend.view).wal),
    indexOf: (marker) => blend.all(marker)[0]?.pose.index ?? 0,
  }
}

/** Returns the share of a cell's entries that lie at or before `index`. */
export function shareUpTo({ record }: Pick<Cell, 'record'>, index: number): number {
  return clamp((index - record.firstIndex + 1) / (record.index - record.firstIndex + 1))
}

type WalPhase = keyof ReturnType<typeof listPhases>

/** The playback milliseconds of a write for which playback does not hold. */
const WRITE_MS = 1100

function listPhases({ before, after, causes, crashes, repairs, starts, writes, rotates }: StorageChange) {
  const snapshots = (after.wal.snapshot?.index ?? 0) > (before.wal.snapshot?.index ?? 0)
  const purges =
    causes.includes('purged') &&
    after.wal.segments.length + after.wal.olderSegments <
      before.wal.segments.length + before.wal.olderSegments
  const ms = PHASE_MS.wal
  return {
    // Crash: the Raft log comes into view, and is then lost.
    reveal: crashes && before.restart !== 'recent' && ms.reveal,
    crash: crashes && ms.crash,
    repair: repairs && ms.repair,
    replay: starts && ms.replay,
    // A HardState record alone can cause the cut.
    write: !starts && (writes ? ms.write : rotates && ms.writeHardState),
    // Rotation: the gauge is full, the file is locked, and the next one slides in.
    full: rotates && ms.full,
    close: rotates && ms.close,
    rotate: rotates && ms.rotate,
    // Snapshot: the db is flushed, the start of the replay moves up to it, and the files before it are released.
    db: snapshots && ms.db,
    sweep: snapshots && ms.sweep,
    flag: snapshots && ms.flag,
    release: snapshots && ms.release,
    // Purge: the timer fires, the files drop into the bin, and the rest close up.
    timer: purges && ms.timer,
    purge: purges && ms.purge,
    closeUp: purges && ms.closeUp,
  }
}

/** The phases in which the files and their cells may flow to new places. */
const REFLOW = ['rotate', 'write', 'release', 'closeUp'] as const

const TIMING: Readonly<Record<WalPiece['kind'], Partial<Record<Way, readonly WalPhase[]>>>> = {
  file: { enter: REFLOW, move: REFLOW, exit: ['purge', 'crash', ...REFLOW] },
  earlier: { enter: REFLOW, move: REFLOW, exit: REFLOW },
  purged: { enter: ['purge'], move: REFLOW, exit: REFLOW },
  cell: { enter: ['crash', ...REFLOW], move: REFLOW, exit: ['crash', 'repair', ...REFLOW] },
  logCell: {
    enter: ['replay', 'write', 'release'],
    move: ['write', 'release'],
    exit: ['crash', 'write', 'release'],
  },
  memory: { enter: ['crash', 'replay'], exit: REFLOW },
  purge: { enter: REFLOW, move: REFLOW, exit: ['closeUp', 'crash'] },
  bracket: { enter: ['db', 'crash', 'replay'] },
  note: { enter: ['db'], move: REFLOW },
  countdown: {},
  dbFile: {},
  dbRow: { move: ['db'], exit: ['crash'] },
  dbMarker: { enter: ['crash', 'replay'] },
  snapshot: { move: ['sweep'] },
  durable: { move: ['write', 'sweep'] },
  db: { move: ['db'] },
  commit: { move: ['replay'] },
}

export const WAL_CHOREOGRAPHY: Choreography<WalPiece, WalPhase> = {
  listPhases,
  phasesOf: (piece, way) => TIMING[piece.kind][way] ?? [],
  split: (transition) => splitCrash(transition).flatMap(splitRotation),
  timeWithoutHold: (phases) => ({ ms: phases.length <= 2 ? WRITE_MS : MAX_EFFECT_MS - 50, delayMs: 0 }),
}

/** The parts that a restart needs appear first, so that the crash has a Raft log to take away. */
function splitCrash(transition: Transition<WalPhase>): readonly Transition<WalPhase>[] {
  const revealed = transition.phases.get('reveal')
  if (revealed === undefined) return [transition]
  const running = { ...transition.before, restart: 'recent' as const }
  return [
    { ...transition, after: running, phases: new Map([['settle', revealed]]) },
    { ...transition, before: running },
  ]
}

/** The write that causes a rotation lands in the full file first, and only then do the files make room for the next. */
function splitRotation(transition: Transition<WalPhase>): readonly Transition<WalPhase>[] {
  const { before, after, phases } = transition
  const [written, closed] = [phases.get('write'), after.wal.segments.at(-2)]
  if (!phases.has('rotate') || written === undefined || closed === undefined) return [transition]
  const segments = [
    ...before.wal.segments.filter(({ seq }) => seq < closed.seq),
    { ...closed, state: 'open' as const },
  ]
  const full = { ...after, wal: { ...before.wal, segments, replayEnd: after.wal.replayEnd } }
  return [
    {
      ...transition,
      after: full,
      phases: new Map([
        ['write', written],
        ['settle', written],
      ]),
    },
    { ...transition, before: full },
  ]
}
