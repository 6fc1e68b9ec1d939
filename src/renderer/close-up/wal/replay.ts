import { easeCubicInOut } from 'd3'

import { progressIn, type Interval } from '../../graphics/animation.ts'
import { boxAround, boxCenter, boxPath, clamp, lerpPoint, ORIGIN } from '../../graphics/geometry.ts'
import { findPhase } from '../../storage/choreography.ts'
import { factLabel, fadeInOut } from '../../storage/piece-marks.ts'
import { shapeMark, termFillColor, textMark, transformMarks, type Mark } from '../../graphics/mark.ts'
import { BASELINE_EMS, estimateTextWidth, MONO_CHAR_EMS } from '../../graphics/text-width.ts'
import { listEntries, type PlacedEntry, type WalPicture } from './picture.ts'
import { DASH, RADIUS, WEIGHT } from '../../graphics/measures.ts'

/** The part of a replay in which the read head moves, and the share that an entry then takes to rise. */
const READING: Interval = { from: 0.05, to: 0.72 }
const RISE_SHARE = 0.22

/** Returns how far the Raft log is shown in the heading's place, from 0 to 1: from a crash until the replay is over. */
export function raftLogPresence({ blend }: WalPicture): number {
  if (blend.view.memory === null) return findPhase(blend, 'crash')?.progress ?? 1
  const replay = findPhase(blend, 'replay')?.transition
  return replay === undefined ? 0 : replay.isStill ? 1 : 1 - (replay.phases.get('settle') ?? 1)
}

/** Draws the Raft log of a member that is down or restarting. A read head starts at the flag, and the entries rise into it. */
export function raftLogMarks(picture: WalPicture): readonly Mark[] {
  const { context, geometry, blend, trays } = picture
  const opacity = clamp(2 * raftLogPresence(picture) - 1)
  if (opacity <= 0) return []
  const { heading, font, isNarrow } = geometry
  const box = { ...heading, height: heading.height - 6 }
  const progress = blend.view.memory === null ? 0 : (findPhase(blend, 'replay')?.progress ?? 1)
  const from = blend.view.wal.snapshot?.index ?? 0
  const entries = listEntries(trays).filter(({ record }) => record.index > from && !record.isOverwritten)
  const title = context.t(isNarrow ? 'logTitle' : 'logInMemory')
  const style = { y: box.y + box.height / 2 + BASELINE_EMS * font.label, size: font.label }
  const start = box.x + 22 + estimateTextWidth(title, font.label, WEIGHT.bold)
  const pitch = MONO_CHAR_EMS * font.label * String(entries.at(-1)?.record.index ?? 0).length + 14
  const hidden = Math.max(0, entries.length - Math.floor((box.x + box.width - start) / pitch))
  const cells = entries.flatMap(({ id, record, box: slot }, i) => {
    const leavesAt = READING.from + ((READING.to - READING.from) * (i + 1)) / entries.length
    const risen = progressIn({ from: leavesAt, to: leavesAt + RISE_SHARE }, progress)
    const to = { x: start + (Math.max(0, i - hidden) + 0.5) * pitch, y: box.y + box.height / 2 }
    const cell = boxAround(ORIGIN, pitch - 3, box.height - 8)
    const { index, term } = record
    const item = {
      kind: 'entry',
      member: blend.view.member,
      text: String(index),
      entry: { index, term },
      box: cell,
    } as const
    const marks = [
      shapeMark(`${id}:replayed`, boxPath(cell, RADIUS.medium), {
        fill: termFillColor(term),
        stroke: 'bg0',
        item,
      }),
      textMark(`${id}:replayed:index`, String(index), {
        ...style,
        y: BASELINE_EMS * font.label,
        mono: true,
        weight: WEIGHT.bold,
      }),
    ]
    // The entries for which the row has no room disappear at its left end.
    const shown = i < hidden ? fadeInOut(risen) : clamp(7 * risen)
    return transformMarks(marks, { ...lerpPoint(boxCenter(slot), to, easeCubicInOut(risen)), opacity: shown })
  })
  const note = progress > 0 ? [] : [context.t('logIsLost'), context.t('memoryEmpty')]
  const marks = [
    shapeMark('wal:log', boxPath(box, RADIUS.large), {
      fill: 'bg2',
      stroke: 'i3',
      dash: progress > 0 ? [] : DASH.regular,
    }),
    ...factLabel('wal:log:title', [title], Infinity, {
      ...style,
      x: box.x + 10,
      weight: WEIGHT.bold,
      fill: 'i1',
    }),
    ...factLabel('wal:log:note', note, box.x + box.width - start, { ...style, x: start }),
    ...readHeadMarks(entries, progressIn(READING, progress)),
    ...cells,
  ]
  return transformMarks(marks, { ...ORIGIN, opacity })
}

function readHeadMarks(entries: readonly PlacedEntry[], progress: number): readonly Mark[] {
  const reached = progress * entries.length
  const box = entries[Math.floor(reached)]?.box
  if (box === undefined || progress <= 0) return []
  const at = { x: box.x + (reached % 1) * box.width, y: box.y }
  return [
    shapeMark('wal:read-head', `M-8-10H8L1.5-1V${box.height + 4}H-1.5V-1Z`, {
      ...at,
      fill: 'i1',
      opacity: fadeInOut(progress, 20),
    }),
  ]
}
