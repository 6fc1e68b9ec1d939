import { boxCenter, boxPath, clamp, type Box, type Point } from '../../graphics/geometry.ts'
import { fittingLabel, slotMarks } from '../../storage/piece-marks.ts'
import { fadeMarks, shapeMark, textMark, withRole, type Mark } from '../../graphics/mark.ts'
import { estimateTextWidth } from '../../graphics/text-width.ts'
import type { CloseUpInput } from '../input.ts'
import { rowKeyHintMarks, rowKeyMarks } from './row-key.ts'
import { measureGrid } from './grid.ts'
import { findQuotedRequest, noteMarks } from './note.ts'
import { axisMarks, counterMarks, measureCounter } from './axis.ts'
import { barMarks, rowLinkMarks } from './bars.ts'
import { generationMarks, laneMarks, speckMarks } from './lanes.ts'
import { listTextBoxes } from './vertical-path.ts'
import { TEXT_MARGIN } from '../../layout/close-up-layout.ts'
import { compactedLabelMarks, compactedShadeMarks, lineMarks } from './lines.ts'
import { findApplicationPicture } from './application-pictures.ts'
import {
  findSelectedRow,
  memoryPresence,
  rowsPresence,
  type ApplicationPicture,
  type RevisionsPicture,
  type LivePiece,
} from './picture.ts'
import { foldMarks, overflowMarks, rowMarks } from './rows.ts'
import { answerMarks, canceledWatchMarks, cursorMarks, lookupMarks, writeTokenMarks } from './tokens.ts'
import { RADIUS, WEIGHT } from '../../graphics/measures.ts'
import { presenceOf, blendStates, findPhase } from '../../storage/choreography.ts'
import { REVISIONS_CHOREOGRAPHY } from './phases.ts'
import { layoutPieces } from './pieces.ts'
import { HANDLE_HEIGHT, measureRegions, type Regions } from './regions.ts'

/** Draws a member's history: a lane per key, a column per revision, and the db's rows (README.md). */
export function revisionsCloseUpMarks(input: CloseUpInput): readonly Mark[] {
  const { context, space, steps } = input
  const newest = steps.at(-1)?.view.revisions
  const application = findApplicationPicture(newest?.application?.name)
  if (newest?.application !== undefined && application === undefined) return []
  const regions =
    (newest && application?.measureRegions(input, newest)) ??
    measureRegions(space, context.emphasis, context.inside ?? { key: null })
  const picture = buildPicture(input, regions, application)
  if (picture === null) return []
  if (application !== undefined)
    return [...counterMarks(picture), ...emptyMarks(picture), ...application.draw(picture)]
  const { rowKey, note, laneKind } = regions
  // Without room of its own, a selected row's key takes the note's place.
  const isKeyInNote = rowKey === undefined && findSelectedRow(picture) !== undefined
  const disk = [
    ...diskMarks(picture),
    ...(rowKey === undefined ? [] : [...rowKeyHintMarks(rowKey, picture), ...rowKeyMarks(rowKey, picture)]),
  ]
  return [
    ...(isKeyInNote ? rowKeyMarks(note, picture) : noteMarks(picture)),
    ...(laneKind === 'index' ? indexHeadingMarks(picture) : []),
    ...fadeMarks(disk, rowsPresence(picture)),
    ...emptyMarks(picture),
    ...storeMarks(picture),
  ]
}

/**
 * Draws only the key index and the db's rows, into two boxes of the same `x` and width. A new write sets off from the
 * point that `findEntry` returns for its log index. Labels go on a line of `HANDLE_HEIGHT` below the rows, and
 * lines pass behind the db's `heading`.
 */
