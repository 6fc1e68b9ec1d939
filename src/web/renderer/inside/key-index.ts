import { easeBackOut, easeCubicInOut } from 'd3'

import {
  compactionLineMarks,
  findRead,
  focusOf,
  readLineMarks,
  readPointerMarks,
  sweptShare,
} from './revision-lines.ts'
import { asOverlay } from './overlay.ts'
import { MIN_OPACITY, progressIn, type Interval } from '../animation.ts'
import type { DbRowView } from '../../../model/protocol/view/storage.ts'
import {
  arcPath,
  boxAround,
  boxCenter,
  boxPath,
  circlePath,
  clamp,
  lerp,
  lerpPoint,
  ORIGIN,
} from '../geometry.ts'
import { shapeMark, termFillColor, termLineColor, textMark, transformMarks, type Mark } from '../mark.ts'
import {
  arrowMarks,
  carry,
  dotBox,
  elide,
  fadeInOut,
  fadeOf,
  fallMarks,
  fittingLabel,
  FONT,
  noteMarks,
  outlineOpacity,
  slotMarks,
  tokenMarks,
  type Interior,
} from './parts.ts'
import { generationMarks } from './generations.ts'
import { KEY_LABEL_WIDTH } from './quadrants.ts'
import { findEntryBox } from './raft-log.ts'
import { findPhase } from './choreography.ts'
import type { LivePiece } from './transitions.ts'

const REBUILT_DOT_FADE_IN: Interval = { from: 0, to: 1 / 6 }
const CANCELED_WATCH_FALL: Interval = { from: 0.6, to: 1 }

/** The progress of a read at which its dot is highlighted. */
const DOT_FOUND_AT = 0.4
const DOT_START_SCALE = 0.6
const DOT_EXIT_SHRINK = 0.5

/** Draws the key index: a lane per key, a bar per generation and a dot per revision, with its watches and leases. */
export function keyIndexMarks(interior: Interior): readonly Mark[] {
  const { machine, quadrants, frame } = interior
  const lanes = machine.all('lane')
  const more = (machine.view.memory?.keys ?? 0) - lanes.filter(({ exit }) => exit === undefined).length
  const read = findRead(interior)
  return [
    ...(read === null ? [] : readPointerMarks(read, interior)),
    ...compactionLineMarks(interior),
    ...(read === null ? [] : readLineMarks(read, interior)),
    ...lanes.flatMap((lane) => laneMarks(lane, interior)),
    ...machine.all('bar').flatMap((bar) => barMarks(bar, interior)),
    ...machine
      .all('dot')
      .flatMap((dot) => dotMarks(dot, dot.row === read?.row && read.progress > DOT_FOUND_AT, interior)),
    ...generationMarks(interior),
    ...machine.all('watch').flatMap((watch) => watchMarks(watch, interior)),
    ...fittingLabel('index:more', more > 0 ? [frame.t('moreKeys', { n: more })] : [], 120, {
      x: quadrants.storeX,
      y: quadrants.dividerY - 10,
      size: FONT.small,
      opacity: findPhase(machine, 'rebuild')?.progress ?? 1,
    }),
  ]
}

function laneMarks(lane: LivePiece<'lane'>, { quadrants, frame, machine }: Interior): readonly Mark[] {
  const { id, key, pose, exit } = lane
  const isSelected = frame.inside?.key === key
  const box = { x: 0, y: -12, width: KEY_LABEL_WIDTH - 6, height: 24 }
  const item = { kind: 'key', member: machine.view.member, text: key, box } as const
  const lease = machine.view.db?.rows.findLast((row) => row.key === key)?.lease
  const { ttlMicros, expiresAt } = machine.view.memory?.leases.find((one) => one.id === lease) ?? {}
  const room = box.width - (ttlMicros === undefined ? 0 : 18)
  const marks = [
    shapeMark(id, boxPath({ ...box, x: -4 }, 4), {
      fill: isSelected ? 'i1' : null,
      item: exit === undefined ? item : undefined,
    }),
    shapeMark(`${id}:line`, `M${KEY_LABEL_WIDTH} 0h${pose.width}`, { stroke: 'l1' }),
    textMark(`${id}:key`, elide(key, room - 4), {
      y: 4.5,
      anchor: 'start',
      size: FONT.label,
      mono: true,
      weight: 680,
      fill: isSelected ? 'bg0' : 'i1',
    }),
  ]
  if (ttlMicros !== undefined) {
    // Only the leader counts a lease down.
    const left = expiresAt == null ? 1 : (expiresAt - frame.at) / ttlMicros
    const x = box.width - 6
    marks.push(
      shapeMark(`${id}:lease`, circlePath(6), {
        x,
        fill: 'bg2',
        stroke: 'l2',
        width: 2.5,
        item: { kind: 'lease', text: key, box: boxAround(ORIGIN, 14, 14) },
      }),
      shapeMark(`${id}:lease:left`, arcPath(6, 0, clamp(360 * left, 0.1, 359.9)), {
        x,
        stroke: 'i1',
        width: 2.5,
      }),
    )
  }
  return transformMarks(marks, { x: quadrants.storeX, y: pose.y, opacity: fadeOf(lane) })
}

