import { expect, test } from 'vitest'

import { getTranslator } from '../../../../i18n/translator.ts'
import { createTestWorld, createHealthyTestWorld } from '../../../../../tests/support/worlds.ts'
import { getLinkActions, getMessageActions } from './stage-actions.ts'
import { createPartitionFault } from '../../../session/fault-inputs.ts'

const t = getTranslator('en')

test("a link's first action cuts both directions, and a cut link can be restored", () => {
  const connected = createHealthyTestWorld(3)
  expect(getLinkActions('n1', 'n3', connected, t)[0]).toMatchObject({
    label: 'Cut both',
    inputs: [
      { kind: 'cut', from: 'n1', to: 'n3' },
      { kind: 'cut', from: 'n3', to: 'n1' },
    ],
  })
  const half = createTestWorld(connected.members, {
    links: { groups: null, cuts: [{ from: 'n1', to: 'n3' }], lossPermille: 0 },
  })
  expect(getLinkActions('n1', 'n3', half, t).map(({ label }) => label)).toEqual([
    'Restore link',
    'Restore n1 → n3',
    'Cut n3 → n1',
  ])
})

test('a partition separates the picked members from all the others', () => {
  expect(createPartitionFault(createHealthyTestWorld(5), ['n2', 'n4'])).toEqual({
    kind: 'partition',
    groups: [
      ['n1', 'n3', 'n5'],
      ['n2', 'n4'],
    ],
  })
})

test('every action on a message sends the input that its label names', () => {
  expect(getMessageActions(9, t).map(({ label, inputs }) => [label, ...inputs])).toEqual([
    ['Drop', { kind: 'drop', message: 9 }],
    ['Duplicate', { kind: 'duplicate', message: 9 }],
    ['Delay 50 ms', { kind: 'delay', message: 9, micros: 50_000 }],
  ])
})
