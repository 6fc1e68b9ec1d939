/** Draws what all files share: a name with pale leading zeros, and the outline of the selected one. */
import { FILE_NAME_PADDING } from '../../../i18n/text-part.ts'
import { boxPath, inflateBox, type Box, type Point } from '../../graphics/geometry.ts'
import { shapeMark, textMark, type ColorToken, type Mark } from '../../graphics/mark.ts'
import { RADIUS, STROKE, WEIGHT } from '../../graphics/measures.ts'
import type { InsideOptions } from '../../shared/input.ts'
import type { WalPicture } from './picture.ts'

/** Splits a name so that every second run is zeros. */
const ZEROS = new RegExp(`(${FILE_NAME_PADDING.source})`)

/** Draws a name from the start of its baseline. */
export function fileNameMarks(
  id: string,
  name: string,
  { x, y }: Point,
  colors: Readonly<Record<'digits' | 'zeros', ColorToken>>,
  { geometry: { font, nameCharWidth } }: WalPicture,
): readonly Mark[] {
  const runs = name.split(ZEROS)
  return runs.flatMap((text, i) => {
    const isZeros = i % 2 === 1
    if (text === '') return []
    return textMark(`${id}:run:${i}`, text, {
      x: x + nameCharWidth * runs.slice(0, i).join('').length,
      y,
      size: font.small,
      mono: true,
      anchor: 'start',
      weight: isZeros ? WEIGHT.regular : WEIGHT.bold,
      fill: isZeros ? colors.zeros : colors.digits,
    })
  })
}

/** Outlines a file's box if that file is selected. */
export function selectedFileMarks(
  id: string,
  { member, path }: NonNullable<InsideOptions['file']>,
  box: Box,
  { context: { inside } }: WalPicture,
  radius: number = RADIUS.medium,
): readonly Mark[] {
  if (inside?.file?.member !== member || inside.file.path !== path) return []
  const outline = boxPath(inflateBox(box, 2.5), radius + 2.5)
  return [shapeMark(`${id}:selected`, outline, { stroke: 'i1', width: STROKE.highlight })]
}
