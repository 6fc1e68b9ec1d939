import type { MemberView, SameTermEntryRange } from '../../model/protocol/view/world.ts'
import { circlePath, sectorHatchPath, sectorPath, radialLinePath } from './geometry.ts'
import type { GlyphSizeClass } from './layout.ts'
import { termColorIfShown, termFillColor, termLineColor, shapeMark, textMark, type Mark } from './mark.ts'
import type { StageTexts } from './scene-texts.ts'
import { isFullDetail, STAGE_LAYERS, type StageLayer } from '../../model/protocol/view/layers.ts'

/**
 * Number of slots in a member's circular log band. One is always left empty, so the band shows the last eleven entries.
 */
export const LOG_RING_SLOT_COUNT = 12
export const LOG_RING_SLOT_DEGREES = 360 / LOG_RING_SLOT_COUNT
const WINDOW = LOG_RING_SLOT_COUNT - 1
/** Number of entries that a small member glyph shows. */
const SMALL_WINDOW = 3
/** Minimum scales at which 11 px text fits: for a number on the log band, and for the term below the name. */
const K_BAND_TEXT = 0.38
const K_TERM = 0.34

/**
 * Returns the angle in degrees at which a log index's slot starts. It is the same on every member and never changes.
 */
export function logRingSlotStartAngle(index: number): number {
  return (
    ((((index - 1) % LOG_RING_SLOT_COUNT) + LOG_RING_SLOT_COUNT) % LOG_RING_SLOT_COUNT) *
    LOG_RING_SLOT_DEGREES
  )
}

/** Returns the angle in degrees of the middle of a log index's slot. */
export function logRingSlotMidAngle(index: number): number {
  return logRingSlotStartAngle(index) + LOG_RING_SLOT_DEGREES / 2
}

export interface GlyphBodyDrawParams {
  readonly member: MemberView
  /** Highest last index among running members. The band shows the indexes in (hi − 11, hi]. */
  readonly hi: number
  readonly k: number
  readonly sizeClass: GlyphSizeClass
  readonly minFontSize: number
  /**
   * Whether entries arrive too fast to show individually. The band is then a solid ring labeled with the last index.
   */
  readonly isHighRate: boolean
  readonly texts: StageTexts
  readonly layers?: readonly StageLayer[]
}

/**
 * Draws a member's disc, log band and core, centered on the origin at scale 1. `role-ring.ts` draws the ring around
 * them.
 */
export function memberGlyphBodyMarks({
  layers = STAGE_LAYERS,
  ...rest
}: GlyphBodyDrawParams): readonly Mark[] {
  const { member } = rest
  const input = { ...rest, layers }
  const id = `member:${member.name}`
  const isFull = isFullDetail(input)
  const crossed = member.status === 'down' && !member.unstarted
  return [
    memberDiscMark(input, id),
    ...(isFull ? bandMarks(input, id) : []),
    ...(layers.includes('log') || layers.includes('term')
      ? coreMarks(input, id)
      : layers.includes('name')
        ? [nameMark(input, id)]
        : []),
    ...(crossed ? [isFull ? crossMark(id, coreRadius(input.sizeClass)) : crashedMemberMark(id)] : []),
    ...(crossed && !isFull && layers.includes('name') ? [downMark(input, id)] : []),
  ]
}

interface Disc {
  readonly member: Pick<MemberView, 'status'>
  readonly layers: readonly StageLayer[]
}

/** Draws a member's background disc: strongly outlined in the simplified view, subdued at full detail. */
export function memberDiscMark(input: Disc, id: string): Mark {
  if (isFullDetail(input))
    return shapeMark(`${id}:face`, circlePath(DISC_RADIUS), { fill: 'bg1', stroke: 'l2', z: 20 })
  const down = input.member.status === 'down'
  const edge = down
    ? ({ fill: 'bg0', stroke: 'l3', width: 1 } as const)
    : ({ fill: 'bg1', stroke: 'i1', width: 1.4 } as const)
  return shapeMark(`${id}:face`, circlePath(DISC_RADIUS), { z: 20, ...edge })
}

/** Draws a member's name above its key list, or centered if there is no list. */
function nameMark({ member, layers }: Required<GlyphBodyDrawParams>, id: string): Mark {
  const fill = member.status === 'down' ? 'i3' : 'i1'
  const place = layers.includes('list') ? { y: -30, size: 18.5 } : { y: 9, size: 26 }
  return textMark(`${id}:name`, member.name, { ...place, weight: 700, fill, z: 27 })
}

/** Draws the "down" label on a crashed member's disc. */
function downMark({ k, texts }: GlyphBodyDrawParams, id: string): Mark {
  const size = Math.max(13, 12 / k)
  return textMark(`${id}:down`, texts.down, { y: 58 + size * 0.3, size, weight: 680, halo: 'bg0', z: 28 })
}

