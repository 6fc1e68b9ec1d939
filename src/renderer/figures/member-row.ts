import { getNameShortener } from '../../model/frames/short-names.ts'
import type { MemberView, World } from '../../model/frames/world.ts'
import { boxAround, boxPath, ORIGIN } from '../graphics/geometry.ts'
import { CROWN } from '../shared/glyphs.ts'
import {
  shapeMark,
  termFillColor,
  termLineColor,
  textMark,
  transformMarks,
  type Mark,
} from '../graphics/mark.ts'
import { estimateTextWidth } from '../graphics/text-width.ts'
import type { FigureDrawing } from './draw-figure.ts'
import type { FigureTranslator } from './requests.ts'
import { DASH, STROKE, WEIGHT } from '../graphics/measures.ts'

/** Sizes in px. */
const [ROW_HEIGHT, DISC_SIZE, CENTER_Y, GAP, FONT_SIZE] = [48, 32, 28, 10, 14]

export function isVoterOrLearner({ isVoter, isLearner }: MemberView): boolean {
  return isVoter || isLearner
}

/** Draws the cluster in one row, for when a figure replaces the stage: the leader, stopped members, and any partition. */
export function drawMemberRow(world: World): FigureDrawing {
  const marks: Mark[] = []
  let x = 1
  for (const { member, isCutOff } of listRowMembers(world)) {
    if (isCutOff) {
      marks.push(
        shapeMark(`partition:${member.name}`, `M0 0V${ROW_HEIGHT}M4 0V${ROW_HEIGHT}`, {
          x,
          stroke: 'bad',
          width: STROKE.regular,
        }),
      )
      x += 4 + GAP
    }
    const name = getNameShortener(world)(member.name)
    const width = Math.max(DISC_SIZE, Math.round(estimateTextWidth(name, FONT_SIZE, WEIGHT.bold)) + GAP)
    marks.push(...transformMarks(drawDisc(member, name, width), { x: x + width / 2, y: CENTER_Y }))
    x += width + GAP
  }
  return { marks, width: x, height: ROW_HEIGHT }
}

/** Returns the text form of `drawMemberRow`. */
export function describeMemberRow(world: World, t: FigureTranslator): string {
  const phrases = listRowMembers(world).flatMap(({ member: { name, role, status }, isCutOff }) => [
    ...(isCutOff ? [t('cut')] : []),
    t('member', { name, leads: role === 'leader', down: status === 'down' }),
  ])
  return phrases.join('; ')
}

/** Sorts the members by their side of a partition. `isCutOff` is set where the partition lies before a member. */
function listRowMembers({ members, links }: World) {
  const side = ({ name }: MemberView): number => links.groups?.findIndex((names) => names.includes(name)) ?? 0
  return members
    .filter(isVoterOrLearner)
    .sort((a, b) => side(a) - side(b))
    .map((member, i, all) => ({ member, isCutOff: side(all[i - 1] ?? member) !== side(member) }))
}

function drawDisc({ name, role, status, term }: MemberView, label: string, width: number): readonly Mark[] {
  const id = `member:${name}`
  const isDown = status === 'down'
  const leads = role === 'leader' && !isDown
  const box = boxAround(ORIGIN, width, DISC_SIZE)
  return [
    shapeMark(id, boxPath(box, DISC_SIZE / 2), {
      fill: leads ? termFillColor(term) : isDown ? 'bad-fill' : null,
      stroke: isDown ? 'bad' : 'i1',
      width: STROKE.regular,
      dash: isDown ? DASH.short : [],
      item: { kind: 'member', member: name, text: name, box },
    }),
    textMark(`${id}:name`, label, {
      y: 5,
      weight: WEIGHT.bold,
      fill: isDown ? 'bad' : leads ? 'on-fill' : 'i1',
    }),
    ...(isDown ? [shapeMark(`${id}:down`, 'M-11 11L11-11', { stroke: 'bad' })] : []),
    ...(leads
      ? [shapeMark(`${id}:crown`, CROWN, { y: box.y - 2, scale: 0.6, fill: termLineColor(term) })]
      : []),
  ]
}
