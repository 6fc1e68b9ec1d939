import { easeBounceOut, easeSinInOut } from 'd3'

import type { WalView } from '../../../model/frames/storage.ts'
import { MIN_OPACITY } from '../../graphics/animation.ts'
import {
  boxAround,
  boxCenter,
  clamp,
  lerp,
  lerpPoint,
  ORIGIN,
  type Box,
  type Point,
} from '../../graphics/geometry.ts'
import { findPhase } from '../../storage/choreography.ts'
import {
  factLabel,
  fadeInOut,
  fileNameMarks,
  fittingLabel,
  shortenFileName,
  tokenMarks,
} from '../../storage/piece-marks.ts'
import { shapeMark, textMark, transformMarks, type Mark } from '../../graphics/mark.ts'
import { MONO_CHAR_EMS } from '../../graphics/text-width.ts'
import { listEntries, type WalPicture } from './picture.ts'
import { findFlaggedRecord, FLAG_LABEL_HEIGHT, NAME_HEIGHT } from './pieces.ts'
import { raftLogPresence } from './replay.ts'
import { DB_HUE, DB_SHARE, FILE_HEIGHT, featuredDbMarks, measureFeaturedDb } from './featured-db.ts'
import { FONT_SIZE, STROKE, WEIGHT } from '../../graphics/measures.ts'

/** Icons around the origin, 24 units high: a cylinder for the db, and a sheet for a file. */
const DB_ICON = 'M-10-8a10 4 0 0 1 20 0v16a10 4 0 0 1-20 0zM-10-8a10 4 0 0 0 20 0M-10 0a10 4 0 0 0 20 0'
const FILE_ICON = 'M-9-12H3L9-6V12H-9ZM3-12V-6H9'
/** A sheet with a folded corner around the origin, its size in pixels, and the most that it is enlarged. */
const SHEET = { outline: 'M-105-40H85L105-20V40H-105ZM85-40V-20H105Z', width: 210, height: 80, maxScale: 2.2 }
/** The opacity of the db's color over the entries that it covers. */
const COVER_OPACITY = 0.4
/** How far above its place a new flag appears, in pixels. */
const FLAG_DROP = 36

/** Returns the index up to which the db's sweep has come. It has a fraction while the sweep is inside an entry. */
function sweptIndex({ blend, trays }: WalPicture): number {
  const index = blend.view.wal.snapshot?.index ?? 0
  const sweep = findPhase(blend, 'sweep')
  if (sweep === null || sweep.progress >= 1) return index
  const firstShown = (trays[0]?.segment.index ?? 0) - 1
  const from = Math.max(sweep.transition.before.wal.snapshot?.index ?? 0, firstShown)
  return lerp(from, index, easeSinInOut(sweep.progress))
}

/** Returns how far the newest snapshot covers an entry, from 0 to 1. */
export function coveredShare(index: number, picture: WalPicture): number {
  return clamp(sweptIndex(picture) - index + 1)
}

/** Draws the flag after the snapshot's last entry. For a new snapshot, the db first sweeps from the previous flag to there. */
export function flagMarks(picture: WalPicture): readonly Mark[] {
  const { blend } = picture
  const { wal } = blend.view
  const planting = findPhase(blend, 'flag')
  const planted = planting?.progress ?? 1
  const left = 1 - (findPhase(blend, 'db')?.progress ?? 1)
  return [
    ...(planting === null
      ? []
      : transformMarks(plantedFlagMarks(planting.transition.before.wal, false, picture), {
          ...ORIGIN,
          opacity: left,
        })),
    ...coverMarks(picture),
    ...sweepMarks(picture),
    ...transformMarks(plantedFlagMarks(wal, true, picture), {
      x: 0,
      y: -FLAG_DROP * (1 - easeBounceOut(planted)),
      opacity: Math.max(MIN_OPACITY, clamp(4 * planted)),
    }),
    ...(planting === null || left <= 0
      ? []
      : transformMarks(sheetMarks(planting.transition.before.wal, 1, picture), { ...ORIGIN, opacity: left })),
    ...sheetMarks(wal, planted, picture),
  ]
}

