/** Where the parts of the picture are, and the lanes and columns of a state. */
import { REVISION_LIMITS, type RevisionsView, type KeyLane } from '../../../model/frames/revisions.ts'
import type { CloseUpInput } from '../../../renderer/close-up/input.ts'
import {
  pickLanes,
  placeColumns,
  SLOTS,
  type Grid,
  type Viewpoint,
} from '../../../renderer/close-up/revisions/grid.ts'
import { HANDLE_HEIGHT, type Regions } from '../../../renderer/close-up/revisions/regions.ts'
import { clamp, type Box } from '../../../renderer/graphics/geometry.ts'
import { estimateTextWidth } from '../../../renderer/graphics/text-width.ts'
import { measurePanelHeight } from './terminal.ts'
import { hasCacheReads } from './watch-cache.ts'
import { WEIGHT } from '../../../renderer/graphics/measures.ts'
import { keyHue } from '../../../renderer/storage/key-hue.ts'

/** Hues from 0 that are far apart, for the kinds that usually appear together. */
const KIND_HUES = new Map(Object.entries({ Deployment: 1, ReplicaSet: 3, Pod: 2, ConfigMap: 3, Secret: 4 }))
/** A narrower control plane, in pixels, takes two rows. */
export const MIN_CONTROL_PLANE_WIDTH = 820
/** The height in pixels of the watch cache, at the bottom of the control plane. */
export const CACHE_HEIGHT = 34
/** The height in pixels that the note tries to leave to each lane. */
const OBJECT_LANE_HEIGHT = 34
/** The control plane is left out unless the lanes and the note keep this many pixels below it. */
const MIN_STORE_HEIGHT = 140
/** Sizes in pixels. Bars span several columns, and keys are always long. */
const OBJECT_SIZES = {
  roomy: { column: 72, maxLane: 104, maxBar: 58, label: 270 },
  compact: { column: 56, maxLane: 84, maxBar: 46, label: 220 },
  narrow: { column: 44, maxLane: 64, maxBar: 34, label: 92 },
} as const
/** The heights of an object's two-line label, and of a lane whose label has one line. */
export const OBJECT_LABEL_EMS = 2.25
const LOW_LANE_EMS = 1.55

/** Picks the set of sizes that suits the close-up's area. */
export function measureDensity({ width, height }: Box): keyof typeof OBJECT_SIZES {
  if (width < 660) return 'narrow'
  return width >= 860 && height >= 380 ? 'roomy' : 'compact'
}

/** Puts the control plane above the title, and leaves no room for rows. The note is as wide as the stage, and gives way to the lanes, down to its least height. */
export function measureObjectRegions({ space, context }: CloseUpInput, view: RevisionsView): Regions {
  const [noteHeight, laneCount] = [measurePanelHeight(space, context), view.lanes.length + 1]
  const { area } = space
  const [density, small] = [measureDensity(area), space.font.small]
  const font = {
    small,
    body: small + (density === 'roomy' ? 4 : 1),
    title: small + (density === 'roomy' ? 7 : 6),
  }
  const isStacked = density === 'narrow' || area.width < MIN_CONTROL_PLANE_WIDTH
  const controlPlaneHeight =
    (isStacked ? 100 : density === 'roomy' ? 68 : 58) + (hasCacheReads(context) ? CACHE_HEIGHT + 4 : 0)
  const hasControlPlane = area.height - controlPlaneHeight >= MIN_STORE_HEIGHT
  const title = { ...area, y: area.y + (hasControlPlane ? controlPlaneHeight : 0), height: HANDLE_HEIGHT }
  const [lanesY, bottom] = [title.y + title.height, area.y + area.height]
  const wanted = clamp(
    lanesY + laneCount * OBJECT_LANE_HEIGHT,
    bottom - noteHeight.most,
    bottom - noteHeight.least,
  )
  const noteY = Math.max(wanted, lanesY + 2 * OBJECT_LANE_HEIGHT)
  const note = { ...area, y: noteY, height: bottom - noteY }
  const lanes = { ...area, y: lanesY, height: note.y - 4 - lanesY }
  const rows = { ...lanes, y: lanes.y + lanes.height - 4, height: 0 }
  const handleY = rows.y - HANDLE_HEIGHT / 2 + 4
  return { laneKind: 'objects', hasRows: false, font, area, title, lanes, rows, handleY, note }
}

/** Lays out Kubernetes objects in the order of their creation. Those of one kind share a hue. */
export function measureObjectGrid(view: RevisionsView, viewpoint: Viewpoint): Grid {
  const { lanes: box, area, font } = viewpoint.regions
  const density = measureDensity(area)
  const sizes = OBJECT_SIZES[density]
  // Only a wide stage has room for a label on one line.
  const minLane = font.small * (density === 'narrow' ? OBJECT_LABEL_EMS : LOW_LANE_EMS)
  const shown = pickLanes(view, viewpoint, minLane)
    .toSorted((a, b) => a.since - b.since)
    .map((lane) => ({
      ...lane,
      type:
        view.rows.findLast(({ key, object }) => key === lane.key && object?.type != null)?.object?.type ??
        null,
    }))
  const lanePitch = Math.min(sizes.maxLane, box.height / (shown.length + 1))
  const laneY = (i: number): number => box.y + box.height / 2 + (i - shown.length / 2) * lanePitch
  const hues = assignHues(
    shown.map(({ type, key, ...lane }) => ({ ...lane, key: type ?? key })),
    KIND_HUES,
  )
  const column = Math.max(
    sizes.column,
    estimateTextWidth(String(view.revision), font.small, WEIGHT.bold, true) + 20,
  )
  const most = clamp(Math.floor((box.width - sizes.label) / column), SLOTS.min, REVISION_LIMITS.columns)
  const hasFold = view.compacted > 0 || view.olderRows > 0
  const slots = Math.min(
    most,
    Math.max(SLOTS.min - Number(density === 'narrow'), view.columns.length + Number(hasFold)),
  )
  const [left, pitch] = [box.x + sizes.label, (box.width - sizes.label) / slots]
  return {
    lanes: shown.map((lane, i) => ({ ...lane, hue: hues.get(lane.type ?? lane.key) ?? 0, y: laneY(i) })),
    others: { count: view.keyCount - shown.length, y: laneY(shown.length) },
    lanePitch,
    barHeight: clamp(lanePitch - 6, Math.min(22, lanePitch - 2), Math.min(sizes.maxBar, pitch - 10)),
    left,
    pitch,
    slots,
    ...placeColumns(view, null, { left, pitch, slots }),
  }
}

const HUES = 8

/** Gives each key its preferred or usual hue, or the next free one. Older keys choose first, and so keep theirs. */
function assignHues(
  lanes: readonly KeyLane[],
  preferred: ReadonlyMap<string, number>,
): ReadonlyMap<string, number> {
  const hues = new Map<string, number>()
  for (const { key } of lanes.toSorted((a, b) => a.since - b.since || (a.key < b.key ? -1 : 1))) {
    if (hues.has(key)) continue
    let hue = preferred.get(key) ?? keyHue(key) - 1
    while ([...hues.values()].includes(hue + 1)) hue = (hue + 1) % HUES
    hues.set(key, hue + 1)
  }
  return hues
}
