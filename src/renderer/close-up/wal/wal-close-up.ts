import { boxCenter, boxPath, type Box } from '../../graphics/geometry.ts'
import { fadeMarks, shapeMark, withRole, type Mark } from '../../graphics/mark.ts'
import { DASH, RADIUS, WEIGHT } from '../../graphics/measures.ts'
import { TEXT_MARGIN } from '../../layout/close-up-layout.ts'
import { isFeatured } from '../../shared/emphasis.ts'
import { presenceOf, findPhase } from '../../storage/choreography.ts'
import { factLabel, fittingLabel } from '../../storage/piece-marks.ts'
import type { CloseUpInput } from '../input.ts'
import { memoryCellMarks } from './cells.ts'
import { diskListingMarks, placeDiskListing } from './disks.ts'
import { earlierFilesMarks, fileMarks } from './files.ts'
import { dbMarkerMarks, noteMarks, replayMarks } from './markers.ts'
import { composeWalPicture, type LivePiece, type WalPicture } from './picture.ts'
import { purgedFilesMarks, purgeMarks } from './purge.ts'
import { measureMediumTitle, MEMORY_GAP } from './regions.ts'
import { countdownMarks, dbRowsMarks } from './snapshot.ts'

/** The pixels between the opened member's files and the listing. */
const LISTING_GAP = 6

/** Draws the WAL's files, and the other parts once they matter or a story asks for them (README.md). */
export function walCloseUpMarks(input: CloseUpInput): readonly Mark[] {
  const { context, space } = input
  const listing = placeDiskListing(input)
  const area = {
    ...space.area,
    height: space.area.height - (listing === null ? 0 : listing.box.height + LISTING_GAP),
  }
  const featured = {
    replay: isFeatured(context, 'replay'),
    purge: isFeatured(context, 'purge'),
    dbMarker: isFeatured(context, 'db-marker'),
  }
  const picture = composeWalPicture(input, {
    box: area,
    logHome: null,
    namesSnapshot: context.style.listsDisks,
    isSimple: context.style.simplifiesWal,
    featured,
  })
  return [
    ...picture.all('memory').flatMap((memory) => mediaMarks(memory, area, picture)),
    ...picture.all('dbFile').flatMap((db) => fadeMarks(dbRowsMarks(db, picture), presenceOf(db))),
    ...picture.all('countdown').flatMap((countdown) => countdownMarks(countdown, picture)),
    ...(listing === null ? [] : diskListingMarks(listing, picture)),
    ...pictureMarks(picture),
    ...picture.all('purge').flatMap((purge) => purgeMarks(purge, picture)),
  ]
}

/** Draws only the Raft log's cells and the WAL's files, for a picture that has its own headings. */
export function logAndWalMarks(input: CloseUpInput, log: Box, files: Box): readonly Mark[] {
  const featured = { replay: false, purge: false, dbMarker: false }
  return pictureMarks(
    composeWalPicture(input, { box: files, logHome: log, namesSnapshot: false, isSimple: false, featured }),
  )
}

function pictureMarks(picture: WalPicture): readonly Mark[] {
  const { context, geometry, transitions } = picture
  const draw = (): readonly Mark[] => drawPicture(picture)
  return transitions.length > 0 ? draw() : context.reuse(`wal ${JSON.stringify(geometry.box)}`, draw)
}

function drawPicture(picture: WalPicture): readonly Mark[] {
  const { context, geometry, all } = picture
  const { box, font } = geometry
  if (all('file').length === 0)
    return fittingLabel('wal:none', [context.t('noWal')], box.width, {
      ...boxCenter(box),
      anchor: 'middle',
      size: font.body,
    })
  // A file that leaves passes in front of the others.
  const files = all('file').toSorted((a, b) => Number(a.exit !== undefined) - Number(b.exit !== undefined))
  return [
    ...withRole('wal', [
      ...all('earlier').flatMap((piece) => earlierFilesMarks(piece, picture)),
      ...all('purged').flatMap((piece) => purgedFilesMarks(piece, picture)),
      ...files.flatMap((file) => fileMarks(file, picture)),
    ]),
    ...all('bracket').flatMap((piece) => fadeMarks(replayMarks(picture), presenceOf(piece))),
    ...all('note').flatMap((piece) => fadeMarks(noteMarks(piece, picture), presenceOf(piece))),
    ...all('dbMarker').flatMap((piece) =>
      withRole('db', fadeMarks(dbMarkerMarks(picture), 2 * presenceOf(piece) - 1)),
    ),
    ...withRole(
      'log',
      all('logCell').flatMap((cell) => memoryCellMarks(cell, picture)),
    ),
  ]
}

