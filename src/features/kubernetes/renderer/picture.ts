import type { Mark } from '../../../renderer/graphics/mark.ts'
import { textMark } from '../../../renderer/graphics/mark.ts'
import { barMarks } from '../../../renderer/close-up/revisions/bars.ts'
import { speckMarks } from '../../../renderer/close-up/revisions/lanes.ts'
import { compactedShadeMarks, lineMarks } from '../../../renderer/close-up/revisions/lines.ts'
import type { ApplicationPicture, RevisionsPicture } from '../../../renderer/close-up/revisions/picture.ts'
import { controlPlaneMarks, exchangeTokenMarks } from './control-plane.ts'
import { objectLaneMarks } from './object-lanes.ts'
import { panelMarks } from './panel.ts'
import { OBJECT_KEY_PREFIX } from '../../../model/stored-objects.ts'
import { APPLICATION_NAME } from '../model/constants.ts'
import { measureObjectGrid, measureObjectRegions } from './layout.ts'
import { describeRevision } from './change-text.ts'
import { getLanguagePack } from '../../../i18n/translator.ts'

export const kubernetes: ApplicationPicture = {
  name: APPLICATION_NAME,
  measureRegions: measureObjectRegions,
  measureGrid: measureObjectGrid,
  draw,
  describeRevision,
  labelBackground: (n, lang) => getLanguagePack(lang).kubernetes.showBackground({ n }),
}

/** Draws the control plane, a lane per object, and a terminal. */
function draw(picture: RevisionsPicture): readonly Mark[] {
  const { all, regions } = picture
  const { title, font } = regions
  const hasControlPlane = title.y > regions.area.y
  const style = {
    x: title.x,
    y: title.y + font.title,
    anchor: 'start',
    size: font.small + 1,
    mono: true,
  } as const
  return [
    textMark('index:title', OBJECT_KEY_PREFIX, { ...style, fill: 'i3' }),
    ...(hasControlPlane ? controlPlaneMarks(picture) : []),
    ...panelMarks(picture),
    ...all('compactionLine').flatMap((line) => compactedShadeMarks(line, picture)),
    ...all('lane').flatMap((lane) => objectLaneMarks(lane, picture)),
    ...all('speck').flatMap((speck) => speckMarks(speck, picture)),
    ...all('bar').flatMap((bar) => barMarks(bar, 'body', picture)),
    ...lineMarks(picture),
    ...all('bar').flatMap((bar) => barMarks(bar, 'text', picture)),
    ...(hasControlPlane ? exchangeTokenMarks(picture) : []),
  ]
}
