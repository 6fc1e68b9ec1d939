import { easeCubicInOut } from 'd3'

import { boxCenter, clamp } from '../../graphics/geometry.ts'
import { fittingLabel, slotMarks } from '../../storage/piece-marks.ts'
import { textMark, type Mark } from '../../graphics/mark.ts'
import { estimateTextWidth } from '../../graphics/text-width.ts'
import type { CloseUpInput } from '../input.ts'
import { clientMarks, findClientBox } from './client.ts'
import { measureGrid } from './grid.ts'
import { noteMarks, resultsMarks } from './gutter.ts'
import { barMarks, laneMarks, rowLinkMarks, speckMarks } from './lanes.ts'
import {
  compactedLabelMarks,
  compactedShadeMarks,
  compactionLineMarks,
  isCounterOnLine,
  readLineMarks,
} from './lines.ts'
import { findApplicationPicture } from './application-pictures.ts'
import { memoryPresence, presenceOf, type RevisionsPicture, type LivePiece } from './picture.ts'
import { foldMarks, overflowMarks, rowMarks } from './rows.ts'
import { canceledWatchMarks, cursorMarks, lookupMarks, readTokenMarks, writeTokenMarks } from './tokens.ts'
import { WEIGHT } from '../../graphics/measures.ts'
import { blendStates, findPhase } from '../../storage/choreography.ts'
import { REVISIONS_CHOREOGRAPHY } from './phases.ts'
import { layoutPieces } from './pieces.ts'
import { measureBareRegions, measureRegions } from './regions.ts'
import { isFeatured } from '../../shared/emphasis.ts'

/** Draws a member's key history: a lane per key, a column per revision, and the db's rows below (README.md). */
export function revisionsCloseUpMarks(input: CloseUpInput): readonly Mark[] {
  const picture = buildPicture(input)
  if (picture === null) return []
  if (picture.application !== undefined)
    return [...counterMarks(picture), ...emptyMarks(picture), ...picture.application.draw(picture)]
  const { all } = picture
  const [hasRows, client] = [picture.regions.rows.height > 0, findClientBox(picture)]
  return [
    ...(isCounterOnLine(picture) || picture.regions.isBare ? [] : counterMarks(picture)),
    ...(client === null ? [...resultsMarks(picture), ...noteMarks(picture)] : clientMarks(client, picture)),
    ...all('compactionLine').flatMap((line) => compactedShadeMarks(line, picture)),
    ...(hasRows ? headingMarks(picture) : []),
    ...emptyMarks(picture),
    ...all('lane').flatMap((lane) => laneMarks(lane, picture)),
    ...all('bar').flatMap((bar) => rowLinkMarks(bar, picture)),
    ...all('speck').flatMap((speck) => speckMarks(speck, picture)),
    ...all('bar').flatMap((bar) => barMarks(bar, 'body', picture)),
    ...all('compactionLine').flatMap((line) => compactionLineMarks(line, picture)),
    ...all('readLine').flatMap((line) => readLineMarks(line, picture)),
    ...all('bar').flatMap((bar) => barMarks(bar, 'text', picture)),
    ...all('row').flatMap((row) => rowMarks(row, picture)),
    ...all('overflow').flatMap((overflow) => overflowMarks(overflow, picture)),
    ...(hasRows ? all('fold') : []).flatMap((fold) => [
      ...compactedLabelMarks(fold, picture),
      ...foldMarks(fold, picture),
    ]),
    ...all('request').flatMap((request) => [
      ...lookupMarks(request, picture),
      ...canceledWatchMarks(request, picture),
    ]),
    ...all('cursor').flatMap((cursor) => cursorMarks(cursor, picture)),
    ...all('bar').flatMap((bar) => writeTokenMarks(bar, picture)),
    ...all('readLine').flatMap((line) => readTokenMarks(line, picture)),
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

function headingMarks(picture: RevisionsPicture): readonly Mark[] {
  const { context, regions, history } = picture
  const { title, rows, font, density, isBare } = regions
  const style = { x: title.x, anchor: 'start', size: font.title, weight: WEIGHT.bold } as const
  const [name, y] = [context.t('lanesTitle'), title.y + font.title]
  const after = estimateTextWidth(name, font.title, WEIGHT.bold) + 6
  const room = title.width - after - COUNTER_LABEL_WIDTH - measureCounter(picture).width
  const subtitle = context
    .t(density === 'narrow' || isBare ? 'rowsSubtitleBrief' : 'rowsSubtitle')
    .split('\n')
  const size = isBare ? font.small : font.value - 1
  const newerRows = history === null ? 0 : measureGrid(history, picture).newerRows
  const newer = {
    x: rows.x + rows.width,
    y: regions.compactionY + 4,
    anchor: 'end',
    size: font.small,
  } as const
  return [
    textMark('index:title', name, { ...style, y }),
    ...fittingLabel('index:subtitle', [context.t(isBare ? 'lanesSubtitleBrief' : 'lanesSubtitle')], room, {
      ...(isBare ? { x: title.x, y: y + font.title + 2 } : { x: title.x + after, y }),
      size: font.title - 2,
    }),
    textMark('db:title', context.t('rowsTitle'), { ...style, y: rows.y + font.title }),
    ...subtitle.map((line, i) =>
      textMark(`db:subtitle:${i}`, line, {
        x: title.x,
        y: rows.y + font.title + (i + 1) * (size + 4),
        anchor: 'start',
        size,
        fill: 'i3',
      }),
    ),
    ...fittingLabel(
      'db:newer',
      newerRows > 0 ? [context.t('newerRows', { n: newerRows }), `+${newerRows} ›`] : [],
      rows.width / 4,
      newer,
    ),
  ]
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
  return [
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
    ...fittingLabel('index:empty', [text], lanes.width, {
      ...boxCenter(lanes),
      anchor: 'middle',
      size: font.title,
      opacity,
    }),
  ]
}

function buildPicture(input: CloseUpInput): RevisionsPicture | null {
  const { context, space, steps } = input
  const newest = steps.at(-1)?.view.revisions
  const application = findApplicationPicture(newest?.application?.name)
  if (newest?.application !== undefined && application === undefined) return null
  const viewpoint = {
    regions:
      (newest && application?.measureRegions(input, newest)) ??
      (context.emphasis.isBare
        ? measureBareRegions(space, isFeatured(context, 'db-rows'))
        : measureRegions(space)),
    measureGrid: application?.measureGrid,
    key: context.inside?.key ?? null,
    line: context.inside?.line ?? null,
    upcomingRevisions: context.emphasis.upcomingRevisions,
  }
  const blend = blendStates(steps, layoutPieces(viewpoint), REVISIONS_CHOREOGRAPHY, context)
  if (blend === null) return null
  const picture = { ...viewpoint, ...blend, context, application, history: blend.view.revisions }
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
