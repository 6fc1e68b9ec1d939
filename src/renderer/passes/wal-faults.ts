/** Draws a disk's faults on the WAL's strip in a disc. Each has a shape of its own, so none depends on color or motion. */
import { type DiskFault, listDiskFaults } from '../../model/frames/disk-faults.ts'
import type { MemberView } from '../../model/frames/world.ts'
import { boxCenter, boxPath, type Box } from '../graphics/geometry.ts'
import { shapeMark, type Mark } from '../graphics/mark.ts'
import { DASH, RADIUS, STROKE } from '../graphics/measures.ts'

/** The strip's left end, its open file, the written part of that, and the part that has the corruption. */
interface Strip {
  readonly left: number
  readonly open: Box
  readonly level: Box
  readonly corrupt: Box
}

/** Glyphs for a strip that is 10 units high. */
const CRACK = 'M2.5-8.5L-2.5-2.5L2.5 2L-2 8.5'
const BOLT = 'M3-9.5L-6 2H-1L-3 9.5L6-2H1Z'
const HOURGLASS = 'M-3.5-5H3.5L-3.5 5H3.5Z'

type FaultDrawing = (
  id: string,
  strip: Strip,
) => { readonly under?: readonly Mark[]; readonly over?: readonly Mark[] }

const FAULT_DRAWINGS: Readonly<Record<DiskFault, FaultDrawing>> = {
  // There is no strip.
  wiped: () => ({}),
  corrupt: (id, { open, corrupt }) => ({ over: crackMarks(id, boxCenter(corrupt).x, open) }),
  torn: (id, { open, level }) => ({ over: crackMarks(id, level.x + level.width, open) }),
  tearing: (id, { open, level }) => ({
    over: [
      shapeMark(id, BOLT, { ...poseAt(level.x + level.width, open), fill: 'bad', stroke: 'bg2', width: 0.8 }),
    ],
  }),
  // All is taken but the open file's preallocated space.
  full: (id, { left, open }) => {
    const right = open.x + open.width + open.height
    const box = { x: left - 2, y: open.y - 2, width: right - left + 2, height: open.height + 4 }
    return { under: [shapeMark(id, boxPath(box, RADIUS.medium), { fill: 'bad' })] }
  },
  lying: (id, { open }) => ({
    over: [
      shapeMark(`${id}:veil`, boxPath(open, RADIUS.small), { stroke: 'bg2', width: STROKE.strong }),
      shapeMark(id, boxPath(open, RADIUS.small), { stroke: 'bad', width: STROKE.regular, dash: DASH.short }),
    ],
  }),
  slow: (id, { open }) => ({
    over: [
      shapeMark(id, HOURGLASS, {
        ...poseAt(open.x + open.width + 0.7 * open.height, open),
        fill: 'bg2',
        stroke: 'bad',
        width: STROKE.regular,
        round: true,
      }),
    ],
  }),
}

/** Returns the marks of a member's strip, with those of its faults under and over them. */
export function withWalFaults(marks: readonly Mark[], member: MemberView, strip: Strip): readonly Mark[] {
  return listDiskFaults(member).reduce((drawn, fault) => {
    const { under = [], over = [] } = FAULT_DRAWINGS[fault](`member:${member.name}:wal:${fault}-fault`, strip)
    return [...under, ...drawn, ...over]
  }, marks)
}

function poseAt(x: number, open: Box) {
  return { x, y: boxCenter(open).y, scale: open.height / 10 }
}

function crackMarks(id: string, x: number, open: Box): readonly Mark[] {
  return [
    shapeMark(`${id}:gap`, CRACK, { ...poseAt(x, open), stroke: 'bg2', width: 2 * STROKE.highlight }),
    shapeMark(id, CRACK, { ...poseAt(x, open), stroke: 'bad', width: STROKE.strong, round: true }),
  ]
}
