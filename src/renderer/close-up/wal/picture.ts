import { group } from 'd3'

import { defined } from '../../../base/assert.ts'
import type { WalRecordView } from '../../../model/frames/storage.ts'
import type { DrawContext } from '../../shared/draw-context.ts'
import { clamp, lerp, type Box } from '../../graphics/geometry.ts'
import {
  blendStates,
  findPhase,
  type Blend,
  type Live,
  type Choreography,
  type Way,
} from '../../storage/choreography.ts'
import type { CloseUpInput } from '../input.ts'
import { measureWal, type WalGeometry } from './geometry.ts'
import { layoutWal, type WalPiece } from './pieces.ts'
import { MAX_EFFECT_MS } from '../../shared/effects.ts'
import type { StorageChange } from '../../storage/storage-change.ts'
import { findFirstShownIndex } from '../../storage/first-shown-index.ts'
import { PHASE_MS } from '../../../playback/motions.ts'

const DIMMED_OPACITY = 0.4

type LiveWalPiece<K extends WalPiece['kind']> = Live<Extract<WalPiece, { kind: K }>, WalPhase>

/** A record at the playhead. `box` is its slot in the tray, in stage pixels. */
export type PlacedRecord = LiveWalPiece<'record'> & { readonly box: Box }
export type PlacedEntry = PlacedRecord & { readonly record: WalRecordView }

/** A segment at the playhead. `box` is its tray and `headX` its write head, in stage pixels. */
export type Tray = LiveWalPiece<'segment'> & {
  readonly box: Box
  readonly headX: number
  /** How far it looks provisional, because a crash would take the file away, from 0 to 1. */
  readonly provisional: number
  /** The opacity with which it recedes while the picture is about other segments, or else 1. */
  readonly presence: number
  /** Its records in file order. */
  readonly records: readonly PlacedRecord[]
}

/** Everything that the parts of the WAL close-up are drawn from. */
export interface WalPicture {
  readonly context: DrawContext
  readonly geometry: WalGeometry
  readonly blend: Blend<WalPiece, WalPhase>
  /** The visible segments, oldest first. */
  readonly trays: readonly Tray[]
  /** The position of the limit line in stage pixels, and how far the rows are only windows on their segments, from 0 to 1. */
  readonly limitX: number
  readonly windowed: number
}

/** Blends the member's recent states, and converts bytes to pixels. */
export function composeWalPicture({ context, space, steps }: CloseUpInput): WalPicture {
  const geometry = measureWal(space, context.emphasis, findFirstShownIndex(context))
  const { rows } = geometry
  const blend = defined(
    blendStates(steps, layoutWal(geometry), WAL_CHOREOGRAPHY, context),
    'a close-up has steps',
  )
  const { pixelsPerByte, limit, windowed } = defined(blend.all('scale')[0], 'every state has a scale').pose
  const recordsByName = group(blend.all('record'), ({ name }) => name)
  const trays = blend.all('segment').flatMap((piece): Tray[] => {
    const { segment, pose } = piece
    const extent = blend.all('extent').find(({ name }) => name === segment.name)?.pose
    if (extent === undefined || pose.opacity <= 0) return []
    const toX = (offset: number): number =>
      rows.x + Math.min(rows.width, (offset - extent.origin) * pixelsPerByte)
    const slot = (from: number, to: number): Box => ({
      x: from,
      y: pose.y,
      width: to - from,
      height: pose.height,
    })
    const records = (recordsByName.get(segment.name) ?? [])
      .map((one) => ({
        ...one,
        box: slot(toX(one.record.offset), toX(one.record.offset + one.record.bytes)),
      }))
      .filter(({ box }) => box.x >= rows.x)
      .sort((a, b) => a.record.offset - b.record.offset)
    const { provisional } = extent
    return [
      {
        ...piece,
        box: slot(rows.x, toX(extent.end)),
        headX: toX(extent.head),
        provisional,
        presence: geometry.isTerse ? 1 : presenceOf(segment.seq, blend),
        records,
      },
    ]
  })
  trays.sort((a, b) => a.segment.seq - b.segment.seq)
  return { context, geometry, blend, trays, limitX: rows.x + limit, windowed }
}

/** Returns a segment's opacity: during a rotation, all but the last two recede. */
function presenceOf(seq: number, blend: WalPicture['blend']): number {
  const { phases, after } = findPhase(blend, 'rotate')?.transition ?? {}
  if (phases === undefined || seq >= (after?.wal.segments.at(-2)?.seq ?? 0)) return 1
  return lerp(
    1,
    DIMMED_OPACITY,
    Math.min(clamp(2 * (phases.get('full') ?? 0)), 1 - (phases.get('settle') ?? 1)),
  )
}

/** Returns the visible entry records of some trays, in file order. */
export function listEntries(trays: readonly Tray[]): readonly PlacedEntry[] {
  return trays.flatMap(({ records }) =>
    records.filter((one): one is PlacedEntry => one.record.type === 'entry' && one.pose.opacity > 0.5),
  )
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
    crash: crashes && ms.crash,
    repair: repairs && ms.repair,
    replay: starts && ms.replay,
    // A HardState record alone can cause the cut.
    write: !starts && (writes ? ms.write : rotates && ms.writeHardState),
    // Rotation: the overshoot is pointed out, the next file slides in, and it gets its name.
    full: rotates && ms.full,
    rotate: rotates && ms.rotate,
    name: rotates && ms.name,
    // Snapshot: the db appears and sweeps over its entries, the flag is planted, and the .snap file appears.
    db: snapshots && ms.db,
    sweep: snapshots && ms.sweep,
    flag: snapshots && ms.flag,
    file: snapshots && ms.file,
    release: snapshots && ms.release,
    // Purge: the timer fires, the segments fall, and the rest close up.
    timer: purges && ms.timer,
    purge: purges && ms.purge,
    closeUp: purges && ms.closeUp,
  }
}

const TIMING: Readonly<Record<WalPiece['kind'], Partial<Record<Way, readonly WalPhase[]>>>> = {
  scale: { move: ['write', 'closeUp'] },
  segment: { enter: ['rotate'], move: ['rotate', 'flag', 'closeUp'], exit: ['purge', 'crash', 'rotate'] },
  extent: { move: ['write', 'crash', 'repair', 'file'] },
  record: { enter: ['crash', 'write', 'name', 'file'], move: ['write'], exit: ['crash', 'repair'] },
  older: { enter: ['rotate', 'closeUp'], exit: ['rotate', 'purge'] },
  bracket: { move: ['rotate', 'flag', 'closeUp'] },
  counter: { move: ['flag', 'write'] },
  snapshot: { enter: ['file'], exit: ['file'] },
  value: { enter: ['db'], move: ['db'], exit: ['db'] },
}

export const WAL_CHOREOGRAPHY: Choreography<WalPiece, WalPhase> = {
  listPhases,
  phasesOf: (piece, way, { before }) => {
    // A new segment's header is written when the file gets its name.
    const isHeader = piece.kind === 'record' && !before.wal.segments.some(({ name }) => name === piece.name)
    return isHeader && way === 'enter' ? ['name'] : (TIMING[piece.kind][way] ?? [])
  },
  timeWithoutHold: (phases) => ({ ms: phases.length <= 2 ? WRITE_MS : MAX_EFFECT_MS - 50, delayMs: 0 }),
}
