import { expect, test } from 'vitest'

import type { ConsoleLine } from '../../../model/protocol/view/console.ts'
import type { Input } from '../../../model/input/input.ts'
import { DEFAULT_RECORDING } from '../../../model/recording/default-recordings.ts'
import { posAtEndOfInstant, type Pos } from '../../../model/position.ts'
import { findFirstMutatingInputPos, buildIncidentTimeline } from './incident-timeline.ts'

const at = (at: number): Pos => ({ at, seq: 0 })

test('lists faults and typed commands in order, without setup and wait lines', () => {
  const lines = ['set members=3', 'wait 5s', 'stop n2', ''].map((text, i) => ({
    text,
    line: i + 1,
    printed: '',
    from: at(i * 10),
    to: at(i * 10),
  }))
  const typed = [
    { text: 'restart n2', fromScript: false, typedAt: at(90) },
    { text: 'stop n1', fromScript: true, typedAt: at(80) },
  ] as unknown as readonly ConsoleLine[]
  expect(buildIncidentTimeline({ lines }, typed)).toEqual([
    { by: 'incident', pos: at(20), text: 'stop n2' },
    { by: 'others', pos: at(80), text: 'stop n1' },
    { by: 'you', pos: at(90), text: 'restart n2' },
  ])
})

test('the first action is the first input after the alert that is not read-only', () => {
  const request = (verb: string): Input =>
    ({ kind: 'client', client: 'you', endpoints: ['n1'], request: { verb } }) as unknown as Input
  const inputs = [
    { pos: at(10), input: { kind: 'crash', member: 'n2' } as const },
    { pos: at(30), input: request('status') },
    { pos: at(40), input: request('put') },
  ]
  expect(findFirstMutatingInputPos({ ...DEFAULT_RECORDING, inputs }, at(20))).toEqual(at(40))
  expect(findFirstMutatingInputPos({ ...DEFAULT_RECORDING, inputs }, posAtEndOfInstant(40))).toBeNull()
})