/** Draws the memory around the Raft log's row, which is red while the member is down, and the disk around the rest of `area`. */
function mediaMarks(piece: LivePiece<'memory'>, area: Box, picture: WalPicture): readonly Mark[] {
  const { context, geometry, view } = picture
  const { t } = context
  const { font, isLarge } = geometry
  const title = measureMediumTitle(geometry)
  const memory = { ...piece.pose, x: area.x - TEXT_MARGIN, width: area.width + 2 * TEXT_MARGIN }
  const diskY = memory.y + memory.height + MEMORY_GAP
  const disk = { ...memory, y: diskY, height: area.y + area.height - diskY + 1 }
  const lost =
    view.memory === null
      ? (findPhase(picture, 'crash')?.progress ?? 1)
      : 1 - 10 * (findPhase(picture, 'replay')?.progress ?? 1)
  const titleIn = ({ y }: Box) =>
    ({
      x: area.x + 2,
      y: y + 0.72 * title,
      size: isLarge ? font.body : font.small,
      weight: WEIGHT.bold,
      fill: isLarge ? 'i1' : 'i2',
    }) as const
  const noteIn = (box: Box) =>
    ({
      ...titleIn(box),
      x: area.x + area.width - 2,
      anchor: 'end',
      weight: WEIGHT.regular,
      fill: 'i2',
    }) as const
  const noteRoom = area.width / 2 - TEXT_MARGIN
  const hasHollow = picture.all('logCell').some((cell) => cell.pose.filled < 0.5 && presenceOf(cell) > 0.5)
  const notice = {
    x: boxCenter(memory).x,
    y: memory.y + (memory.height + title) / 2,
    size: isLarge ? font.title : font.body,
    weight: WEIGHT.bold,
    anchor: 'middle',
    fill: 'bad',
  } as const
  const outline = boxPath(memory, RADIUS.large)
  const marks = [
    shapeMark('wal:memory', outline, { fill: 'bg2', stroke: 'l3', dash: DASH.short }),
    shapeMark('wal:disk', boxPath(disk, RADIUS.large), { fill: 'bg1', stroke: 'l3' }),
    ...fadeMarks([shapeMark('wal:memory:lost', outline, { fill: 'bad-fill', stroke: 'bad' })], lost),
    ...fadeMarks(
      factLabel('wal:memory:empty', [t('memoryLost'), t('memoryEmpty')], area.width, notice),
      10 * lost - 9,
    ),
    ...factLabel('wal:memory:title', [t('logInMemory')], area.width, titleIn(memory)),
    ...factLabel('wal:disk:title', [t('walOnDisk')], area.width, titleIn(disk)),
    ...(isLarge && hasHollow
      ? factLabel('wal:memory:note', [t('hollowNote')], noteRoom, noteIn(memory))
      : []),
    ...(isLarge && !view.ignoresFsync
      ? factLabel('wal:disk:note', [t('diskNote')], noteRoom, noteIn(disk))
      : []),
    // The db's marker takes the line on which the open file says this.
    ...(view.ignoresFsync && picture.all('dbMarker').length > 0
      ? factLabel('wal:disk:unsafe', [t('fsyncOff')], noteRoom, {
          ...noteIn(disk),
          weight: WEIGHT.bold,
          fill: 'bad',
        })
      : []),
  ]
  // It appears once the files have made room.
  return fadeMarks(marks, 2 * presenceOf(piece) - 1)
}
