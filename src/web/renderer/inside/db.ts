import { easeCubicInOut } from 'd3'

import { findRead, focusOf, sweptShare } from './revision-lines.ts'
import { MIN_OPACITY, progressIn, type Interval } from '../animation.ts'
import { boxCenter, boxPath, clamp, curvePath, lerp, lerpPoint, ORIGIN, type Point } from '../geometry.ts'
import { shapeMark, termFillColor, textMark, transformMarks, type Mark } from '../mark.ts'
import { estimateTextWidth, MONO_CHAR_EMS } from '../text-width.ts'
import { doomedMarks, rowLabel } from './key-index.ts'
import {
  carry,
  cellMarks,
  dotBox,
  elide,
  factLabel,
  fadeOf,
  fallMarks,
  fileNameMarks,
  fittingLabel,
  FLAG,
  FONT,
  formatSize,
  NAME_FONT,
  noteMarks,
  outlineOpacity,
  slotMarks,
  type Interior,
} from './parts.ts'
import type { Quadrants } from './quadrants.ts'
import { findPhase } from './choreography.ts'
import type { LivePiece } from './transitions.ts'

const COPY_NOTE_FADE_IN: Interval = { from: 0, to: 1 / 8 }
const COPY_NOTE_FADE_OUT: Interval = { from: 2 / 3, to: 1 }
const RESTORED_ROW_FADE_IN: Interval = { from: 0, to: 0.25 }
const SLOT_FADE_IN: Interval = { from: 2 / 3, to: 1 }
const PAGE_NOTE_FADE_IN: Interval = { from: 0, to: 1 / 7 }
const PAGE_COPY: Interval = { from: 0, to: 1 / 6 }
const SNAPSHOT_NOTE_MOVE: Interval = { from: 0.6, to: 14 / 15 }
const SNAPSHOT_NOTE_FADE_IN: Interval = { from: 0, to: 1 / 9 }
const SNAPSHOT_NOTE_FADE_OUT: Interval = { from: 0, to: 1 / 3 }

/** The progress of a read at which its row is highlighted. */
const ROW_FOUND_AT = 0.95
const COPY_NOTE_SINK_PX = 30
const RESTORED_ROW_START_SCALE = 0.3
const SNAPSHOT_SLIDE_PX = 14

/** Draws the db: the B+tree with its newest rows, the file's pages, and the newest snapshot file. */
export function dbMarks(interior: Interior): readonly Mark[] {
  const { machine } = interior
  const read = findRead(interior)
  const isFound = ({ row }: LivePiece<'row'>): boolean =>
    read !== null && read.progress > ROW_FOUND_AT && row.main === read.row?.main && row.sub === read.row.sub
  return [
    ...dbCopyNoteMarks(interior),
    ...rowKeyNoteMarks(interior),
    ...branchMarks(interior),
    ...machine.all('leaf').flatMap((leaf) => leafMarks(leaf, interior)),
    ...machine.all('older').flatMap((older) => olderMarks(older, interior)),
    ...machine.all('row').flatMap((row) => rowMarks(row, isFound(row), interior)),
    ...pageMarks(interior),
    ...machine.all('snapshot').flatMap((file) => snapshotMarks(file, interior)),
    ...spaceMarks(interior),
  ]
}

/** States the free pages, a quota that is within reach and the alarm, unless the snapshot file takes that line. */
function spaceMarks({ machine, quadrants, frame }: Interior): readonly Mark[] {
  const { db, memory, snapshot } = machine.view
  if (db === null || memory === null || snapshot !== null) return []
  const { storeX, width, footerY: y } = quadrants
  const isTight = memory.quotaBytes > 0 && memory.quotaBytes < 10 * db.bytes
  const facts = [
    ...(db.depth > 1 || isTight ? [frame.t('freePages', { n: db.freePages, of: db.pageCount })] : []),
    ...(isTight ? [frame.t('quota', { size: formatSize(memory.quotaBytes) })] : []),
  ]
  const alarm = memory.hasNoSpaceAlarm ? [frame.t('noSpaceAlarm')] : []
  const room = width - estimateTextWidth(alarm.join(''), FONT.label, 700)
  return [
    ...factLabel('db:space', facts.length > 0 ? [facts.join(' · '), ...facts.slice(1)] : [], room, {
      x: storeX,
      y,
      fill: 'i1',
    }),
    ...factLabel('db:alarm', alarm, width, {
      x: storeX + width,
      y,
      anchor: 'end',
      weight: 700,
      fill: 'i1',
    }),
  ]
}