export function keyStoreMarks(
  input: CloseUpInput,
  { index, rows, heading }: { readonly index: Box; readonly rows: Box; readonly heading: readonly Mark[] },
  findEntry?: (index: number) => Point | undefined,
): readonly Mark[] {
  const { area, font } = input.space
  const { inside } = input.context
  const none = { ...index, height: 0 }
  const regions: Regions = {
    laneKind: 'index',
    hasRows: true,
    font,
    area,
    note: none,
    title: none,
    lanes: index,
    rows,
    handleY: rows.y + rows.height + HANDLE_HEIGHT / 2,
  }
  const context = { ...input.context, inside: inside && { ...inside, canAct: false } }
  const picture = buildPicture({ ...input, context }, regions)
  return picture === null ? [] : storeMarks(picture, heading, findEntry)
}

function storeMarks(
  picture: RevisionsPicture,
  heading: readonly Mark[] = [],
  findEntry?: (index: number) => Point | undefined,
): readonly Mark[] {
  const { all } = picture
  const lanes = withRole(
    'index',
    all('lane').flatMap((lane) => [...laneMarks(lane, picture), ...generationMarks(lane, picture)]),
  )
  const labels = withRole(
    'index',
    all('bar').flatMap((bar) => barMarks(bar, 'text', picture)),
  )
  const texts = listTextBoxes([...lanes, ...labels, ...heading])
  const rows = withRole('db', [
    ...all('row').flatMap((row) => rowMarks(row, picture)),
    ...all('overflow').flatMap((overflow) => overflowMarks(overflow, picture)),
    ...all('fold').flatMap((fold) => [...compactedLabelMarks(fold, picture), ...foldMarks(fold, picture)]),
  ])
  return [
    ...all('compactionLine').flatMap((line) => compactedShadeMarks(line, picture)),
    ...axisMarks(picture),
    ...lanes,
    ...withRole('index', [
      ...all('bar').flatMap((bar) => rowLinkMarks(bar, picture, texts)),
      ...all('speck').flatMap((speck) => speckMarks(speck, picture)),
      ...all('bar').flatMap((bar) => barMarks(bar, 'body', picture)),
    ]),
    ...all('request').flatMap((request) => lookupMarks(request, picture, texts)),
    ...lineMarks(picture, texts),
    ...labels,
    ...fadeMarks(rows, rowsPresence(picture)),
    ...all('request').flatMap((request) => [
      ...answerMarks(request, picture),
      ...canceledWatchMarks(request, picture),
    ]),
    ...all('cursor').flatMap((cursor) => cursorMarks(cursor, picture)),
    ...all('bar').flatMap((bar) => writeTokenMarks(bar, picture, bar.enter && findEntry?.(bar.row.index))),
  ]
}

/** The width in pixels of the counter's label and the gaps around it, at the end of the heading's line. */
const COUNTER_LABEL_WIDTH = 80

function indexHeadingMarks(picture: RevisionsPicture): readonly Mark[] {
  const { t } = picture.context
  const { title, font } = picture.regions
  const [name, y] = [t('lanesTitle'), title.y + (title.height > 0 ? font.title : font.body + 2)]
  const after = estimateTextWidth(name, font.body, WEIGHT.bold) + 8
  const room = title.width - after - COUNTER_LABEL_WIDTH - measureCounter(picture)
  const subtitles = title.height > 0 ? t('lanesSubtitle').split('\n') : []
  return [
    ...withRole('index', [
      textMark('index:title', name, { x: title.x, y, anchor: 'start', size: font.body, weight: WEIGHT.bold }),
      ...fittingLabel('index:subtitle', subtitles, room, {
        x: title.x + after,
        y,
        size: font.small,
        fill: 'i2',
      }),
    ]),
    ...(title.height > 0 ? counterMarks(picture) : []),
  ]
}

