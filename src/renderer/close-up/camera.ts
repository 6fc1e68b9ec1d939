import type { CloseUp, StoragePart } from '../../model/frames/storage.ts'
import { progressIn, type Interval } from '../graphics/animation.ts'
import type { DrawContext } from '../shared/draw-context.ts'
import { boxCenter, lerp, lerpPoint, ORIGIN, type Box } from '../graphics/geometry.ts'
import { memberTitleMarks } from '../inside/member-title.ts'
import { measureQuadrants, quadrantBox } from '../inside/quadrants.ts'
import { shapeMark, transformMarks, type Mark } from '../graphics/mark.ts'
import { dbCloseUpMarks } from './db/db-close-up.ts'
import type { CloseUpLayout } from '../layout/close-up-layout.ts'
import { revisionsCloseUpMarks } from './revisions/revisions-close-up.ts'
import type { CloseUpInput } from './input.ts'
import { walCloseUpMarks } from './wal/wal-close-up.ts'

/** Each close-up's picture, and the quadrant of the overview that it enlarges. */
const CLOSE_UPS: Readonly<
  Record<CloseUp, { readonly draw: (input: CloseUpInput) => readonly Mark[]; readonly part: StoragePart }>
> = {
  wal: { draw: walCloseUpMarks, part: 'wal' },
  revisions: { draw: revisionsCloseUpMarks, part: 'index' },
  db: { draw: dbCloseUpMarks, part: 'db' },
}

const OVERVIEW_FADE_OUT: Interval = { from: 0.3, to: 0.65 }
const CLOSE_UP_FADE_IN: Interval = { from: 0.45, to: 0.9 }
const PAN_FADE_IN: Interval = { from: 0.3, to: 0.9 }
/** How far the camera pans from one close-up to another, as a share of the area's size. */
const PAN_SHARE = 0.9

/**
 * Draws the stage through the camera. It zooms from the picture that `drawOverview` returns into a close-up, and pans from
 * one close-up to another. Once it has arrived, the overview is not drawn at all.
 */
export function cameraMarks(context: DrawContext, drawOverview: () => readonly Mark[]): readonly Mark[] {
  const { closeUps = [] } = context.layout
  const [first, second] = closeUps
  if (first === undefined) return drawOverview()
  const title = titleMarks(second ?? first, context)
  if (second !== undefined)
    return [...asPassing(panMarks(first, second, context)), ...panMarks(second, first, context), ...title]
  if (first.presence >= 1) return [...closeUpMarks(first, context), ...title]
  const { presence, space } = first
  const source = findSource(first, context)
  const zoom = Math.min(space.area.width / source.width, space.area.height / source.height)
  const at = lerpPoint(boxCenter(source), boxCenter(space.area), presence)
  const scaleAround = (marks: readonly Mark[], box: Box, scale: number, opacity: number): readonly Mark[] => {
    const { x, y } = boxCenter(box)
    return transformMarks(marks, { x: at.x - x * scale, y: at.y - y * scale, scale, opacity })
  }
  const scale = lerp(1, Math.max(zoom, 1.6), presence)
  const shown = progressIn(CLOSE_UP_FADE_IN, presence)
  return [
    ...asPassing(scaleAround(drawOverview(), source, scale, 1 - progressIn(OVERVIEW_FADE_OUT, presence))),
    ...scaleAround(closeUpMarks(first, context), space.area, scale / Math.max(zoom, 1.6), shown),
    ...transformMarks(title, { ...ORIGIN, opacity: shown }),
  ]
}

function closeUpMarks({ member, focus, space }: CloseUpLayout, context: DrawContext): readonly Mark[] {
  const steps = context.storage ?? []
  return steps.at(-1)?.view.member === member ? CLOSE_UPS[focus].draw({ context, space, steps }) : []
}

/** Returns the box in the overview that a close-up grows out of. Without an overview, it grows in place. */
function findSource({ focus, space: { area } }: CloseUpLayout, { layout }: DrawContext): Box {
  const cutaway = layout.cutaways?.at(-1)
  if (cutaway === undefined) return area
  const box = quadrantBox(CLOSE_UPS[focus].part, measureQuadrants(cutaway))
  return cutaway.isNarrow ? { ...box, x: cutaway.box.x } : box
}

/** Moves a close-up away from the other one, in the direction that the map shows. */
function panMarks(own: CloseUpLayout, other: CloseUpLayout, context: DrawContext): readonly Mark[] {
  const { presence, space } = own
  const distance = PAN_SHARE * (1 - presence)
  return transformMarks(closeUpMarks(own, context), {
    x: distance * space.area.width * (Number(other.focus === 'wal') - Number(own.focus === 'wal')),
    y:
      distance *
      space.area.height *
      (Number(other.focus === 'revisions') - Number(own.focus === 'revisions')),
    opacity: progressIn(PAN_FADE_IN, presence),
  })
}

/** Keeps marks that are only passing through from clashing with the close-up's IDs and from being listed as items. */
function asPassing(marks: readonly Mark[]): readonly Mark[] {
  return marks.map((mark) => ({ ...mark, id: `passing:${mark.id}`, item: undefined }))
}

function titleMarks({ member, title, space }: CloseUpLayout, context: DrawContext): readonly Mark[] {
  const size = space.isNarrow || title.height < 44 ? 16 : 20
  const at = { x: title.x + 10, y: title.y + title.height / 2 + 0.3 * size }
  const { marks, text } = memberTitleMarks(member, context, at, size, title.width - 10)
  return [shapeMark(`member:${member}`, '', { item: { kind: 'member', member, text, box: title } }), ...marks]
}
