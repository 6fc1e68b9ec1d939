import type { Name } from '../../model/name.ts'
import { boxAround, circlePath, ORIGIN } from '../graphics/geometry.ts'
import { shapeMark, textMark, transformMarks, type Mark } from '../graphics/mark.ts'
import { DASH, STROKE, WEIGHT } from '../graphics/measures.ts'
import { BASELINE_EMS, estimateTextWidth } from '../graphics/text-width.ts'
import type { DrawContext, DrawPass } from '../shared/draw-context.ts'
import { fitNames, measureEms } from '../shared/fit-names.ts'

/** Draws the ghost of each member that a client has asked for, beside the ring. */
export const ghostsPass: DrawPass = (context) =>
  [...(context.layout.waiting ?? [])].flatMap(([name, { x, y, radius }]) => {
    // Its words are set for its size at rest, and shrink with it.
    const { glide } = context
    const full = (glide.to.waiting?.get(name) ?? glide.from.waiting?.get(name))?.radius ?? radius
    return radius > 0 && full > 0
      ? transformMarks(ghostMarks(name, full, context), { x, y, scale: radius / full })
      : []
  })

function ghostMarks(
  name: Name,
  radius: number,
  { t, events, joining, layout, shorten }: DrawContext,
): readonly Mark[] {
  const id = `member:${name}`
  const latest = events.findLast(
    (event) => 'what' in event && event.what.verb === 'member-add' && event.what.name === name,
  )
  const isRefused =
    joining?.waiting.includes(name) !== true &&
    (latest?.kind === 'member-change-rejected' || latest?.kind === 'client-done')
  const [status, ink] = isRefused ? ([t('notAdded'), 'bad'] as const) : ([t('joining'), 'i2'] as const)
  const { minFontSize, positions, waiting } = layout
  const room = 1.8 * radius
  const label = fitNames([...positions.keys(), ...(waiting?.keys() ?? [])], room, minFontSize, shorten)(name)
  const size = Math.min(Math.max(minFontSize, 0.4 * radius), room / measureEms([label]))
  const statusSize = Math.max(minFontSize, 0.27 * radius)
  const hasStatus = estimateTextWidth(status, statusSize, WEIGHT.regular) <= room
  const box = boxAround(ORIGIN, 2 * radius, 2 * radius)
  return [
    shapeMark(id, circlePath(radius), {
      fill: isRefused ? 'bad-fill' : 'bg2',
      stroke: ink,
      width: STROKE.strong,
      dash: DASH.long,
      item: { kind: 'member', member: name, text: `${name} ${status}`, box },
    }),
    textMark(`${id}:name`, label, {
      y: (hasStatus ? -0.15 : BASELINE_EMS) * size,
      size,
      weight: WEIGHT.bold,
      fill: isRefused ? ink : 'i1',
    }),
    ...(hasStatus
      ? [textMark(`${id}:status`, status, { y: statusSize, size: statusSize, fill: ink, roles: ['status'] })]
      : []),
  ]
}
