import { easeCubicInOut } from 'd3'

import type { RowRevision } from '../../../model/frames/storage.ts'
import {
  boxCenter,
  boxPath,
  clamp,
  inflateBox,
  lerpPoint,
  ORIGIN,
  type Box,
  type Point,
} from '../../graphics/geometry.ts'
import { findPhase } from '../../storage/choreography.ts'
import { elide, fadeInOut, tokenMarks } from '../../storage/piece-marks.ts'
import { fadeMarks, shapeMark, transformMarks, type Mark } from '../../graphics/mark.ts'
import { centeredLabel, findFetchedRevision, type DbPicture } from './picture.ts'
import { formatRevision } from './pieces.ts'
import { covers, findLeaf, pieceIdOf } from './tree-layout.ts'
import { bottomOf, edgePath, findEdgeEnd, topBoxesOf } from './tree.ts'
import { RADIUS, STROKE, WEIGHT } from '../../graphics/measures.ts'

const HIGHLIGHT = { stroke: 'i1', width: STROKE.highlight } as const
/** The share of each hop that the token travels. It rests for the remainder. */
const TRAVEL_SHARE = 0.7

/** A place that a lookup visits, and the edge that leads there. */
interface Stop {
  readonly box: Box
  readonly edge: string
}

/** Draws a read: the key index gives a revision, which descends to its row. The path stays while the read is recent. */
export function lookupMarks(picture: DbPicture): readonly Mark[] {
  const { blend, bands, context } = picture
  const ending = blend.transitions.findLast(({ before, after }) => before.memory?.read && !after.memory?.read)
  const view = blend.view.memory?.read ? blend.view : ending?.before
  const [read, revision] = [view?.memory?.read, view && findFetchedRevision(view)]
  if (!read || !revision) return []
  const label = formatRevision(revision)
  const { top, isNarrow, font } = bands
  const { root } = topBoxesOf(bands)
  const x = root.x + root.width + (isNarrow ? 6 : 60)
  const card = { ...top, x, width: Math.min(300, top.x + top.width - x) }
  const key = elide(read.key, isNarrow ? 48 : 110, font.small)
  const texts = [context.t('indexAnswer', { key, revision: label }), `${key} → ${label}`, label]
  const stops = listStops(picture, revision)
  const progress = findPhase(blend, 'descend')?.progress ?? 1
  const hops = progress * stops.length
  const marks = [
    shapeMark('db:lookup', boxPath(card, RADIUS.large), {
      fill: 'bg2',
      ...HIGHLIGHT,
      width: 1.5,
      item: { kind: 'callout', text: texts[0] ?? '', box: card },
    }),
    ...centeredLabel('db:lookup:label', texts, card, {
      size: font.small,
      weight: WEIGHT.bold,
    }),
    ...stops.flatMap(({ box, edge }, i) => {
      const opacity = clamp((hops - i) / TRAVEL_SHARE) ** 2
      return opacity > 0
        ? shapeMark(`db:lookup:${i}`, edge + boxPath(inflateBox(box, 0.5), RADIUS.medium), {
            ...HIGHLIGHT,
            opacity,
          })
        : []
    }),
    ...transformMarks(tokenMarks('db:lookup:token', label), {
      ...travel([card, ...stops.map(({ box }) => box)], hops),
      opacity: fadeInOut(progress, 14),
    }),
  ]
  const opacity =
    view === blend.view
      ? clamp(3 * (findPhase(blend, 'index')?.progress ?? 1))
      : 1 - (ending?.phases.get('settle') ?? 1)
  return fadeMarks(marks, opacity)
}

/** Lists the root bucket, one pointer in each branch, and the row. A row in the open transaction is read directly. */
function listStops(picture: DbPicture, revision: RowRevision): readonly Stop[] {
  const { blend, bands, db } = picture
  const row = blend.all('row').find(({ id }) => id === `db:row:${formatRevision(revision)}`)
  const leaf = findLeaf(db.pages, revision)
  if (row === undefined) return []
  if (leaf === undefined) return [{ box: row.pose, edge: '' }]
  const { root } = topBoxesOf(bands)
  const path = db.pages.tree.filter((page) => covers(page, leaf.firstLeaf)).map(pieceIdOf)
  const stops: Stop[] = [{ box: root, edge: '' }]
  let edge = edgePath(bottomOf(root), blend.all('trunk')[0]?.pose ?? bottomOf(root))
  for (const child of path.slice(1)) {
    const pointer = blend.all('pointer').find(({ target, exit }) => target === child && !exit)
    if (pointer === undefined) continue
    stops.push({ box: pointer.pose, edge })
    edge = edgePath(bottomOf(pointer.pose), findEdgeEnd(pointer, picture) ?? bottomOf(pointer.pose))
  }
  return [...stops, { box: row.pose, edge }]
}

/** Returns the token's position after `hops` moves from box to box. It rests on their lower edges, clear of their labels. */
function travel(boxes: readonly Box[], hops: number): Point {
  const [from, to = from] = boxes
    .slice(Math.floor(hops))
    .map((box) => ({ x: boxCenter(box).x, y: box.y + box.height + 10 }))
  const share = easeCubicInOut(clamp((hops % 1) / TRAVEL_SHARE))
  return lerpPoint(from ?? ORIGIN, to ?? ORIGIN, share)
}
