import { boxPath } from '../../geometry.ts'
import { shapeMark, type Mark } from '../../mark.ts'
import type { CloseUpScene } from '../scene.ts'

export function dbCloseUpMarks({ space }: CloseUpScene): readonly Mark[] {
  return [shapeMark('db', boxPath(space.area), { stroke: 'l2' })]
}