/** Radius in pixels of a member's disc at scale 1. */
const DISC_RADIUS = 74

export interface RadialBand {
  readonly inner: number
  readonly outer: number
}

export const LOG_RING_RADII: RadialBand = { inner: 41, outer: 55 }

function bandMarks(input: GlyphBodyDrawParams, id: string): readonly Mark[] {
  const { member, hi, sizeClass } = input
  const band: RadialBand = sizeClass === 'small' ? { inner: 48, outer: 58 } : LOG_RING_RADII
  const from = Math.max(1, hi - (sizeClass === 'small' ? SMALL_WINDOW : WINDOW) + 1)
  const marks: Mark[] = [
    shapeMark(`${id}:band`, ringPath(band), { z: 21, fill: 'l1' }),
    shapeMark(`${id}:origin`, radialLinePath(band.inner, band.outer + 3, 0), {
      z: 22,
      stroke: 'l3',
      width: 1.5,
    }),
  ]
  if (input.isHighRate) return [...marks, ...highRateBandMarks(input, band, id)]
  const dropped = snapshotArc(member, hi, from)
  if (dropped !== null) {
    const path = sectorPath(band.inner + 1.5, band.outer - 1.5, dropped.from + 1.6, dropped.to - 1.6)
    marks.push(shapeMark(`${id}:snapshot`, path, { z: 23, fill: 'i3' }))
  }
  for (let index = Math.max(from, member.firstIndex); index <= Math.min(hi, member.last.index); index++) {
    marks.push(...entryMarks(member, index, band, id))
  }
  // An empty log is reported by the member label instead.
  if (member.last.index > 0 && member.last.index < from && hi > 0 && input.k >= K_BAND_TEXT) {
    const behind = `−${hi - member.last.index}`
    marks.push(bandText(`${id}:behind`, behind, input.k))
  }
  const needle = commitNeedleAngle(member.commit, hi)
  if (needle !== null && member.status !== 'down') {
    const reach = member.role === 'candidate' || member.role === 'pre-candidate' ? 0 : 4
    marks.push(
      shapeMark(`${id}:needle`, radialLinePath(band.inner - 2, band.outer + reach, needle), {
        z: 26,
        stroke: 'i1',
        width: 3,
      }),
    )
  }
  return marks
}

/**
 * Returns the arc, in degrees, of the visible entries that a member has compacted into a snapshot, or null if there are
 * none.
 */
export function snapshotArc(
  { firstIndex }: Pick<MemberView, 'firstIndex'>,
  hi: number,
  oldest = Math.max(1, hi - WINDOW + 1),
): { readonly from: number; readonly to: number } | null {
  const slots = Math.min(hi + 1, firstIndex) - oldest
  return slots > 0
    ? {
        from: logRingSlotStartAngle(oldest),
        to: logRingSlotStartAngle(oldest) + slots * LOG_RING_SLOT_DEGREES,
      }
    : null
}

/**
 * Draws the log as a solid ring in the last entry's term color, with its index. Used above 30 new entries per second of
 * playback.
 */
function highRateBandMarks(
  { member, k }: GlyphBodyDrawParams,
  { inner, outer }: RadialBand,
  id: string,
): readonly Mark[] {
  const { term, index } = member.last
  if (index === 0) return []
  const ring = ringPath({ inner: inner + 1.5, outer: outer - 1.5 })
  const hue = termLineColor(term)
  return [
    shapeMark(`${id}:rush`, ring, { z: 23, fill: hue, opacity: member.status === 'down' ? 0.45 : 1 }),
    ...(k < K_BAND_TEXT ? [] : [bandText(`${id}:rush:index`, String(index), k)]),
  ]
}

/** Draws a number at the bottom of the log band, at least 11 px tall on screen. */
function bandText(id: string, label: string, k: number): Mark {
  const size = Math.max(13, 11.2 / k)
  return textMark(id, label, { y: 48 + size * 0.35, size, weight: 640, fill: 'i1', halo: 'bg1', z: 28 })
}

/**
 * Returns the angle of the commit needle, at the end of the commit index's slot, or null if that index is outside the
 * window.
 */
export function commitNeedleAngle(commit: number, hi: number): number | null {
  return commit > hi - WINDOW && commit > 0 && commit <= hi
    ? logRingSlotStartAngle(commit) + LOG_RING_SLOT_DEGREES
    : null
}

