import { scaleBand, scaleLinear } from 'd3'

import { boxCenter, boxPath, clamp, type Box, type Point } from '../../graphics/geometry.ts'
import { shapeMark, withRole, type Mark } from '../../graphics/mark.ts'
import { DASH, RADIUS, WEIGHT } from '../../graphics/measures.ts'
import { isFeatured } from '../../shared/emphasis.ts'
import { findPhase } from '../../storage/choreography.ts'
import { factLabel, fittingLabel } from '../../storage/piece-marks.ts'
import type { CloseUpInput } from '../input.ts'
import { memoryCellMarks } from './cells.ts'
import { dbRowsMarks } from './db-rows.ts'
import { earlierFilesMarks, fade, fileMarks } from './files.ts'
import { dbMarkerMarks, replayMarks } from './markers.ts'
import { composeWalPicture, presenceOf, type WalBoxes, type WalPicture } from './picture.ts'
import { locateRing, purgeTriggerMarks, snapshotTriggerMarks } from './triggers.ts'

/** The least heights in pixels of an area with room for the triggers, for the Raft log and for both, and of the files above the db. */
const MIN_HEIGHT = { triggers: 140, log: 175, both: 350, aboveDb: 130 }
const DB_MARGIN = 6
/** Maps the height of the Raft log's row to that of the titles of memory and disk. */
const measureTitle = scaleLinear([44, 104], [19, 36])
const TRIGGERS = { snapshot: snapshotTriggerMarks, purge: purgeTriggerMarks }

/** Draws the WAL's files, with the Raft log, the triggers and the db if they are wanted and fit (README.md). */
export function walCloseUpMarks(input: CloseUpInput): readonly Mark[] {
  const { context, space } = input
  const { area } = space
  const triggers = (['snapshot', 'purge'] as const).filter(
    (role) => isFeatured(context, role) && area.height >= MIN_HEIGHT.triggers,
  )
  const triggerHeight = triggers.length === 0 ? 0 : clamp((0.15 * area.height) / triggers.length, 30, 64)
  const hasLog =
    isFeatured(context, 'replay') && area.height >= MIN_HEIGHT[triggers.length > 0 ? 'both' : 'log']
  const logHeight = clamp(0.24 * area.height - 1.5 * triggerHeight, 44, 104)
  const title = measureTitle(logHeight)
  const log = { ...area, y: area.y + title, height: logHeight }
  const diskY = hasLog ? log.y + log.height + 1.4 * title : area.y
  const filesY = diskY + 1.15 * triggerHeight
  const bottom = area.y + area.height
  const dbHeight = clamp(0.24 * area.height, 62, 104)
  const db = { ...area, y: bottom - dbHeight - DB_MARGIN, height: dbHeight }
  const hasDb = isFeatured(context, 'db-rows') && db.y - filesY >= MIN_HEIGHT.aboveDb
  const files = { ...area, y: filesY, height: (hasDb ? db.y - DB_MARGIN : bottom) - filesY }
  const picture = composeWalPicture(input, { log: hasLog ? log : null, files })
  const toX = scaleBand(triggers, [area.x, area.x + area.width])
  const boxOf = (role: keyof typeof TRIGGERS): Box => ({
    x: toX(role) ?? 0,
    y: diskY,
    width: toX.bandwidth(),
    height: triggerHeight,
  })
  return [
    ...(hasLog && picture.all('file').length > 0 ? mediaMarks(log, bottom, picture) : []),
    ...pictureMarks(picture, triggers.includes('purge') ? locateRing(boxOf('purge')) : null),
    ...(hasDb ? withRole('db', dbRowsMarks(db, picture)) : []),
    ...triggers.flatMap((role) => withRole(role, TRIGGERS[role](boxOf(role), picture))),
  ]
}

/** Draws only the Raft log's cells and the WAL's files, for a picture that has its own headings. */
export function logAndWalMarks(input: CloseUpInput, boxes: WalBoxes): readonly Mark[] {
  return pictureMarks(composeWalPicture(input, boxes), null)
}

