import { expect, test } from 'vitest'

import { shapeMark, textMark } from './graphics/mark.ts'
import { marksToSvgElements } from './to-svg-string.ts'

const toSvg = (marks: Parameters<typeof marksToSvgElements>[0], minify = false) =>
  marksToSvgElements(marks, (token) => token, minify)

test('an element has its mark’s pose and paint, and escaped text', () => {
  const paint = {
    x: 1,
    y: 2,
    rotate: 30,
    scale: 2,
    opacity: 0.5,
    stroke: 'i1',
    width: 3,
    dash: [4, 5],
  } as const
  expect(toSvg([shapeMark('a', 'M0 0', paint)])).toBe(
    '<path id="a" fill="none" stroke="i1" stroke-width="3" stroke-dasharray="4 5" d="M0 0" opacity="0.5" transform="translate(1 2) rotate(30) scale(2)"/>',
  )
  expect(toSvg([textMark('', '<"&">', {})])).toMatch(/anchor="middle".*>&lt;&quot;&amp;&quot;&gt;<\/text>$/)
})

test('a round shape has round caps and joins, as on the stage', () => {
  expect(toSvg([shapeMark('', 'M0 0h9v9', { stroke: 'i1', round: true })])).toContain(
    'stroke-linecap="round" stroke-linejoin="round"',
  )
})

test('minifying rounds paths, and drops IDs and invisible marks', () => {
  const marks = [
    shapeMark('a', 'M1.26 0', { fill: 'i1' }),
    shapeMark('b', 'M0 0', {}),
    textMark('c', 'c', { opacity: 0 }),
  ]
  expect(toSvg(marks, true)).toBe('<path fill="i1" d="M1.3 0"/>')
})
