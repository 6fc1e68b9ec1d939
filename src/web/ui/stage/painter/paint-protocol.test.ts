import { expect, test } from 'vitest'

import { shapeMark } from '../../../../renderer/graphics/mark.ts'
import { applyDelta, diffDrawings } from './paint-protocol.ts'

test('only marks that look different are sent, and the worker restores the drawing in its order', () => {
  const dot = (id: string, x: number) => shapeMark(id, 'M0 0h1', { x })
  const [a, b, c, movedB] = [dot('a', 0), dot('b', 1), dot('c', 2), dot('b', 5)]
  const delta = diffDrawings([a, b, c], [c, movedB, dot('a', 0)])
  expect(delta).toEqual([2, movedB, 0])
  expect(applyDelta(structuredClone([a, b, c]), structuredClone(delta))).toEqual([c, movedB, a])
})
