import { expect, test } from 'vitest'

import { createHealthyTestWorld } from '../../../../../tests/support/worlds.ts'
import { pickDisplayedMember } from './DiskPanel.tsx'

test.each([
  ['the selected member', 4, { kind: 'member', member: 'n3' }, 'n4', 'n3'],
  ['the member of a selected file', 4, { kind: 'file', member: 'n3', path: '', offset: null }, 'n4', 'n3'],
  ['the highlighted member', 4, { kind: 'client', client: 'you' }, 'n4', 'n4'],
  ['the leader if that member is gone', 3, null, 'n4', 'n2'],
  ['the first member without a leader', 1, null, undefined, 'n1'],
] as const)('the panel displays %s', (_, count, selection, highlighted, name) => {
  expect(pickDisplayedMember(createHealthyTestWorld(count), selection, highlighted)).toBe(name)
})