/** Draws one log entry: filled if committed, outlined if durable, hatched if only buffered. */
function entryMarks(member: MemberView, index: number, band: RadialBand, id: string): readonly Mark[] {
  const [from, to] = [
    logRingSlotStartAngle(index) + 1.6,
    logRingSlotStartAngle(index) + LOG_RING_SLOT_DEGREES - 1.6,
  ]
  const [inner, outer] = [band.inner + 1.5, band.outer - 1.5]
  const hue = termLineColor(termFromTermRanges(member.runs, index))
  const name = `${id}:entry:${index}`
  const path = sectorPath(inner, outer, from, to)
  if (index <= member.commit) return [shapeMark(name, path, { z: 23, fill: hue })]
  const inset = sectorPath(inner + 0.6, outer - 0.6, from + 0.7, to - 0.7)
  if (index <= member.durable) {
    return [shapeMark(name, inset, { z: 23, fill: 'bg1', stroke: hue, width: 1.8 })]
  }
  return [
    shapeMark(name, inset, { z: 23, fill: 'bg1', stroke: hue, width: 1 }),
    shapeMark(`${name}:hatch`, sectorHatchPath(inner, outer, from, to), { z: 23, stroke: hue, width: 1.5 }),
  ]
}

function coreMarks(input: Required<GlyphBodyDrawParams>, id: string): readonly Mark[] {
  const { member, k, sizeClass, minFontSize, texts, layers } = input
  const hue = termColorIfShown(layers, member.term)
  const hasTerm = layers.includes('term')
  const down = member.status === 'down'
  const leads = member.role === 'leader' && !down
  const r = coreRadius(sizeClass)
  const core = down
    ? shapeMark(`${id}:core`, circlePath(r), {
        z: 22,
        fill: 'bg1',
        stroke: 'l3',
        width: 2,
        dash: member.unstarted ? [5, 4] : [],
      })
    : member.isLearner
      ? shapeMark(`${id}:core`, circlePath(r), { z: 22, fill: 'bg1', stroke: hue, width: 3 })
      : shapeMark(`${id}:core`, circlePath(r), {
          z: 22,
          fill: !hasTerm ? 'bg1' : leads ? hue : termFillColor(member.term),
          stroke: hue,
          width: hasTerm ? 2 : 1.4,
        })
  const ink = down ? 'i3' : member.isLearner || !hasTerm ? 'i1' : leads ? 'on-term' : 'on-fill'
  const size = sizeClass === 'full' ? 23 : Math.max(27, 14 / k)
  // Beginners have not seen the `t2` abbreviation, so spell out "term" where possible.
  const isRoomy = sizeClass === 'full' || (!isFullDetail(input) && k >= 0.66)
  const small = Math.max(isRoomy ? 14 : 19, minFontSize / k)
  // With large text, a two-digit term leaves room only for the short form.
  const isLong = isRoomy && (small < 15 || member.term < 10)
  const term = member.unstarted ? '' : isLong ? texts.termLong(member.term) : texts.termShort(member.term)
  const name = { size, weight: 680, fill: ink, z: 27 } as const
  if (k < K_TERM || !hasTerm) return [core, textMark(`${id}:name`, member.name, { ...name, y: size * 0.36 })]
  return [
    core,
    textMark(`${id}:name`, member.name, { ...name, y: sizeClass === 'full' ? 2 : 3 }),
    textMark(`${id}:term`, term, {
      y: sizeClass === 'full' ? 18.5 : 5 + small,
      size: small,
      weight: 620,
      fill: ink,
      z: 27,
    }),
  ]
}

function coreRadius(sizeClass: GlyphSizeClass): number {
  return sizeClass === 'small' ? 43 : 35
}

/** Marks a crashed member with four corner strokes, which leave its name and term legible. */
function crossMark(id: string, r: number): Mark {
  const d = [45, 135, 225, 315].map((angle) => radialLinePath(r - 7.5, r, angle)).join('')
  return shapeMark(`${id}:cross`, d, { z: 25, stroke: 'i3', width: 2.5 })
}

/**
 * Marks a crashed member in the simplified view with four strokes across the disc's edge, which leave its key list
 * legible.
 */
export function crashedMemberMark(id: string): Mark {
  const d = [45, 135, 225, 315]
    .map((angle) => radialLinePath(DISC_RADIUS - 5.2, DISC_RADIUS + 5.2, angle))
    .join('')
  return shapeMark(`${id}:cross`, d, { z: 25, stroke: 'i3', width: 2.4 })
}

/**
 * Returns the term of the entry at `index`, given the log's term ranges, or 0 if the index precedes the first range.
 */
export function termFromTermRanges(runs: readonly SameTermEntryRange[], index: number): number {
  let term = 0
  for (const run of runs) {
    if (run.index > index) break
    term = run.term
  }
  return term
}

function ringPath({ inner, outer }: RadialBand): string {
  return sectorPath(inner, outer, 0, 360)
}