/** Spells out the B+tree key of the newest row, for `explain row`. */
function rowKeyNoteMarks(interior: Interior): readonly Mark[] {
  const { machine, frame } = interior
  const newest = machine.all('row').find(({ row }) => row === machine.view.db?.rows.at(-1))
  if (frame.detail.explains !== 'row' || newest === undefined) return []
  const text = frame.t('rowKey', { ...newest.row, isTombstone: newest.row.value === null })
  return noteMarks(interior, 'db:row-key', text, { x: boxCenter(newest.pose).x, y: newest.pose.y }, 1)
}

/** Returns the point at which a copy of the db leaves or arrives. */
export function dbCenter({ leaves }: Quadrants): Point {
  return boxCenter(leaves)
}

/** Shows the leader's db arriving: it waits above the rows that it replaces, and then sinks into their place. */
function dbCopyNoteMarks(interior: Interior): readonly Mark[] {
  const { machine, quadrants, frame } = interior
  const restore = findPhase(machine, 'restore')
  if (restore === null) return []
  const { after, phases, isStill } = restore.transition
  const text = frame.t('dbCopy', { index: after.snapshot?.index ?? 0 })
  const at = {
    x: dbCenter(quadrants).x,
    y: quadrants.leaves.y + (isStill ? 0 : COPY_NOTE_SINK_PX * restore.progress),
  }
  const opacity = Math.min(
    progressIn(COPY_NOTE_FADE_IN, phases.get('discard') ?? 1),
    1 - progressIn(COPY_NOTE_FADE_OUT, restore.progress),
  )
  return noteMarks(interior, 'db:copy', text, at, isStill ? 1 : opacity)
}

/** Draws the root above the leaves, once there are several. Deeper levels are folded into its label. */
function branchMarks({ machine, quadrants, frame }: Interior): readonly Mark[] {
  const { leaves, diskTitleY, storeX } = quadrants
  const { depth = 1, leafCount = 1 } = machine.view.db ?? {}
  const children = [...machine.all('older').filter(({ leaves: count }) => count > 0), ...machine.all('leaf')]
  const grown = machine.all('leaf').find(({ id }) => id === 'leaf:1')?.enter?.progress ?? 1
  const text = frame.t(depth > 2 ? 'deepRoot' : 'root', { depth, leaves: leafCount })
  const box = {
    x: storeX,
    y: diskTitleY + (quadrants.isCompact ? 7 : 14),
    width: estimateTextWidth(text, FONT.small) + 20,
    height: 22,
  }
  const from = { x: box.x + 28, y: box.y + box.height }
  // The note on a row's key takes the root's place.
  const isCovered = frame.detail.explains === 'row' && leaves.y - from.y < 36
  if (depth < 2 || leaves.y - from.y < 6 || isCovered) return []
  const marks = [
    ...children.map((child) => {
      const to = { x: child.pose.x + 18, y: leaves.y }
      return shapeMark(`${child.id}:edge`, curvePath(from, { x: to.x, y: from.y + 4 }, to), {
        stroke: 'l3',
        opacity: fadeOf(child),
      })
    }),
    shapeMark('db:root', boxPath(box, 4), {
      fill: 'bg2',
      stroke: 'l3',
      item: { kind: 'db-page', text, box },
    }),
    textMark('db:root:text', text, {
      x: box.x + box.width / 2,
      y: box.y + 15.5,
      size: FONT.small,
      fill: 'i2',
    }),
  ]
  return transformMarks(marks, { ...ORIGIN, opacity: leafCount === 2 ? grown : 1 })
}

