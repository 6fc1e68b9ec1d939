import { boxPath } from '../../geometry.ts'
import { shapeMark, type Mark } from '../../mark.ts'
import type { CloseUpScene } from '../scene.ts'

export function revisionsCloseUpMarks({ space }: CloseUpScene): readonly Mark[] {
  return [shapeMark('revisions', boxPath(space.area), { stroke: 'l2' })]
}
