/** The revision numbers: an axis above the history, or a counter for lanes that have their numbers in dots. */
import { easeCubicInOut } from 'd3'

import { presenceOf } from '../../storage/choreography.ts'
import { clamp } from '../../graphics/geometry.ts'
import { textMark, withRole, type Mark } from '../../graphics/mark.ts'
import { WEIGHT } from '../../graphics/measures.ts'
import { estimateTextWidth } from '../../graphics/text-width.ts'
import { TEXT_MARGIN } from '../../layout/close-up-layout.ts'
import { fittingLabel } from '../../storage/piece-marks.ts'
import { measureScroll } from './bars.ts'
import { measurePadding } from './grid.ts'
import { type RevisionsPicture } from './picture.ts'

/** Numbers the history's columns. The store's current revision stands out, and a new one drops in. */
export function axisMarks(picture: RevisionsPicture): readonly Mark[] {
  const { context, regions, all, history } = picture
  const { lanes, font } = regions
  const [axis, fold] = [all('axis')[0], all('fold')[0]]
  if (axis === undefined || fold === undefined) return []
  const { y, level: hasFold } = axis.pose
  const style = { y, anchor: 'start', size: font.small, fill: 'i2' } as const
  const isLarge = (all('lane')[0]?.pose.height ?? 0) >= 2 * font.body
  const names = [context.t('revisionCounter'), context.t('axisBrief')]
  const foldName = context.t(
    history?.compacted !== 0 && fold.pose.level < 0.5 ? 'compactedSlot' : 'olderSlot',
  )
  return withRole('revision', [
    ...fittingLabel('axis:title', names, fold.pose.x - lanes.x - 4, {
      ...style,
      x: lanes.x,
      opacity: presenceOf(axis),
    }),
    ...fittingLabel('axis:fold', [foldName, '…'], fold.pose.width - measurePadding(fold.pose.width), {
      ...style,
      x: fold.pose.x + measurePadding(fold.pose.width),
      opacity: presenceOf(axis) * clamp(2 * hasFold - 1),
    }),
    ...all('number').flatMap((number) => {
      const { id, revision, pose, enter } = number
      const isCurrent = pose.level > 0.5
      const drop = enter?.phase === 'tick' ? font.body * (1 - easeCubicInOut(enter.progress)) : 0
      const text = String(revision)
      const room = pose.width - measurePadding(pose.width) - TEXT_MARGIN
      const sizes = [
        ...(isCurrent && isLarge ? [font.title] : []),
        ...(isCurrent || isLarge ? [font.body] : []),
      ]
      const size = sizes.find((one) => estimateTextWidth(text, one, WEIGHT.bold, true) <= room) ?? font.small
      return fittingLabel(id, [text], Infinity, {
        ...style,
        x: pose.x + measureScroll(number, picture) + measurePadding(pose.width),
        y: y - drop,
        size,
        mono: true,
        opacity: presenceOf(number),
        ...(isCurrent && { weight: WEIGHT.bold, fill: 'i1' }),
      })
    }),
  ])
}

/** Returns the width in pixels of the counter's digits. */
export function measureCounter({ regions: { font }, all }: RevisionsPicture): number {
  const widths = all('counter').map(({ revision }) =>
    estimateTextWidth(String(revision), font.title, WEIGHT.bold, true),
  )
  return Math.max(0, ...widths)
}

/** Draws the store's revision as a counter that rolls on. */
export function counterMarks(picture: RevisionsPicture): readonly Mark[] {
  const {
    context,
    regions: { title, font },
    all,
  } = picture
  const counters = all('counter')
  const [x, y] = [title.x + title.width, title.y + font.title]
  const [size, width] = [font.title, measureCounter(picture)]
  const opacity = clamp(counters.reduce((sum, counter) => sum + presenceOf(counter), 0))
  return withRole('revision', [
    ...fittingLabel('counter:label', [context.t('revisionCounter')], Infinity, {
      x: x - width - 6,
      y,
      anchor: 'end',
      size: font.small,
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