function barMarks(bar: LivePiece<'bar'>, interior: Interior): readonly Mark[] {
  const { id, row, pose, enter } = bar
  // A new bar grows out of its dot.
  const width = Math.max(0, pose.width) * (enter?.phase === 'store' ? easeCubicInOut(enter.progress) : 1)
  const opacity = fadeOf(bar) * focusOf(row.key, interior)
  if (width < 1 || opacity <= 0) return []
  const box = { x: 0, y: -pose.height / 2, width, height: pose.height }
  return [shapeMark(id, boxPath(box, 2), { x: pose.x, y: pose.y, fill: termFillColor(row.term), opacity })]
}

/** Returns the text of a revision's token, such as `city=oslo`. */
export function rowLabel({ key, value }: DbRowView, { frame }: Interior): string {
  return frame.t('entry', { kind: value === null ? 'delete' : 'put', key, value: value ?? '', subject: '' })
}

function dotMarks(dot: LivePiece<'dot'>, isFound: boolean, interior: Interior): readonly Mark[] {
  const { id, row, label, pose, enter, exit } = dot
  const { machine, selected } = interior
  const opacity = clamp(pose.opacity) * focusOf(row.key, interior)
  if (opacity === 0) return []
  const onStage = dotBox(dot)
  const box = boxAround(ORIGIN, onStage.width, onStage.height)
  const color = isFound || (row.index === selected && selected > 0) ? 'i1' : termLineColor(row.term)
  const item = {
    kind: 'revision',
    revision: row.main,
    member: machine.view.member,
    text: `${label} ${row.key}`,
    entry: row.index > 0 ? { index: row.index, term: row.term } : undefined,
  } as const
  const listed = exit === undefined ? { ...item, box } : undefined
  const marks =
    row.value === null
      ? [
          shapeMark(id, circlePath(pose.height / 2), {
            fill: 'bg2',
            stroke: color,
            width: 1.6,
            item: listed,
          }),
          shapeMark(`${id}:cross`, 'M-4.5-4.5L4.5 4.5M4.5-4.5L-4.5 4.5', {
            stroke: color,
            width: 2,
            round: true,
          }),
        ]
      : [
          shapeMark(id, boxPath(box, 99), { fill: color, item: listed }),
          textMark(`${id}:text`, label, {
            y: 4.2,
            size: FONT.small,
            mono: true,
            weight: 680,
            fill: color === 'i1' ? 'bg0' : 'on-term',
          }),
        ]
  marks.push(...doomedMarks(id, row, box.width, interior))
  if ((dot.isRecreated || row.key === interior.frame.inside?.key) && pose.height > 22)
    marks.push(
      textMark(`${id}:version`, `v${row.version}`, {
        x: box.width / 2 - 1,
        y: -9,
        anchor: 'start',
        size: FONT.small,
        weight: 640,
        fill: 'i2',
      }),
    )
  if (exit?.phase === 'sweep')
    return [
      ...slotMarks(
        `${id}:slot`,
        boxAround(pose, pose.height, pose.height),
        opacity * outlineOpacity(exit),
        undefined,
        99,
      ),
      ...fallMarks(marks, pose, sweptShare(pose, exit.transition, interior), opacity),
    ]
  if (exit !== undefined)
    return transformMarks(marks, {
      x: pose.x,
      y: pose.y,
      scale: 1 - DOT_EXIT_SHRINK * exit.progress,
      opacity: fadeOf(dot),
    })
  const source = machine.all('row').find((piece) => piece.row.main === row.main && piece.row.sub === row.sub)
  const arrow: Mark[] = []
  if (enter?.phase === 'rebuild' && source !== undefined) {
    const from = { x: pose.x, y: source.pose.y }
    const at = lerpPoint(from, pose, easeCubicInOut(enter.progress))
    if (enter.transition.isStill)
      arrow.push(
        ...asOverlay(
          arrowMarks(`${id}:arrow`, from, from, { x: pose.x, y: pose.y + pose.height / 2 + 3 }, opacity),
        ),
      )
    if (enter.progress < 1) {
      const rising = transformMarks(marks, {
        ...at,
        opacity: opacity * Math.max(MIN_OPACITY, progressIn(REBUILT_DOT_FADE_IN, enter.progress)),
      })
      return [...arrow, ...asOverlay(rising)]
    }
  }
  const carried =
    enter?.phase === 'apply'
      ? carry(interior, id, rowLabel(row, interior), findEntryBox(interior, row.index), onStage, enter)
      : null
  const shown = carried?.shown ?? enter?.progress ?? 1
  const placed = transformMarks(marks, {
    x: pose.x,
    y: pose.y,
    scale: lerp(DOT_START_SCALE, 1, easeBackOut(shown)),
    opacity: opacity * Math.max(MIN_OPACITY, shown),
  })
  return [...arrow, ...(carried?.marks ?? []), ...placed]
}