function leafMarks(leaf: LivePiece<'leaf'>, { frame, quadrants }: Interior): readonly Mark[] {
  const { id, page, pose, exit } = leaf
  const texts =
    page === 0 ? [frame.t('inlineLeaf')] : [frame.t('leafPage', { page }), frame.t('pageNumber', { page })]
  const left = Math.max(pose.x, quadrants.leaves.x)
  const item =
    exit === undefined ? ({ kind: 'db-page', text: texts[0] ?? '', box: pose } as const) : undefined
  const marks = [
    shapeMark(id, boxPath(pose, 5), { fill: 'bg2', stroke: 'l3', item }),
    ...fittingLabel(`${id}:label`, texts, pose.x + pose.width - left + 4, {
      x: (left + pose.x + pose.width) / 2,
      y: pose.y + pose.height + 16,
      anchor: 'middle',
      size: FONT.small,
    }),
  ]
  return transformMarks(marks, { ...ORIGIN, opacity: fadeOf(leaf) })
}

/** Draws the rows that are folded away as a stack of thin ones, in a box of their own if they fill other leaves. */
function olderMarks(older: LivePiece<'older'>, { frame, machine }: Interior): readonly Mark[] {
  const { id, rows, pose } = older
  const count = Math.min(rows, 11)
  const d = Array.from(
    { length: count },
    (_, i) => `M${pose.width - 8 - 4.8 * i} 7v${pose.height - 14}`,
  ).join('')
  const marks = [
    shapeMark(id, boxPath({ ...pose, ...ORIGIN }, 5), {
      fill: 'bg2',
      stroke: 'l3',
      opacity: clamp(pose.fill),
    }),
    shapeMark(`${id}:rows`, d, { stroke: termFillColor(machine.view.db?.rows[0]?.term ?? 0), width: 3 }),
    ...fittingLabel(`${id}:label`, [frame.t('olderRows', { n: rows }), `+${rows}`], pose.width + 8, {
      x: pose.width / 2,
      y: pose.height + 16,
      anchor: 'middle',
      size: FONT.small,
    }),
  ]
  return transformMarks(marks, { x: pose.x, y: pose.y, opacity: fadeOf(older) })
}