/** Finds the last entry of a WAL's newest snapshot, if it is visible. */
function findFlagSlot(wal: WalView, { trays }: WalPicture) {
  const flagged = findFlaggedRecord(wal)
  const tray = trays.find(({ segment }) => segment.name === flagged?.name)
  const slot = tray?.records.find(
    ({ record, pose }) => record.offset === flagged?.record.offset && pose.opacity > 0.5,
  )?.box
  return flagged && tray && slot && { index: flagged.record.index, tray, slot }
}

/**
 * Draws a spotlight's snapshot as a large sheet. It grows out of the db as `progress` runs from 0 to 1, and comes to lie on
 * the entries that it covers. A line then ties it to its flag.
 */
function sheetMarks(wal: WalView, progress: number, picture: WalPicture): readonly Mark[] {
  const { context, geometry, blend, trays } = picture
  const place = findFlagSlot(wal, picture)
  if (!geometry.isTerse || !geometry.hasCounter || place === undefined || progress <= 0) return []
  const { index, tray, slot } = place
  const [id, { rows }, flagX] = [`wal:sheet:${index}`, geometry, slot.x + slot.width]
  const top = (trays[0] ?? tray).box.y
  const room =
    top < slot.y
      ? { ...rows, y: top, height: slot.y - NAME_HEIGHT - top }
      : { ...slot, x: rows.x, width: flagX - rows.x }
  const scale = clamp(0.8 * Math.min(room.width / SHEET.width, room.height / SHEET.height), 1, SHEET.maxScale)
  const center = boxCenter(room)
  const to = { ...center, x: Math.max(center.x, rows.x + SHEET.width / 2) }
  const tip = lerpPoint(to, { x: flagX, y: slot.y - 3 }, findPhase(blend, 'file')?.progress ?? 1)
  const moved = easeSinInOut(progress)
  const [title, note] = [context.t('snapshotTitle'), context.t('snapshotReplaces', { index })]
  const item = {
    kind: 'label',
    text: `${title} ${note}`,
    box: boxAround(ORIGIN, SHEET.width, SHEET.height),
  } as const
  const sheet = [
    shapeMark(id, SHEET.outline, {
      fill: DB_HUE.line,
      stroke: 'bg0',
      width: STROKE.regular,
      round: true,
      item,
    }),
    textMark(`${id}:title`, title, { size: 26, weight: WEIGHT.bold, fill: 'on-term' }),
    textMark(`${id}:note`, note, { y: 24, size: FONT_SIZE.body, fill: 'on-term' }),
  ]
  return [
    shapeMark(`${id}:tie`, `M${to.x} ${to.y}L${tip.x} ${tip.y}`, {
      stroke: DB_HUE.line,
      width: STROKE.heavy,
    }),
    ...transformMarks(sheet, {
      ...lerpPoint(boxCenter(measureFeaturedDb(picture)), to, moved),
      scale: scale * lerp(0.3, 1, moved),
      opacity: clamp(8 * progress),
    }),
  ]
}

function plantedFlagMarks(wal: WalView, isNewest: boolean, picture: WalPicture): readonly Mark[] {
  const { context, geometry, blend } = picture
  const place = findFlagSlot(wal, picture)
  if (place === undefined) return []
  const { index, tray, slot } = place
  const { rows, font, isTerse, hasCounter } = geometry
  const [id, x] = [`wal:flag:${index}`, slot.x + slot.width]
  const height = slot.height + FLAG_LABEL_HEIGHT + 2
  const pennant = clamp(0.26 * slot.height, 9, 18)
  const box = { x: -1, y: 0, width: 1.3 * pennant, height }
  const item = { kind: 'snapshot', member: blend.view.member, text: String(index), box } as const
  const style = {
    y: slot.y + slot.height + FLAG_LABEL_HEIGHT - 1,
    size: font.label,
    weight: WEIGHT.bold,
    fill: 'i1',
    opacity: isNewest ? (findPhase(blend, 'file')?.progress ?? 1) : 1,
  } as const
  const covered = [context.t('snapshotCovers', { index }), context.t('snapshotBrief', { index })]
  const before = factLabel(`${id}:before`, covered, x - 9 - rows.x, { ...style, x: x - 9, anchor: 'end' })
  // A featured snapshot or purge mentions a restart only while one is shown.
  const mentionsRestart = (!hasCounter && !isTerse) || raftLogPresence(picture) > 0
  const replayed =
    before.length > 0
      ? mentionsRestart
        ? [context.t('restartReplays'), context.t('restartReplaysBrief')]
        : []
      : [
          ...(mentionsRestart ? [context.t('replayStartsHere', { index })] : []),
          context.t('snapshotBrief', { index }),
        ]
  const flag = `M-1.2 0V${height}H1.2V${pennant}L${1.3 * pennant} ${pennant / 2}L1.2 0Z`
  const marks = [
    shapeMark(id, flag, { x, y: slot.y - 3, fill: 'i1', item: isNewest ? item : undefined }),
    // The sheet of a spotlight's snapshot names the flag.
    ...(isTerse && hasCounter
      ? []
      : [
          ...before,
          ...factLabel(`${id}:after`, replayed, rows.x + rows.width - x - 9, { ...style, x: x + 9 }),
        ]),
  ]
  return transformMarks(marks, { ...ORIGIN, opacity: clamp(tray.pose.opacity) * tray.presence })
}

