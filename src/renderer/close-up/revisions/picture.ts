import { greatest } from 'd3'

import type { RevisionRow, RevisionsView } from '../../../model/frames/revisions.ts'
import type { DrawContext } from '../../shared/draw-context.ts'
import { clamp } from '../../graphics/geometry.ts'
import { presenceOf, findPhase, type Blend, type Live } from '../../storage/choreography.ts'
import type { Mark, MarkItem } from '../../graphics/mark.ts'
import type { CloseUpInput } from '../input.ts'
import type { Grid, Viewpoint } from './grid.ts'
import type { Phase } from './phases.ts'
import { isCurrentAt, type Piece, type PieceKind, type Value } from './pieces.ts'
import type { Regions } from './regions.ts'
import type { Lang } from '../../../base/lang.ts'
import type { ObjectRevision } from '../../../model/application.ts'
import { progressIn } from '../../graphics/animation.ts'
import type { ClientRequestView } from '../../../model/frames/world.ts'

export type LivePiece<K extends PieceKind = PieceKind> = Live<Piece<K>, Phase>

/** The close-up at the playhead: everything that its parts are drawn from. */
export interface RevisionsPicture extends Viewpoint, Blend<Piece, Phase> {
  readonly context: DrawContext
  /** The newest state's history, or null if the member has no readable db. */
  readonly history: RevisionsView | null
  /** The request that the note quotes for a reader who cannot act. If it is a write, its revision is outlined. */
  readonly quoted?: ClientRequestView | undefined
  /** Set if an application uses the store. */
  readonly application: ApplicationPicture | undefined
}

/** How a feature shows the store of an application whose `ApplicationCodec` has the same name. See `src/features/README.md`. */
export interface ApplicationPicture {
  readonly name: string
  /** These two replace the close-up's layout. The pieces and their motions stay, except for the db's rows. */
  readonly measureRegions: (input: CloseUpInput, view: RevisionsView) => Regions
  readonly measureGrid: (view: RevisionsView, viewpoint: Viewpoint) => Grid
  /** Draws everything but the revision counter and the notice of an empty store. */
  readonly draw: (picture: RevisionsPicture) => readonly Mark[]
  /** Says what a revision changed: in full, and for a label, longest first. The bars show this. */
  readonly describeRevision: (
    object: ObjectRevision,
    lang: Lang,
  ) => { readonly full: string; readonly labels: readonly string[] }
  /** Returns the label of the checkbox that lists the background keys. */
  readonly labelBackground: (count: number, lang: Lang) => string
}

/** Returns how far the member's memory is there, from 0 while it is down to 1 while it runs. */
export function memoryPresence(picture: RevisionsPicture): number {
  if (picture.view.memory === null) return 1 - (findPhase(picture, 'crash')?.progress ?? 1)
  const starting = picture.transitions.findLast(({ before }) => before.memory === null)
  return starting?.phases.get('open') ?? 1
}

/** Returns how far the db's rows are shown, from 0 to 1. A bare figure adds them for a selected revision, and from a crash until the index is rebuilt. */
export function rowsPresence(picture: RevisionsPicture): number {
  const { regions, context } = picture
  if (regions.rows.height === 0) return 0
  if (
    regions.laneKind === 'index' ||
    context.emphasis.isBare !== true ||
    context.world.cluster.picked !== undefined
  )
    return 1
  const added = context.layout.closeUps?.find(({ kind }) => kind === 'revisions')?.partPresence ?? 0
  return Math.max(added, measureRecovery(picture))
}

/** Returns how far the key index depends on the db's rows: from a crash or a leader's snapshot until it is rebuilt. */
function measureRecovery(picture: RevisionsPicture): number {
  const rebuild = findPhase(picture, 'rebuild')?.transition.phases
  if (rebuild === undefined || picture.view.memory === null) return 1 - memoryPresence(picture)
  return clamp(4 * (rebuild.get('discard') ?? 1)) * (1 - (rebuild.get('settle') ?? 1))
}

export function findLane({ all }: RevisionsPicture, id: string): LivePiece<'lane'> | undefined {
  return all('lane').find((lane) => lane.id === id)
}