function rowMarks(piece: LivePiece<'row'>, isFound: boolean, interior: Interior): readonly Mark[] {
  const { id, row, label, pose, enter, exit } = piece
  const { machine, selected, quadrants, frame } = interior
  const opacity = clamp(pose.opacity) * focusOf(row.key, interior)
  if (opacity === 0) return []
  const center = boxCenter(pose)
  const entry = row.index > 0 ? { index: row.index, term: row.term } : undefined
  const item = {
    kind: 'db-row',
    revision: row.main,
    member: machine.view.member,
    text: `${label} ${rowLabel(row, interior)}`,
    entry,
  } as const
  // Log entries have numbers too, so say which kind this is.
  const named = frame.t('revisionLabel', { label })
  const lines = [
    estimateTextWidth(named, FONT.small, 440, true) <= pose.width + 1 ? named : label,
    elide(row.key, pose.width, FONT.small),
    row.value ?? '×',
  ]
  const isSelected = isFound || (entry !== undefined && row.index === selected)
  const cell = [
    ...cellMarks(id, pose, row.term, lines, exit === undefined ? item : null, isSelected),
    ...doomedMarks(id, row, pose.width, interior),
    // Rows that are folded away lie between this one and the one before it.
    ...(piece.followsGap
      ? [
          shapeMark(`${id}:gap`, `M0 ${-pose.height / 2}v${pose.height}`, {
            x: -pose.width / 2 - 2,
            stroke: 'i1',
            width: 2,
            dash: [2, 4],
          }),
        ]
      : []),
  ]
  if (piece.isDeleted) {
    const sweep = findPhase(machine, 'sweep')?.transition
    const isFalling = sweep?.before.db?.rows.some(
      ({ main, sub, isIndexed }) => isIndexed && main === row.main && sub === row.sub,
    )
    const fallen = sweep !== undefined && isFalling === true ? sweptShare(pose, sweep, interior) : 1
    return [
      ...slotMarks(`${id}:slot`, pose, fadeOf(piece), exit === undefined ? item : undefined),
      ...fallMarks(cellMarks(id, pose, row.term, lines, null), center, fallen, opacity),
    ]
  }
  if (exit?.phase === 'settle') return transformMarks(cell, { ...center, opacity: fadeOf(piece) })
  if (exit !== undefined) {
    const fallen = exit.phase === 'sweep' ? sweptShare(pose, exit.transition, interior) : exit.progress
    return [
      ...slotMarks(`${id}:slot`, pose, opacity * outlineOpacity(exit)),
      ...fallMarks(cell, center, fallen, opacity),
    ]
  }
  if (enter?.phase === 'restore') {
    const unpacked = easeCubicInOut(enter.progress)
    return transformMarks(cell, {
      ...lerpPoint(dbCenter(quadrants), center, unpacked),
      scale: lerp(RESTORED_ROW_START_SCALE, 1, unpacked),
      opacity: opacity * clamp(MIN_OPACITY + progressIn(RESTORED_ROW_FADE_IN, unpacked)),
    })
  }
  const dot = machine.all('dot').find((one) => one.row.main === row.main && one.row.sub === row.sub)
  const carried =
    enter?.phase === 'store' && dot !== undefined
      ? carry(interior, id, rowLabel(row, interior), dotBox(dot), pose, enter)
      : null
  const shown = carried?.shown ?? enter?.progress ?? 1
  // The slot appears as its neighbors make room.
  const room = enter?.transition.phases.get('apply') ?? 1
  return [
    ...(carried?.marks ?? []),
    ...(shown < 1
      ? slotMarks(
          `${id}:slot`,
          pose,
          opacity * (1 - shown) * progressIn(SLOT_FADE_IN, room),
          shown === 0 ? item : undefined,
        )
      : []),
    ...transformMarks(cell, { ...center, opacity: opacity * shown }),
  ]
}