/** Draws the disk as a band behind the rows, with the db's heading. */
function diskMarks(picture: RevisionsPicture): readonly Mark[] {
  const { context, regions, history } = picture
  const { area, rows, font } = regions
  const { left = Infinity } = history === null ? {} : measureGrid(history, picture)
  const y = rows.y - clamp(rows.height / 7 - 2, 2, 7)
  const band = {
    x: area.x - TEXT_MARGIN,
    y,
    width: area.width + 2 * TEXT_MARGIN,
    height: area.y + area.height + 2 - y,
  }
  const leading = font.small + 3
  const subtitle = context
    .t('rowsSubtitle')
    .split('\n')
    .slice(0, Math.floor((rows.height - font.body) / leading))
  const top = { x: rows.x, y: rows.y + font.body }
  const labels = [
    textMark('db:title', context.t('rowsTitle'), {
      ...top,
      anchor: 'start',
      size: font.body,
      weight: WEIGHT.bold,
    }),
    ...subtitle.flatMap((line, i) =>
      fittingLabel(
        `db:subtitle:${i}`,
        i === 0 ? [line, context.t('rowsSubtitleBrief')] : [line],
        left - rows.x - 4,
        {
          ...top,
          y: top.y + (i + 1) * leading,
          size: font.small,
          fill: 'i2',
        },
      ),
    ),
  ]
  return [
    shapeMark('disk', boxPath(band, RADIUS.card), { fill: 'bg3', opacity: 0.7 }),
    ...withRole('db', labels),
  ]
}

/** Says why there are no lanes: memory is gone, or there are no keys. */
function emptyMarks(picture: RevisionsPicture): readonly Mark[] {
  const { context, view, regions, all } = picture
  const { lanes, font } = regions
  const dark = 1 - memoryPresence(picture)
  const isDown = dark > 0 || view.memory === null
  if (!isDown && view.revisions?.keyCount !== 0) return []
  const opacity = clamp(3 * (isDown ? dark : 1 - Math.max(0, ...all('lane').map(presenceOf))) - 2)
  const text = context.t(isDown ? 'memoryEmpty' : 'noKeys')
  return [
    ...slotMarks('index:outline', lanes, isDown ? opacity : 0, undefined, 10),
    ...fittingLabel('index:empty', [text], lanes.width - 2 * TEXT_MARGIN, {
      ...boxCenter(lanes),
      anchor: 'middle',
      size: font.body,
      opacity,
    }),
  ]
}

function buildPicture(
  { context, steps }: CloseUpInput,
  regions: Regions,
  application?: ApplicationPicture,
): RevisionsPicture | null {
  const viewpoint = {
    regions,
    measureGrid: application?.measureGrid,
    key: context.inside?.key ?? null,
    line: context.inside?.line ?? null,
    upcomingRevisions: context.emphasis.upcomingRevisions,
  }
  const blend = blendStates(steps, layoutPieces(viewpoint), REVISIONS_CHOREOGRAPHY, context)
  if (blend === null) return null
  const quoted = regions.note.height > 0 ? findQuotedRequest(context) : undefined
  const picture = { ...viewpoint, ...blend, quoted, context, application, history: blend.view.revisions }
  return { ...picture, all: (kind) => blend.all(kind).map((piece) => throughSnapshot(piece, picture)) }
}

/** A snapshot replaces the whole db, so even the pieces that both states have leave and then enter, from left to right. */
function throughSnapshot<P extends LivePiece>(piece: P, picture: RevisionsPicture): P {
  const swap = findPhase(picture, 'swap')
  if (swap === null) return piece
  const { progress, transition } = swap
  const isInDb = ['row', 'overflow', 'fold', 'compactionLine'].includes(piece.kind)
  const phase = progress < 1 ? 'discard' : isInDb ? 'restore' : 'rebuild'
  const { x, width } = picture.regions.lanes
  const delay = clamp((piece.pose.x - x) / width)
  const share = transition.phases.get(phase) ?? 1
  // The new db arrives in one piece.
  const passage = { phase, transition, progress: phase === 'restore' ? share : clamp(2 * share - delay) }
  if (phase === 'discard') return { ...piece, exit: passage }
  return piece.enter?.transition === transition || piece.enter === undefined
    ? { ...piece, enter: passage }
    : piece
}
