import { easeCubicInOut } from 'd3'

import type { StorageStep } from '../../../model/frames/storage.ts'
import { progressIn, type Interval } from '../../graphics/animation.ts'
import { clamp, ORIGIN, type Box } from '../../graphics/geometry.ts'
import type { Transition } from '../../storage/choreography.ts'
import { fittingLabel, formatSize, slotMarks } from '../../storage/piece-marks.ts'
import { transformMarks, type Mark } from '../../graphics/mark.ts'
import { cellMarks, currentMetaMarks, lerpBox, stripMarks } from './file.ts'
import type { Phase, DbPicture } from './picture.ts'
import type { Piece } from './pieces.ts'
import { WEIGHT } from '../../graphics/measures.ts'

const OLD_FILE_FADE_OUT: Interval = { from: 0.15, to: 0.55 }
const NEW_FILE_RISE: Interval = { from: 0.5, to: 1 }
/** The share of the `rebuild` phase in which one page is copied. */
const COPY_SHARE = 0.35
/** The gap in pixels between the two files. */
const FILE_GAP = 6
const RECENT_MICROS = 1_000_000

/**
 * Draws a defragmentation in place of the strip. The live pages are copied into a new file below the old one, on the same
 * scale, and it then takes the old one's place. `old` is the picture without the defragmentation.
 */
export function defragMarks(
  picture: DbPicture,
  old: DbPicture,
  { before, after, phases }: Transition<Phase>,
): readonly Mark[] {
  const { layout, bands, context } = picture
  const [rebuilt, replaced] = [phases.get('rebuild') ?? 1, phases.get('replace') ?? 1]
  const [sources, pieces] = [[...layout(before).values()], [...layout(after).values()]]
  const [oldCells, cells] = [sources.filter(isKind('cell')), pieces.filter(isKind('cell'))]
  const [first = bands.strip, second = first] = oldCells.map(({ pose }) => pose)
  const scale = (after.db?.pages.pagesPerCell ?? 1) / (before.db?.pages.pagesPerCell ?? 1)
  const boxBelow = (i: number): Box => ({
    ...first,
    x: first.x + i * scale * (second.x - first.x),
    y: bands.below.y + FILE_GAP,
    width: scale * first.width,
  })
  const risen = easeCubicInOut(progressIn(NEW_FILE_RISE, replaced))
  const contents = pieces.filter(isKind('content'))
  const newFile = cells.flatMap(({ id, page, pose }, i) => {
    const content = contents.find((one) => one.page === page)
    const copied = clamp((rebuilt - ((1 - COPY_SHARE) * i) / cells.length) / COPY_SHARE)
    const source = content && findSource(content, contents, sources.filter(isKind('content')))
    const box = lerpBox(
      lerpBox(source?.pose ?? boxBelow(i), boxBelow(i), easeCubicInOut(copied)),
      pose,
      risen,
    )
    return transformMarks(cellMarks(content?.id ?? id, page, content?.use ?? 'free', box, true, picture), {
      ...ORIGIN,
      opacity: clamp(5 * copied),
    })
  })
  const end = boxBelow(cells.length)
  const label = fittingLabel(
    'db:new-file',
    [context.t('newFile', { size: formatSize(after.db?.bytes ?? 0) })],
    bands.strip.x + bands.strip.width - end.x - 8,
    {
      x: end.x + 8,
      y: end.y + end.height / 2 + 5,
      size: bands.font.note,
      weight: WEIGHT.bold,
      fill: 'i1',
      opacity: clamp(4 * rebuilt - 3) * (1 - clamp(4 * risen)),
    },
  )
  // The space that the file has given back stays outlined for a moment.
  const [oldEnd, newEnd] = [
    boxBelow(oldCells.length / scale).x,
    (cells.at(-1)?.pose.x ?? 0) + (cells.at(-1)?.pose.width ?? 0) + FILE_GAP,
  ]
  const returned = { ...first, x: newEnd, width: oldEnd - newEnd - FILE_GAP }
  const outlined = returned.width > 0 ? risen * (1 - (phases.get('settle') ?? 1)) : 0
  const oldFile = stripMarks(old).map((mark) => ({ ...mark, id: `old:${mark.id}`, item: undefined }))
  return [
    ...transformMarks(oldFile, { ...ORIGIN, opacity: 1 - progressIn(OLD_FILE_FADE_OUT, replaced) }),
    ...slotMarks('db:returned', returned, outlined),
    ...newFile,
    ...label,
    ...pieces
      .filter(isKind('current'))
      .flatMap((current) =>
        transformMarks(currentMetaMarks(current), { ...ORIGIN, opacity: phases.get('settle') ?? 1 }),
      ),
  ]
}

export function findRecentDefrag(steps: readonly StorageStep[], now: number): DbPicture['defragmented'] {
  const i = steps.findLastIndex(
    ({ pos, causes }) => now - pos.at < RECENT_MICROS && causes.includes('defragmented'),
  )
  const [before, after] = [steps[i - 1]?.view.db?.bytes, steps[i]?.view.db?.bytes]
  return before === undefined || after === undefined || before === after ? null : { before, after }
}

function isKind<K extends Piece['kind']>(kind: K) {
  return (piece: Piece): piece is Extract<Piece, { kind: K }> => piece.kind === kind
}

/** Pairs a new page with an old one of the same use, in file order. etcd copies rows, so the pairing is only a picture. */
function findSource(
  page: Piece<'content'>,
  pages: readonly Piece<'content'>[],
  oldPages: readonly Piece<'content'>[],
): Piece<'content'> | undefined {
  const isAlike = ({ use }: Piece<'content'>): boolean => use === page.use
  const candidates = oldPages.filter(isAlike)
  return candidates[pages.filter(isAlike).indexOf(page)] ?? candidates.at(-1)
}