/** Draws the file as a strip of pages, with its size. A free page is an empty outline. */
function pageMarks(interior: Interior): readonly Mark[] {
  const { machine, quadrants, frame } = interior
  const { db } = machine.view
  const { storeX, width, pagesY } = quadrants
  if (db === null) return fittingLabel('db:none', [frame.t('noDb')], width, { x: storeX, y: pagesY })
  const pages = machine.all('page')
  const color = termFillColor(db.rows.at(-1)?.term ?? 0)
  const ends = pages.map((page) => page.pose.x + page.pose.width * fadeOf(page))
  const right = quadrants.pages.width < width ? Math.max(storeX, ...ends) + 10 : storeX
  const sizes = {
    size: formatSize(db.bytes),
    pages: db.pageCount,
    rows: formatSize(db.rowBytes),
    index: db.consistentIndex,
  }
  const notes = (['free', 'defrag'] as const).flatMap((phase) => {
    const { progress = 0, transition } = findPhase(machine, phase) ?? {}
    const text = frame.t(`${phase}Note`, { ...sizes, before: formatSize(transition?.before.db?.bytes ?? 0) })
    const noted = Math.min(
      progressIn(PAGE_NOTE_FADE_IN, progress),
      1 - (transition?.phases.get('settle') ?? 1),
    )
    const at = { x: storeX + 30, y: quadrants.pages.y - 1 }
    return noteMarks(interior, `db:${phase}`, text, at, transition?.isStill === true ? 1 : noted)
  })
  const texts = [
    `${frame.t('dbSize', sizes)} · ${frame.t('holdsUpTo', sizes)}`,
    `${frame.t('dbSize', sizes)} · ${frame.t('upTo', sizes)}`,
    frame.t('dbSize', sizes),
    frame.t('dbSizeBrief', sizes),
  ]
  return [
    ...notes,
    ...pages.flatMap((page) => {
      const { id, exit } = page
      // A page that is cut off has been copied, so it falls empty.
      const copied = progressIn(PAGE_COPY, exit?.transition.phases.get(exit.phase) ?? 0)
      const pose = { ...page.pose, fill: page.pose.fill * (1 - copied) }
      const use = copied === 1 ? 'free' : page.use
      const d = boxPath({ ...pose, x: -pose.width / 2, y: -pose.height / 2 }, 2.5)
      const marks = [
        ...(pose.fill < 1 ? [shapeMark(id, d, { stroke: 'i3', dash: [2, 2], fill: 'bg2' })] : []),
        ...(pose.fill > 0
          ? [shapeMark(`${id}:fill`, d, { fill: use === 'key' ? color : 'l1', opacity: clamp(pose.fill) })]
          : []),
        ...fittingLabel(`${id}:use`, [frame.t(`${use}Page`)], pose.width - 2, {
          y: 4,
          anchor: 'middle',
          size: FONT.small,
          fill: 'i2',
        }),
      ]
      return exit === undefined
        ? transformMarks(marks, { ...boxCenter(pose), opacity: fadeOf(page) })
        : fallMarks(marks, boxCenter(pose), exit.progress, 1)
    }),
    ...factLabel('db:size', texts, storeX + width - right, {
      x: right,
      y: pagesY,
      size: FONT.small,
      fill: 'i2',
    }),
  ]
}

function snapshotMarks(file: LivePiece<'snapshot'>, interior: Interior): readonly Mark[] {
  const { frame, machine, quadrants } = interior
  const { id, name, index, pose, enter, exit } = file
  const size = NAME_FONT.small
  const item = {
    kind: 'snapshot',
    member: machine.view.member,
    text: name,
    box: { x: 0, y: -14, width: pose.width, height: 18 },
  } as const
  const marks = [
    shapeMark(id, '', { item: exit === undefined ? item : undefined }),
    shapeMark(`${id}:flag`, FLAG, { x: 1, y: 3, scale: 0.85, fill: 'i1' }),
    ...transformMarks(fileNameMarks(`${id}:name`, name, size), { x: 18, y: 0 }),
    ...factLabel(
      `${id}:label`,
      [frame.t('snapshotAt', { index }), frame.t('entryNumber', { index })],
      pose.width - 26 - MONO_CHAR_EMS * size * name.length,
      { x: pose.width, anchor: 'end', size },
    ),
  ]
  let note: readonly Mark[] = []
  const save = findPhase(machine, 'save')
  if (save !== null && exit === undefined) {
    // The file records only how far the db has come, so that fact travels from one to the other.
    const y = lerp(quadrants.leaves.y, pose.y, easeCubicInOut(progressIn(SNAPSHOT_NOTE_MOVE, save.progress)))
    const flown = save.transition.phases.get('snapshot') ?? 1
    const opacity = Math.min(
      progressIn(SNAPSHOT_NOTE_FADE_IN, save.progress),
      1 - progressIn(SNAPSHOT_NOTE_FADE_OUT, flown),
    )
    note = noteMarks(
      interior,
      `${id}:note`,
      frame.t('dbHasAll', { index }),
      { x: dbCenter(quadrants).x, y },
      opacity,
    )
  }
  // The new file pushes the previous one out.
  const shift = SNAPSHOT_SLIDE_PX * ((exit?.progress ?? 0) + (enter?.progress ?? 1) - 1)
  const placed = transformMarks(marks, {
    x: pose.x,
    y: pose.y + 14 + shift,
    opacity: Math.max(exit === undefined ? MIN_OPACITY : 0, fadeOf(file) ** 2),
  })
  return [...placed, ...note]
}
