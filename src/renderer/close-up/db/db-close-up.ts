import type { StorageView } from '../../../model/frames/storage.ts'
import { progressIn, type Interval } from '../../graphics/animation.ts'
import { boxCenter, clamp } from '../../graphics/geometry.ts'
import { fadeMarks, type Mark } from '../../graphics/mark.ts'
import { blendStates, findPhase, memoizeLayout } from '../../storage/choreography.ts'
import { factLabel } from '../../storage/piece-marks.ts'
import type { CloseUpInput } from '../input.ts'
import { measureBands, type Bands } from './bands.ts'
import { defragMarks } from './defrag.ts'
import { layoutFile } from './file-layout.ts'
import { fileSizeMarks, fileFooterMarks, stripMarks } from './file.ts'
import { lookupMarks } from './lookup.ts'
import { choreographyOf, findFetchedRevision, listHeldViews, type DbPicture } from './picture.ts'
import { poseOf, type Piece } from './pieces.ts'
import { alarmMarks, quotaLineMarks, quotaRailMarks, writeMarks } from './quota.ts'
import { rowsMarks } from './rows.ts'
import { layoutTree } from './tree-layout.ts'
import { treeMarks } from './tree.ts'

/** How much faster than a defragmentation's first phase the file's footer makes room for the new file. */
const FOOTER_FADE_SPEED = 8
/** As the tree arrives, the write leaves first, and the tree fades in once the file is out of its way. */
const WRITE_FADE_OUT: Interval = { from: 0, to: 0.3 }
const TREE_FADE_IN: Interval = { from: 0.7, to: 1 }

const layoutPieces = memoizeLayout((view: StorageView, bands: Bands): readonly Piece[] => {
  if (view.db === null) return []
  const found = findFetchedRevision(view)
  const pose = { ...poseOf(bands.top), opacity: Number(found !== null) }
  return [
    { kind: 'lookup', id: 'db:lookup', pose },
    ...layoutTree(view.db.pages, found, bands),
    ...layoutFile(view.db, bands),
  ]
})

/** Draws the db close-up: the file's pages against its quota, and for a lookup or a story the `key` bucket's tree above them. */
export function dbCloseUpMarks(input: CloseUpInput): readonly Mark[] {
  const picture = buildPicture(input)
  if (picture === null) {
    const { area, font } = input.space
    return factLabel('db:none', [input.context.t('noDb')], area.width, {
      ...boxCenter(area),
      anchor: 'middle',
      size: font.body,
    })
  }
  const { treePresence, treeOpacity } = picture
  const withTree = (draw: (picture: DbPicture) => readonly Mark[]): readonly Mark[] =>
    treeOpacity === 0 ? [] : fadeMarks(draw(picture), treeOpacity)
  return [
    ...withTree(treeMarks),
    ...withTree(rowsMarks),
    ...fadeMarks(writeMarks(picture), 1 - progressIn(WRITE_FADE_OUT, treePresence)),
    ...fileSizeMarks(picture),
    ...quotaRailMarks(picture),
    ...fileMarks(picture, input),
    ...quotaLineMarks(picture),
    ...alarmMarks(picture),
    ...withTree(lookupMarks),
  ]
}

/** Returns null if the member has no readable db file. */
function buildPicture({ context, space, steps }: CloseUpInput): DbPicture | null {
  const featured = context.layout.closeUps?.find(({ kind }) => kind === 'db')?.partPresence ?? 0
  const layout = layoutPieces(measureBands(space, 1))
  const blend = blendStates(
    steps,
    layout,
    choreographyOf(listHeldViews(steps, context), featured > 0),
    context,
  )
  if (!blend?.view.db) return null
  const treePresence = clamp(Math.max(featured, blend.all('lookup')[0]?.pose.opacity ?? 0))
  return {
    context,
    bands: measureBands(space, treePresence, clamp(blend.all('writeRoom')[0]?.pose.opacity ?? 0)),
    layout,
    blend,
    db: blend.view.db,
    treePresence,
    treeOpacity: progressIn(TREE_FADE_IN, treePresence),
  }
}

function fileMarks(picture: DbPicture, input: CloseUpInput): readonly Mark[] {
  const { transition, progress = 0 } = findPhase(picture.blend, 'rebuild') ?? {}
  const settled = transition?.phases.get('settle') ?? 1
  if (transition === undefined || settled === 1) return [...stripMarks(picture), ...fileFooterMarks(picture)]
  const steps = input.steps.slice(0, input.steps.findLastIndex(({ view }) => view === transition.before) + 1)
  const old = { ...(buildPicture({ ...input, steps }) ?? picture), bands: picture.bands }
  const opacity = Math.max(settled, 1 - clamp(FOOTER_FADE_SPEED * progress))
  return [
    ...defragMarks(picture, old, transition),
    ...fadeMarks(fileFooterMarks(settled > 0 ? picture : old), opacity),
  ]
}