/** Spreads the featured db's color over the entries that its sweep has passed. The colored area reaches up to the db. */
function coverMarks(picture: WalPicture): readonly Mark[] {
  const { geometry, trays } = picture
  const swept = sweptIndex(picture)
  const last = listEntries(trays).findLast(({ record }) => record.index <= Math.ceil(swept))
  if (!geometry.hasCounter || last === undefined || trays[0] === undefined) return []
  const { rows } = geometry
  const { box } = last
  const [left, right] = [
    rows.x - 6,
    geometry.aside === null ? rows.x + rows.width : measureFeaturedDb(picture).x,
  ]
  const [top, x] = [trays[0].box.y - 4, box.x + clamp(swept - last.record.index + 1) * box.width]
  const above = trays.findLast((tray) => tray.box.y < box.y)?.box
  const step = above === undefined ? top : above.y + above.height + 4
  const d = `M${left} ${top}H${right}V${step}H${x}V${box.y + box.height + 4}H${left}Z`
  return [shapeMark('wal:cover', d, { fill: DB_HUE.fill, opacity: COVER_OPACITY })]
}

/** Draws the line that runs over the entries that the db already has. */
function sweepMarks(picture: WalPicture): readonly Mark[] {
  const { context, geometry, blend, trays } = picture
  const progress = findPhase(blend, 'sweep')?.progress ?? 1
  if (progress <= 0 || progress >= 1) return []
  const swept = sweptIndex(picture)
  const index = Math.floor(swept) + 1
  const box = listEntries(trays).findLast(({ record }) => record.index === index)?.box
  if (box === undefined) return []
  const { rows, font } = geometry
  const x = box.x + (swept % 1) * box.width
  const scale = font.label / 13
  const token = tokenMarks('wal:sweep:label', context.t('dbHasEntry', { index }))
  const half = ((token[0]?.item?.box.width ?? 0) * scale) / 2
  const marks = [
    shapeMark('wal:sweep', `M0-6V${box.height + 5}`, {
      x,
      y: box.y,
      stroke: 'i1',
      width: STROKE.heavy,
      round: true,
    }),
    ...transformMarks(token, {
      x: clamp(x, rows.x + half, rows.x + rows.width - half),
      y: box.y - 14,
      scale,
    }),
  ]
  return transformMarks(marks, { ...ORIGIN, opacity: fadeInOut(progress, 14) })
}

function footerColumns({ geometry: { footer, aside, isNarrow, hasPurge, hasCounter } }: WalPicture) {
  if (aside !== null) {
    const box = {
      ...aside,
      x: aside.x + 12,
      y: aside.y + aside.height - FILE_HEIGHT,
      width: aside.width - 12,
      height: FILE_HEIGHT,
    }
    return { dbBox: box, fileBox: box }
  }
  // On a wide stage, the first third is the purge's timer.
  const [dbShare, fileShare] = hasCounter
    ? [0, DB_SHARE + 0.015]
    : isNarrow
      ? [0, 0.46]
      : hasPurge
        ? [0.3, 0.58]
        : [0.08, 0.42]
  const column = (from: number, to: number): Box => ({
    ...footer,
    x: footer.x + from * footer.width,
    width: (to - from) * footer.width,
  })
  return { dbBox: column(dbShare, fileShare), fileBox: column(fileShare, 1) }
}

function iconScale({ geometry }: WalPicture): number {
  return geometry.font.label / 12
}

function iconCenter(column: Box, picture: WalPicture): Point {
  return { x: column.x + 11 * iconScale(picture), y: column.y + column.height / 2 + 3 }
}

