import { expect, test } from 'vitest'

import { CLUSTER_VIEW, LOGS_VIEW, VIEW_NAMES, createView, withMember } from './view.ts'

test.each(VIEW_NAMES)('a member opened from the %s view keeps its close-up, and closes again', (kind) => {
  const from = createView(kind, 'n1')
  const opened = withMember(withMember(from, 'n2'), 'n3')
  expect(opened).toMatchObject({ kind: from.member === null ? 'inside' : kind, member: 'n3' })
  expect(withMember(opened, null)).toEqual(kind === 'logs' ? LOGS_VIEW : CLUSTER_VIEW)
})

test('closing leaves a view without a member as it is', () => {
  expect(withMember(createView('sequence'), null).kind).toBe('sequence')
})
