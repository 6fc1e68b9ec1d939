import { boxPath } from '../../geometry.ts'
import { shapeMark, type Mark } from '../../mark.ts'
import type { CloseUpScene } from '../scene.ts'

export function walCloseUpMarks({ space }: CloseUpScene): readonly Mark[] {
  return [shapeMark('wal', boxPath(space.area), { stroke: 'l2' })]
}