function pictureMarks(picture: WalPicture, bin: Point | null): readonly Mark[] {
  const { context, geometry, transitions } = picture
  const draw = (): readonly Mark[] => drawPicture(picture, bin)
  return transitions.length > 0 ? draw() : context.reuse(`wal ${JSON.stringify(geometry.box)}`, draw)
}

function drawPicture(picture: WalPicture, bin: Point | null): readonly Mark[] {
  const { context, geometry, all } = picture
  const { box, fontSize: size } = geometry
  if (all('file').length === 0)
    return fittingLabel('wal:none', [context.t('noWal')], box.width, {
      ...boxCenter(box),
      anchor: 'middle',
      size,
    })
  // A file that leaves passes in front of the others.
  const files = all('file').toSorted((a, b) => Number(a.exit !== undefined) - Number(b.exit !== undefined))
  return [
    ...withRole('wal', [
      ...all('earlier').flatMap((piece) => earlierFilesMarks(piece, picture)),
      ...files.flatMap((file) => fileMarks(file, bin, picture)),
    ]),
    ...replayMarks(picture),
    ...withRole('consistent-index', withRole('db', dbMarkerMarks(picture))),
    ...withRole(
      'log',
      picture.logCells.flatMap((cell) => memoryCellMarks(cell, picture)),
    ),
  ]
}

/** Draws the memory around the Raft log's row, which is red while the member is down, and the disk around the rest. */
function mediaMarks(log: Box, bottom: number, picture: WalPicture): readonly Mark[] {
  const { context, geometry, view, logCells, minFontSize } = picture
  const { t } = context
  const title = measureTitle(log.height)
  const memory = { x: log.x - 5, y: log.y - title, width: log.width + 10, height: log.height + 1.2 * title }
  const diskY = log.y + log.height + 0.4 * title
  const disk = { ...memory, y: diskY, height: bottom - diskY + 1 }
  const lost =
    view.memory === null
      ? (findPhase(picture, 'crash')?.progress ?? 1)
      : 1 - 10 * (findPhase(picture, 'replay')?.progress ?? 1)
  const size = Math.max(minFontSize, 0.55 * title)
  const titleIn = ({ y }: Box) =>
    ({ x: log.x + 4, y: y + 0.75 * title, size, weight: WEIGHT.bold, fill: 'i1' }) as const
  const noteIn = (box: Box, id: string, text: string): readonly Mark[] =>
    fittingLabel(id, [text], log.width - 13 * size, {
      x: log.x + log.width - 4,
      y: titleIn(box).y,
      anchor: 'end',
      size: Math.min(size, geometry.fontSize),
      fill: 'i2',
    })
  const notice = {
    ...titleIn(memory),
    ...boxCenter(log),
    size: 1.5 * size,
    anchor: 'middle',
    fill: 'bad',
  } as const
  const hasHollow = logCells.some((cell) => cell.pose.filled < 0.5 && presenceOf(cell) > 0.5)
  return [
    shapeMark('wal:memory', boxPath(memory, RADIUS.large), { fill: 'bg2', stroke: 'l3', dash: DASH.short }),
    shapeMark('wal:disk', boxPath(disk, RADIUS.large), { fill: 'bg0', stroke: 'l3' }),
    ...fade(
      [shapeMark('wal:memory:lost', boxPath(memory, RADIUS.large), { fill: 'bad-fill', stroke: 'bad' })],
      lost,
    ),
    ...fade(
      factLabel('wal:memory:empty', [t('memoryLost'), t('memoryEmpty')], log.width, notice),
      10 * lost - 9,
    ),
    ...factLabel('wal:memory:title', [t('logInMemory')], log.width, titleIn(memory)),
    ...factLabel('wal:disk:title', [t('walOnDisk')], log.width, titleIn(disk)),
    ...(hasHollow ? noteIn(memory, 'wal:memory:note', t('hollowNote')) : []),
    ...noteIn(disk, 'wal:disk:note', t(view.ignoresFsync ? 'fsyncOff' : 'diskNote')),
  ]
}
