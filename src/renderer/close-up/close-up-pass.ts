import { progressIn, type Interval } from '../graphics/animation.ts'
import { boxPath, ORIGIN } from '../graphics/geometry.ts'
import { shapeMark, transformMarks, type Mark } from '../graphics/mark.ts'
import { WEIGHT } from '../graphics/measures.ts'
import { BASELINE_EMS, estimateTextWidth } from '../graphics/text-width.ts'
import { placeTitleButton, measureCloseUpPresence, type CloseUpLayout } from '../layout/close-up-layout.ts'
import { statusTexts } from '../passes/members.ts'
import { powerButtonMarks } from '../passes/power-button.ts'
import { listRequestBoxes } from '../passes/requests.ts'
import type { DrawContext, DrawPass } from '../shared/draw-context.ts'
import { factLabel, fittingLabel } from '../storage/piece-marks.ts'
import { dbCloseUpMarks } from './db/db-close-up.ts'
import type { CloseUpInput } from './input.ts'
import { overviewMarks } from './overview.ts'
import { revisionsCloseUpMarks } from './revisions/revisions-close-up.ts'
import { walCloseUpMarks } from './wal/wal-close-up.ts'
import type { CloseUp } from '../../model/view.ts'

const PICTURES: Readonly<Record<CloseUp, (input: CloseUpInput) => readonly Mark[]>> = {
  wal: walCloseUpMarks,
  revisions: revisionsCloseUpMarks,
  inside: overviewMarks,
  db: dbCloseUpMarks,
}

/** The members glide out of the way before the panel fills. */
const PANEL_FADE_IN: Interval = { from: 0.3, to: 0.8 }
const PICTURE_FADE_IN: Interval = { from: 0.45, to: 1 }
const CORNER = 12
/** These paths are open, so that their fill covers the panel's outline. */
const NOTCH = { left: 'M0.8-14L-10 0L0.8 14', up: 'M-12 0.8L0-9L12 0.8' }

/** Draws a member's storage on a panel, whose notch points at that member. */
export const closeUpPass: DrawPass = (context) => {
  const { closeUps = [] } = context.layout
  const latest = closeUps.at(-1)
  if (latest === undefined) return []
  const { panel, notch } = latest
  const paint = {
    fill: 'bg1',
    stroke: 'l2',
    roles: ['panel'],
    opacity: progressIn(PANEL_FADE_IN, measureCloseUpPresence(closeUps)),
  } as const
  return [
    shapeMark('panel', boxPath(panel, CORNER), paint),
    ...(notch === null
      ? []
      : [shapeMark('panel:notch', notch.y === panel.y ? NOTCH.up : NOTCH.left, { ...paint, ...notch })]),
    ...closeUps.flatMap((closeUp) => pictureMarks(closeUp, context)),
  ]
}

function pictureMarks(closeUp: CloseUpLayout, context: DrawContext): readonly Mark[] {
  const { member, kind, space, presence } = closeUp
  const steps = context.storage ?? []
  const marks = [
    ...titleMarks(closeUp, context),
    ...(steps.at(-1)?.view.member === member ? PICTURES[kind]({ context, space, steps }) : []),
  ]
  if (presence >= 1) return marks
  // While it fades, its IDs must not clash with the other view's, and its parts cannot be selected.
  return transformMarks(
    marks.map((mark) => ({ ...mark, id: `fading:${kind}:${mark.id}`, item: undefined })),
    { ...ORIGIN, opacity: progressIn(PICTURE_FADE_IN, presence) },
  )
}

/** Says whose storage this is. Without the members beside it, the title has the member's status and power button, and stands for its disc. */
function titleMarks(closeUp: CloseUpLayout, context: DrawContext): readonly Mark[] {
  const { member, kind, header, actionsWidth, space, notch } = closeUp
  const { t, world } = context
  const view = notch === null ? world.members.find((one) => one.name === member) : undefined
  const place = placeTitleButton(closeUp)
  const button = view === undefined ? [] : powerButtonMarks(view, context, place)
  const indent = button.length === 0 ? 0 : 2 * place.radius + 6
  const size = space.font.title
  const name = context.shorten(member)
  const room = header.width - actionsWidth - indent
  const style = { x: header.x + indent, y: header.y + header.height / 2 + 2 + BASELINE_EMS * size, size }
  const texts = [t(`${kind}Of`, { name }), t(`${kind}OfBrief`, { name }), name]
  const title = factLabel('panel:title', texts, room, { ...style, weight: WEIGHT.bold, fill: 'i1' })
  if (view === undefined) return title
  const statuses = statusTexts(view, context)
  const width = estimateTextWidth(title[0]?.item?.text ?? '', size, WEIGHT.bold)
  // A request's row is on the same line.
  const end = Math.min(style.x + room, ...listRequestBoxes(context).map(({ x }) => x))
  const item = {
    kind: 'member',
    member,
    text: [member, ...statuses.slice(0, 1)].join(' '),
    box: header,
  } as const
  return [
    shapeMark(`member:${member}`, '', { item }),
    ...button,
    ...title,
    ...fittingLabel('panel:status', statuses, end - style.x - width - size, {
      ...style,
      // It follows the title, because a recorded story has a link at the other end of this line.
      x: style.x + width + 0.75 * size,
      size: space.font.body,
      fill: view.status === 'down' ? 'bad' : 'i2',
    }),
  ]
}