/** While the user places the compaction line, strikes out a dot or row if a later change up to the line supersedes it. */
export function doomedMarks(
  id: string,
  row: DbRowView,
  width: number,
  { frame, machine }: Interior,
): readonly Mark[] {
  const line = frame.inside?.line
  if (line?.kind !== 'compact') return []
  const isSuperseded = machine.view.db?.rows.some(
    ({ key, position, main }) => key === row.key && position > row.position && main <= line.revision,
  )
  const isDoomed = isSuperseded === true || (row.value === null && row.main < line.revision)
  const reach = width / 2 + 1
  return isDoomed
    ? [
        shapeMark(`${id}:doomed`, `M${-reach} ${reach}L${reach} ${-reach}`, {
          stroke: 'i1',
          width: 2.5,
          round: true,
        }),
      ]
    : []
}

/** Draws a watch as an eye at the end of its key's lane, and sends each new revision of that key to its client. */
function watchMarks(watch: LivePiece<'watch'>, interior: Interior): readonly Mark[] {
  const { id, key, client, pose, exit } = watch
  const { frame, machine, quadrants } = interior
  const item = {
    kind: 'watch',
    member: machine.view.member,
    text: key,
    box: boxAround(ORIGIN, 20, 14),
  } as const
  const eye = [
    shapeMark(id, 'M-9 0Q0-10 9 0Q0 10-9 0Z', {
      fill: 'bg2',
      stroke: 'i1',
      width: 1.5,
      item: exit === undefined ? item : undefined,
    }),
    shapeMark(`${id}:pupil`, circlePath(2.6), { fill: 'i1' }),
  ]
  if (exit?.phase === 'cancel') {
    const noted = exit.transition.isStill ? 1 : fadeInOut(exit.progress)
    const note = noteMarks(
      interior,
      `${id}:note`,
      frame.t('watchCanceled'),
      { x: pose.x, y: pose.y - 9 },
      noted,
    )
    return [...note, ...fallMarks(eye, pose, progressIn(CANCELED_WATCH_FALL, exit.progress), 1)]
  }
  if (exit !== undefined) return fallMarks(eye, pose, exit.progress, 1)
  const card = frame.cards.find((one) => one.client === client)?.box
  const events = machine.all('dot').flatMap(({ id: dot, row, enter }) => {
    const progress =
      row.key === key && enter?.phase === 'apply' ? (enter.transition.phases.get('notify') ?? 1) : 1
    const to = card === undefined ? { x: pose.x - 64, y: quadrants.box.y - 30 } : boxCenter(card)
    const at = lerpPoint({ x: pose.x - 64, y: pose.y }, to, easeCubicInOut(progress))
    const opacity = fadeInOut(progress)
    return transformMarks(
      tokenMarks(`${id}:${dot}`, frame.t('watchEvent', { text: rowLabel(row, interior) })),
      { ...at, opacity },
    )
  })
  return [...asOverlay(events), ...transformMarks(eye, { x: pose.x, y: pose.y, opacity: fadeOf(watch) })]
}
