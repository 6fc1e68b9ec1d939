import { scaleBand } from 'd3'

import { boxCenter, boxPath, clamp, type Box, type Point } from '../../graphics/geometry.ts'
import { shapeMark, withRole, type Mark } from '../../graphics/mark.ts'
import { RADIUS, WEIGHT } from '../../graphics/measures.ts'
import { isRoleShown } from '../../shared/apply-emphasis.ts'
import { findPhase } from '../../storage/choreography.ts'
import { factLabel, fittingLabel } from '../../storage/piece-marks.ts'
import type { CloseUpInput } from '../input.ts'
import { memoryCellMarks } from './cells.ts'
import { earlierFilesMarks, fade, fileMarks } from './files.ts'
import { dbMarkerMarks, replayMarks } from './markers.ts'
import { composeWalPicture, type WalBoxes, type WalPicture } from './picture.ts'
import { locateRing, purgeTriggerMarks, snapshotTriggerMarks } from './triggers.ts'

/** The least heights in pixels of an area with room for the triggers, for the Raft log, and for both. */
const MIN_HEIGHT = { triggers: 140, log: 200, both: 350 }
const TITLE_HEIGHT = 22
const TRIGGERS = { snapshot: snapshotTriggerMarks, purge: purgeTriggerMarks }

/** Draws the WAL's files, with the Raft log above and the triggers below if they are wanted and fit (README.md). */
export function walCloseUpMarks(input: CloseUpInput): readonly Mark[] {
  const { context, space } = input
  const { area } = space
  const triggers = (['snapshot', 'purge'] as const).filter(
    (role) => isRoleShown(role, context) && area.height >= MIN_HEIGHT.triggers,
  )
  const footerHeight = triggers.length === 0 ? 0 : clamp((0.17 * area.height) / triggers.length, 30, 72)
  const height = area.height - footerHeight
  const hasLog =
    isRoleShown('replay', context) && area.height >= MIN_HEIGHT[triggers.length > 0 ? 'both' : 'log']
  const log = { ...area, y: area.y + TITLE_HEIGHT, height: clamp(0.2 * (height - 3 * footerHeight), 44, 84) }
  const top = hasLog ? log.y + log.height + 6 + TITLE_HEIGHT : area.y
  const files = { ...area, y: top, height: area.y + height - top - footerHeight / 8 }
  const picture = composeWalPicture(input, { log: hasLog ? log : null, files })
  const toX = scaleBand(triggers, [area.x, area.x + area.width])
  const boxOf = (role: keyof typeof TRIGGERS): Box => ({
    x: toX(role) ?? 0,
    y: area.y + height,
    width: toX.bandwidth(),
    height: footerHeight,
  })
  return [
    ...(hasLog ? memoryMarks(log, picture) : []),
    ...pictureMarks(picture, triggers.includes('purge') ? locateRing(boxOf('purge')) : null),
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

/** Draws the memory around the Raft log's row. It is red while the member is down. */
function memoryMarks(log: Box, picture: WalPicture): readonly Mark[] {
  const { context, geometry, view } = picture
  const { t } = context
  const box = { ...log, y: log.y - TITLE_HEIGHT, height: log.height + TITLE_HEIGHT + 5 }
  const lost =
    view.memory === null
      ? (findPhase(picture, 'crash')?.progress ?? 1)
      : 1 - 10 * (findPhase(picture, 'replay')?.progress ?? 1)
  const style = { x: box.x + 6, size: geometry.fontSize, weight: WEIGHT.bold, fill: 'i2' } as const
  const notice = {
    ...style,
    ...boxCenter(log),
    size: 1.4 * style.size,
    anchor: 'middle',
    fill: 'bad',
  } as const
  return [
    shapeMark('wal:memory', boxPath(box, RADIUS.large), { fill: 'bg2', stroke: 'l2' }),
    ...fade(
      [shapeMark('wal:memory:lost', boxPath(box, RADIUS.large), { fill: 'bad-fill', stroke: 'bad' })],
      lost,
    ),
    ...fade(factLabel('wal:memory:empty', [t('memoryLost')], box.width, notice), 3 * lost - 2),
    ...factLabel('wal:memory:title', [t('logInMemory')], box.width, { ...style, y: log.y - 6 }),
    ...factLabel('wal:disk:title', [t('walOnDisk')], box.width, { ...style, y: geometry.box.y - 3 }),
  ]
}
