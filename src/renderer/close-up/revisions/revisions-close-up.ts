import { easeCubicInOut } from 'd3'

import { boxCenter, boxPath, clamp, type Box, type Point } from '../../graphics/geometry.ts'
import { fittingLabel, slotMarks } from '../../storage/piece-marks.ts'
import { shapeMark, textMark, withRole, type Mark } from '../../graphics/mark.ts'
import { estimateTextWidth } from '../../graphics/text-width.ts'
import type { CloseUpInput } from '../input.ts'
import { rowKeyMarks } from './row-key.ts'
import { measureGrid } from './grid.ts'
import { findQuotedRequest, noteMarks } from './note.ts'
import { barMarks, generationMarks, laneMarks, rowLinkMarks, speckMarks } from './lanes.ts'
import { compactedLabelMarks, compactedShadeMarks, compactionLineMarks, readLineMarks } from './lines.ts'
import { findApplicationPicture } from './application-pictures.ts'
import {
  findSelectedRow,
  memoryPresence,
  presenceOf,
  type ApplicationPicture,
  type RevisionsPicture,
  type LivePiece,
} from './picture.ts'
import { foldMarks, overflowMarks, rowMarks } from './rows.ts'
import { canceledWatchMarks, cursorMarks, lookupMarks, writeTokenMarks } from './tokens.ts'
import { RADIUS, WEIGHT } from '../../graphics/measures.ts'
import { blendStates, findPhase } from '../../storage/choreography.ts'
import { REVISIONS_CHOREOGRAPHY } from './phases.ts'
import { layoutPieces } from './pieces.ts'
import { HANDLE_HEIGHT, measureRegions, type Regions } from './regions.ts'

/** Draws a member's key index or history: a lane per key, a column per revision, and the db's rows below (README.md). */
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
  const { rowKey, note, title, rows } = regions
  // Without room of its own, a selected row's key takes the note's place.
  const isKeyInNote = rowKey === undefined && rows.height > 0 && findSelectedRow(picture) !== undefined
  return [
    ...(isKeyInNote ? rowKeyMarks(note, picture) : noteMarks(picture)),
    ...(title.height > 0 ? counterMarks(picture) : []),
    ...withRole('index', lanesHeadingMarks(picture)),
    ...(rows.height > 0 ? diskMarks(picture) : []),
    ...(rowKey === undefined ? [] : rowKeyMarks(rowKey, picture)),
    ...emptyMarks(picture),
    ...storeMarks(picture),
  ]
}

/**
 * Draws only the key index and the db's rows, into two boxes of the same `x` and width. A new write sets off from the
 * point that `findEntry` returns for its log index. Labels go on a line of `HANDLE_HEIGHT` below the rows.
 */
export function keyStoreMarks(
  input: CloseUpInput,
  { index, rows }: { readonly index: Box; readonly rows: Box },
  findEntry?: (index: number) => Point | undefined,
): readonly Mark[] {
  const {
    area,
    font: { small },
  } = input.space
  const { inside } = input.context
  const none = { ...index, height: 0 }
  const regions = {
    isHistory: false,
    font: { small, value: small + 1, title: small + 1 },
    area,
    note: none,
    title: none,
    lanes: index,
    rows,
    readY: index.y,
    compactionY: rows.y + rows.height + HANDLE_HEIGHT / 2,
  }
  const context = { ...input.context, inside: inside && { ...inside, canAct: false } }
  const picture = buildPicture({ ...input, context }, regions)
  return picture === null ? [] : storeMarks(picture, findEntry)
}

function storeMarks(
  picture: RevisionsPicture,
  findEntry?: (index: number) => Point | undefined,
): readonly Mark[] {
  const { all, regions } = picture
  return [
    ...all('compactionLine').flatMap((line) => compactedShadeMarks(line, picture)),
    ...withRole('index', [
      ...all('lane').flatMap((lane) => [...laneMarks(lane, picture), ...generationMarks(lane, picture)]),
      ...all('bar').flatMap((bar) => rowLinkMarks(bar, picture)),
      ...all('speck').flatMap((speck) => speckMarks(speck, picture)),
      ...all('bar').flatMap((bar) => barMarks(bar, 'body', picture)),
    ]),
    ...all('compactionLine').flatMap((line) => compactionLineMarks(line, picture)),
    ...all('readLine').flatMap((line) => readLineMarks(line, picture)),
    ...withRole(
      'index',
      all('bar').flatMap((bar) => barMarks(bar, 'text', picture)),
    ),
    ...withRole('db', [
      ...all('row').flatMap((row) => rowMarks(row, picture)),
      ...newerRowsMarks(picture),
      ...all('overflow').flatMap((overflow) => overflowMarks(overflow, picture)),
      ...(regions.rows.height > 0 ? all('fold') : []).flatMap((fold) => [
        ...compactedLabelMarks(fold, picture),
        ...foldMarks(fold, picture),
      ]),
    ]),
    ...all('request').flatMap((request) => [
      ...lookupMarks(request, picture),
      ...canceledWatchMarks(request, picture),
    ]),
    ...all('cursor').flatMap((cursor) => cursorMarks(cursor, picture)),
    ...all('bar').flatMap((bar) => writeTokenMarks(bar, picture, bar.enter && findEntry?.(bar.row.index))),
  ]
}