/** Draws the db and the newest snapshot file in the footer. Before the first snapshot, says what a restart has to do. */
export function snapshotFilesMarks(picture: WalPicture): readonly Mark[] {
  const { context, geometry, blend } = picture
  const { footer, font } = geometry
  const { db, wal } = blend.view
  if (!geometry.hasFiles) return []
  const { dbBox, fileBox } = footerColumns(picture)
  const appearing = findPhase(blend, 'db')
  const isFirst = appearing?.transition.before.wal.snapshot === null
  const snapshotted = wal.snapshot === null ? 0 : isFirst ? appearing.progress : 1
  // A story's step has its own caption, which may be asking what the hint would give away.
  const shown = Math.max(snapshotted, raftLogPresence(picture), Number(context.emphasis.mode !== 'plain'))
  const hint = {
    x: dbBox.x,
    y: footer.y + footer.height / 2 + 8,
    size: font.label,
    opacity: 1 - clamp(2 * shown),
  }
  const dbName = fileNameMarks('wal:db:name', 'snap/db', font.name)
  const dbTexts =
    db === null
      ? [context.t('noDb')]
      : [
          context.t('holdsUpTo', { index: db.consistentIndex }),
          context.t('upTo', { index: db.consistentIndex }),
        ]
  const pulse = appearing === null ? 0 : Math.sin(Math.PI * appearing.progress)
  const dbMarks = geometry.hasCounter
    ? featuredDbMarks(geometry.isTerse ? [] : dbTexts, picture)
    : fileMarks('wal:db', dbBox, DB_ICON, dbName, dbTexts, pulse, picture)
  return [
    ...fittingLabel(
      'wal:no-snapshot',
      [context.t('noSnapshotYet'), context.t('noSnapshotBrief')],
      footer.x + footer.width - hint.x,
      hint,
    ),
    ...transformMarks(dbMarks, {
      ...ORIGIN,
      opacity: clamp(2 * shown - 1),
    }),
    // A terse picture has the sheet in place of the file.
    ...(geometry.isTerse ? [] : blend.all('snapshot')).flatMap(({ id, name, index, enter, exit }) => {
      const fits = (text: string): boolean => MONO_CHAR_EMS * font.name * text.length < fileBox.width - 40
      const shownName = [name, shortenFileName(name)].find(fits) ?? '.snap'
      const nameMarks = fileNameMarks(`${id}:name`, shownName, font.name)
      const position = { index, hex: index.toString(16) }
      const texts = [
        context.t('snapFileNote', position),
        context.t('snapFileBrief', position),
        context.t('noKeysBrief'),
      ]
      const item = { kind: 'snapshot', member: blend.view.member, text: name, box: fileBox } as const
      // The previous file is gone before the new one appears.
      const presence = clamp(exit === undefined ? 2 * (enter?.progress ?? 1) - 1 : 1 - 2 * exit.progress)
      const marks = [
        shapeMark(id, '', { item: exit === undefined ? item : undefined }),
        ...fileMarks(
          id,
          fileBox,
          FILE_ICON,
          nameMarks,
          texts,
          enter === undefined ? 0 : Math.sin(Math.PI * presence),
          picture,
        ),
      ]
      return transformMarks(marks, {
        ...ORIGIN,
        opacity: Math.max(exit === undefined ? MIN_OPACITY : 0, presence),
      })
    }),
  ]
}

/** Draws a file in the footer: an icon that swells with `pulse`, its name, and a line about what it holds. */
function fileMarks(
  id: string,
  box: Box,
  icon: string,
  name: readonly Mark[],
  texts: readonly string[],
  pulse: number,
  picture: WalPicture,
): readonly Mark[] {
  const { font } = picture.geometry
  const scale = iconScale(picture)
  const { x: middle, y: top } = iconCenter(box, picture)
  const x = middle + 11 * scale + 8
  return [
    shapeMark(`${id}:icon`, icon, {
      x: middle,
      y: top,
      scale: scale * (1 + 0.45 * pulse),
      fill: 'bg2',
      stroke: 'i1',
      width: STROKE.regular,
      round: true,
    }),
    ...transformMarks(name, { x, y: top - 3 }),
    ...factLabel(`${id}:note`, texts, box.x + box.width - x - 6, {
      x,
      y: top + font.label + 1,
      size: font.label,
      fill: 'i2',
    }),
  ]
}