/** Returns the opacity of the outline that a compacted piece leaves behind, until the columns close up. */
export function vacancyOpacity({ pose, exit }: LivePiece): number {
  if (exit?.phase !== 'fall') return 0
  return (
    clamp(pose.opacity) *
    clamp(3 * exit.progress) *
    (1 - clamp(3 * (exit.transition.phases.get('close') ?? 1)))
  )
}

/** How a value stands out, each from 0 to 1. */
export interface ValueStyle {
  /** How far it recedes, because a read passes it by. */
  readonly dim: number
  /** How far it is marked as the answer to a read, or as selected. */
  readonly highlight: number
  /** Whether the compaction that the user is placing would delete it. */
  readonly isDoomed: boolean
}

/** Returns the row that the user has selected, or the newest if a story explains it. */
export function findSelectedRow({
  context: { emphasis, inside },
  history,
}: RevisionsPicture): RevisionRow | undefined {
  const selected = history?.rows.find(
    ({ index, sub }) => index > 0 && index === inside?.entry && sub === (inside.sub ?? sub),
  )
  return selected ?? (emphasis.explains === 'row' ? history?.rows.at(-1) : undefined)
}

/** Returns the revision, which may be a tombstone, at which a read of one key ends up. */
export function findLookedUp(
  { verb, error, lanes, revision }: LivePiece<'request'>,
  { all, line }: RevisionsPicture,
): LivePiece<'bar'> | undefined {
  const keys = line?.kind === 'read' ? [line.key] : lanes
  if (verb !== 'get' || error !== null || keys.length !== 1) return undefined
  return all('bar').find((bar) => bar.row.key === keys[0] && isCurrentAt(bar, revision))
}

/** The parts of the `pick` phase: back along the lane, down to the row, and the row's opening. */
export const LOOKUP = {
  back: { from: 0, to: 0.4 },
  down: { from: 0.45, to: 0.8 },
  open: { from: 0.75, to: 1 },
} as const

/** Returns the row that is selected, or else that a read has fetched, and how far it stands out, from 0 to 1. */
export function findFocus(
  picture: RevisionsPicture,
): { readonly piece: LivePiece<'row'>; readonly presence: number } | null {
  const [selected, request] = [findSelectedRow(picture), greatest(picture.all('request'), presenceOf)]
  const wanted = selected ?? (request && findLookedUp(request, picture)?.row)
  const piece = picture.all('row').find(({ row }) => row.main === wanted?.main && row.sub === wanted.sub)
  if (piece === undefined) return null
  if (selected !== undefined || request === undefined) return { piece, presence: piece.enter?.progress ?? 1 }
  // The index knows a tombstone, so a read does not fetch its row.
  return piece.row.value === null ? null : { piece, presence: progressIn(LOOKUP.open, presenceOf(request)) }
}

function isQuotedWrite({ main, key, value }: RevisionRow, { quoted, history }: RevisionsPicture): boolean {
  const what = main === history?.revision ? quoted?.what : undefined
  if (what?.verb === 'put') return what.key === key && what.value === value
  return what?.verb === 'del' && what.key === key && value === null
}

export function styleOf(value: Value, picture: RevisionsPicture): ValueStyle {
  const { all, line } = picture
  const { row, until } = value
  const selected = findSelectedRow(picture)
  let [dim, highlight] = [0, Number(selected === undefined ? isQuotedWrite(row, picture) : row === selected)]
  for (const request of all('request')) {
    if (request.error !== null) continue
    if (!isCurrentAt(value, request.revision) || !request.lanes.includes(row.key)) dim += presenceOf(request)
    else if (row.value !== null) highlight += presenceOf(request)
  }
  const isDoomed =
    line?.kind === 'compact' && (until <= line.revision || (row.value === null && row.main < line.revision))
  return { dim: clamp(dim - highlight), highlight: clamp(highlight), isDoomed }
}

/** Returns the text of a write, such as `city=oslo`. */
export function formatWrite(
  { key, value }: Pick<RevisionRow, 'key' | 'value'>,
  { context }: RevisionsPicture,
): string {
  return context.t('entry', { kind: value === null ? 'delete' : 'put', key, value: value ?? '', subject: '' })
}

/** Returns the fields that a revision's dot and its row have in common as drawn items. */
export function describeItem(
  { main, sub, index, term }: RevisionRow,
  { view }: RevisionsPicture,
): Partial<MarkItem> {
  return { revision: main, sub, member: view.member, entry: index > 0 ? { index, term } : undefined }
}
