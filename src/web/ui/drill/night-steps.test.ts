import { expect, test } from 'vitest'

import type { ConsoleLine } from '../../../model/protocol/view/console.ts'
import type { Input } from '../../../model/input/input.ts'
import { OPENING } from '../../../model/recording/opening.ts'
import { endOf, type Pos } from '../../../model/position.ts'
import { firstAct, nightSteps } from './night-steps.ts'

const at = (at: number): Pos => ({ at, seq: 0 })

test('what went wrong and what was typed are told in order, without lines that only let time pass', () => {
  const lines = ['set members=3', 'wait 5s', 'stop n2', ''].map((text, i) => ({
    text,
    line: i + 1,
    printed: '',
    from: at(i * 10),
    to: at(i * 10),
  }))
  const typed = [
    { text: 'restart n2', apart: false, typedAt: at(90) },
    { text: 'stop n1', apart: true, typedAt: at(80) },
  ] as unknown as readonly ConsoleLine[]
  expect(nightSteps({ lines }, typed)).toEqual([
    { by: 'night', pos: at(20), text: 'stop n2' },
    { by: 'others', pos: at(80), text: 'stop n1' },
    { by: 'you', pos: at(90), text: 'restart n2' },
  ])
})

test('the first step is the first thing behind the alert that did more than ask', () => {
  const asked = (verb: string): Input =>
    ({ kind: 'client', client: 'you', endpoints: ['n1'], request: { verb } }) as unknown as Input
  const inputs = [
    { pos: at(10), input: { kind: 'crash', member: 'n2' } as const },
    { pos: at(30), input: asked('status') },
    { pos: at(40), input: asked('put') },
  ]
  expect(firstAct({ ...OPENING, inputs }, at(20))).toEqual(at(40))
  expect(firstAct({ ...OPENING, inputs }, endOf(40))).toBeNull()
})