/** The width in pixels of the counter's label and the gaps around it, at the end of the heading's line. */
const COUNTER_LABEL_WIDTH = 80

/** Returns the font size of the counter's digits and their width, in pixels. */
function measureCounter({ regions: { font }, all }: RevisionsPicture) {
  const size = font.title + 4
  const widths = all('counter').map(({ revision }) =>
    estimateTextWidth(String(revision), size, WEIGHT.bold, true),
  )
  return { size, width: Math.max(0, ...widths) }
}

function lanesHeadingMarks(picture: RevisionsPicture): readonly Mark[] {
  const { t } = picture.context
  const { title, font, isHistory } = picture.regions
  const [name, y] = [t(isHistory ? 'historyTitle' : 'lanesTitle'), title.y + font.title]
  const after = estimateTextWidth(name, font.title, WEIGHT.bold) + 6
  const room = title.width - after - COUNTER_LABEL_WIDTH - measureCounter(picture).width
  const subtitles = title.height > 0 ? t(isHistory ? 'historySubtitle' : 'lanesSubtitle').split('\n') : []
  return [
    textMark('index:title', name, { x: title.x, y, anchor: 'start', size: font.title, weight: WEIGHT.bold }),
    ...fittingLabel('index:subtitle', subtitles, room, {
      x: title.x + after,
      y,
      size: font.title - 1,
      fill: 'i2',
    }),
  ]
}

/** Draws the disk as a band behind the rows, with the db's heading. */
function diskMarks(picture: RevisionsPicture): readonly Mark[] {
  const { context, regions, history } = picture
  const { area, lanes, rows, font } = regions
  const { left = Infinity } = history === null ? {} : measureGrid(history, picture)
  const y = (lanes.y + lanes.height + rows.y) / 2
  const band = { x: area.x - 6, y, width: area.width + 12, height: area.y + area.height + 2 - y }
  const subtitle = context
    .t('rowsSubtitle')
    .split('\n')
    .slice(0, Math.floor(rows.height / (font.small + 3)) - 1)
  const labels = [
    textMark('db:title', context.t('rowsTitle'), {
      x: rows.x,
      y: rows.y + font.title,
      anchor: 'start',
      size: font.title,
      weight: WEIGHT.bold,
    }),
    ...subtitle.flatMap((line, i) =>
      fittingLabel(
        `db:subtitle:${i}`,
        i === 0 ? [line, context.t('rowsSubtitleBrief')] : [line],
        left - rows.x - 2,
        {
          x: rows.x,
          y: rows.y + font.title + (i + 1) * (font.title + 1),
          size: font.title - 2,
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

/** Counts the rows beyond the last column. */
function newerRowsMarks(picture: RevisionsPicture): readonly Mark[] {
  const { context, regions, history } = picture
  const { rows, font, compactionY } = regions
  const n = history === null || rows.height === 0 ? 0 : measureGrid(history, picture).newerRows
  const style = { x: rows.x + rows.width, y: compactionY + 4, anchor: 'end', size: font.small } as const
  return n === 0
    ? []
    : fittingLabel('db:newer', [context.t('newerRows', { n }), `+${n} ›`], rows.width / 3, style)
}

/** Draws the store's revision as a counter that rolls on. */
function counterMarks(picture: RevisionsPicture): readonly Mark[] {
  const {
    context,
    regions: { title, font },
    all,
  } = picture
  const counters = all('counter')
  const [x, y] = [title.x + title.width, title.y + font.title]
  const { size, width } = measureCounter(picture)
  const opacity = clamp(counters.reduce((sum, counter) => sum + presenceOf(counter), 0))
  return withRole('revision', [
    ...fittingLabel('counter:label', [context.t('revisionCounter')], Infinity, {
      x: x - width - 6,
      y,
      anchor: 'end',
      size: font.title - 2,
      opacity,
    }),
    ...counters.flatMap((counter) => {
      const { id, revision, enter, exit } = counter
      const roll = easeCubicInOut(enter?.progress ?? 1) + easeCubicInOut(exit?.progress ?? 0) - 1
      const style = {
        x,
        y: y - 0.6 * size * roll,
        anchor: 'end',
        size,
        mono: true,
        weight: WEIGHT.bold,
      } as const
      const text = String(revision)
      const item = { kind: 'label', text, box: { x: -width, y: -size, width, height: size } } as const
      return presenceOf(counter) > 0
        ? textMark(id, text, {
            ...style,
            opacity: presenceOf(counter),
            item: exit === undefined ? item : undefined,
          })
        : []
    }),
  ])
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
    ...fittingLabel('index:empty', [text], lanes.width, {
      ...boxCenter(lanes),
      anchor: 'middle',
      size: font.title,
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
