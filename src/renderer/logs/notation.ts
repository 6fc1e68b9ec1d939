import { abbreviateNames } from '../../model/frames/short-names.ts'
import type { DrawPass } from '../shared/draw-context.ts'
import { boxAround, boxCenter, circlePath, ORIGIN } from '../graphics/geometry.ts'
import { shapeMark, termLineColor, textMark, transformMarks, type Mark } from '../graphics/mark.ts'
import { WEIGHT } from '../graphics/measures.ts'
import { BASELINE_EMS } from '../graphics/text-width.ts'
import { measureEms, splitLabel } from '../shared/fit-names.ts'
import { formatRaftVariable } from '../shared/raft-variables.ts'
import { findOverwritten } from './overwritten.ts'
import { getLogGrid, headingBaseline, showsProgress } from './grid.ts'

/** The markers' shapes around the origin, 12 px wide. */
export const PROGRESS_MARKERS = { matchIndex: circlePath(4.5), nextIndex: 'M0-5L6 5H-6Z' } as const

/** In the paper's notation, marks the leader's matchIndex and nextIndex under each follower's row. */
export const progressPass: DrawPass = (context) => {
  const grid = getLogGrid(context)
  if (grid === null || !showsProgress(context)) return []
  const { rowPitch, cellHeight } = grid.layout
  const leader = context.world.members.find(({ name }) => name === context.world.cluster.leader)
  const scale = Math.min(1.15, (rowPitch - cellHeight) / 16)
  const marks = (leader?.progress ?? []).flatMap(({ peer, match, next }) =>
    (
      [
        ['matchIndex', match],
        ['nextIndex', next],
      ] as const
    ).flatMap(([name, index]): readonly Mark[] => {
      const box = grid.boxOf(peer, index)
      if (box === null || index < 1 || findOverwritten(peer, index, context) !== undefined) return []
      const item = {
        kind: 'label',
        member: peer,
        text: `${name} ${index}`,
        box: boxAround(ORIGIN, 12, 12),
      } as const
      const at = { x: boxCenter(box).x, y: box.y + box.height + 8 * scale, scale }
      return [shapeMark(`${name}:${peer}`, PROGRESS_MARKERS[name], { ...at, fill: 'i1', item })]
    }),
  )
  return transformMarks(marks, {
    ...ORIGIN,
    opacity: grid.opacity * (1 - 0.7 * (context.motion.callout?.presence ?? 0)),
  })
}

/** The font size in pixels down to which a name in the votedFor column shrinks before it is abbreviated. */
const MIN_NAME_SIZE = 8.5

/** Writes the featured Raft variables in columns between the discs and the rows. */
export const variablesPass: DrawPass = (context) => {
  const grid = getLogGrid(context)
  if (grid?.layout.table === undefined) return []
  const { variables, pitch, isBrief } = grid.layout.table
  const { minFontSize } = context.layout
  const fullSize = grid.fontSize + 1
  const labels = abbreviateNames(
    context.world.members.map(({ name }) => context.shorten(name)),
    (label) => measureEms(splitLabel(label)) * MIN_NAME_SIZE <= pitch,
  )
  const marks = variables.flatMap((variable, i) => {
    const x = grid.layout.cells.x - 2 - (variables.length - i - 0.5) * pitch
    const heading = isBrief ? context.t(`${variable}Brief`) : variable
    return [
      textMark(variable, heading, { x, y: headingBaseline(grid.layout), size: minFontSize, fill: 'i2' }),
      ...grid.rows.flatMap(({ member, y, presence }) => {
        const value = formatRaftVariable(variable, member, context.world)
        const label = labels.get(value) ?? value
        const lines =
          label.length <= 2 || measureEms([label]) * minFontSize <= pitch ? [label] : splitLabel(label)
        const size = Math.min(lines.length > 1 ? minFontSize : fullSize, pitch / measureEms(lines))
        return lines.map((line, n) =>
          textMark(`${variable}:${member.name}:value${n === 0 ? '' : `:${n}`}`, line, {
            x,
            y: y + (BASELINE_EMS + n - (lines.length - 1) / 2) * size,
            size,
            weight: WEIGHT.bold,
            fill: variable === 'currentTerm' ? termLineColor(member.term) : 'i1',
            opacity: presence,
          }),
        )
      }),
    ]
  })
  return transformMarks(marks, { ...ORIGIN, opacity: grid.opacity })
}
