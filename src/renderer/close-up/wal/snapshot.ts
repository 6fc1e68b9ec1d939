import { easeBounceOut, easeSinInOut } from 'd3'

import type { WalView } from '../../../model/frames/storage.ts'
import { MIN_OPACITY } from '../../graphics/animation.ts'
import { boxAround, clamp, lerp, lerpPoint, ORIGIN, type Box, type Point } from '../../graphics/geometry.ts'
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
/** A swallow-tailed flag around the origin, its size in pixels, and the most that it is enlarged. */
const BANNER = { outline: 'M-110-32H110L94 0L110 32H-110Z', width: 220, height: 64, maxScale: 2 }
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
      : transformMarks(bannerMarks(planting.transition.before.wal, 1, picture), {
          ...ORIGIN,
          opacity: left,
        })),
    ...bannerMarks(wal, planted, picture),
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
 * Draws a spotlight's snapshot as a large flag, which rises from its last entry as `progress` runs from 0 to 1. It marks a
 * position in the log and holds no keys, so it neither touches the db nor has its color.
 */
function bannerMarks(wal: WalView, progress: number, picture: WalPicture): readonly Mark[] {
  const { context, geometry } = picture
  const place = findFlagSlot(wal, picture)
  if (!geometry.isTerse || !geometry.hasCounter || place === undefined || progress <= 0) return []
  const { index, slot } = place
  const [id, { rows }] = [`wal:banner:${index}`, geometry]
  const foot = { x: slot.x + slot.width, y: slot.y }
  const [above, right] = [slot.y - NAME_HEIGHT - rows.y, rows.x + rows.width - foot.x]
  // Without room above its row, it must not hide the entries that follow.
  const side = above >= BANNER.height && right > rows.width / 2 ? 1 : -1
  const room = side > 0 ? right : rows.width - right
  const scale = clamp(Math.min(room / BANNER.width, above / BANNER.height), 1, BANNER.maxScale)
  const [halfWidth, halfHeight] = [(scale * BANNER.width) / 2, (scale * BANNER.height) / 2]
  const to = {
    x: clamp(foot.x + side * halfWidth, rows.x + halfWidth, rows.x + rows.width - halfWidth),
    y: rows.y + Math.max(halfHeight, above - 1.4 * halfHeight),
  }
  const raised = easeSinInOut(progress)
  const [title, note] = [context.t('snapshotBrief', { index }), context.t('snapshotNote', { index })]
  const item = {
    kind: 'label',
    text: `${title} ${note}`,
    box: boxAround(ORIGIN, BANNER.width, BANNER.height),
  } as const
  const style = { x: -7 * side, fill: 'bg0' } as const
  const banner = [
    shapeMark(id, BANNER.outline, { fill: 'i1', rotate: side > 0 ? 0 : 180, item }),
    textMark(`${id}:title`, title, { ...style, y: -3, size: 22, weight: WEIGHT.bold }),
    textMark(`${id}:note`, note, { ...style, y: 19, size: FONT_SIZE.note }),
  ]
  const opacity = clamp(8 * progress)
  const pole = `M${foot.x} ${foot.y + slot.height}V${lerp(foot.y, to.y - halfHeight, raised)}`
  return [
    shapeMark(`${id}:pole`, pole, { stroke: 'i1', width: scale * STROKE.heavy, round: true, opacity }),
    ...transformMarks(banner, { ...lerpPoint(foot, to, raised), scale: scale * raised, opacity }),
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
  const hasBanner = isTerse && hasCounter
  const flag = `M-1.2 0V${height}H1.2V${pennant}L${1.3 * pennant} ${pennant / 2}L1.2 0Z`
  const marks = [
    shapeMark(id, hasBanner ? '' : flag, { x, y: slot.y - 3, fill: 'i1', item: isNewest ? item : undefined }),
    ...(hasBanner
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
    // A terse picture has the banner in place of the file.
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
