import { expect, test } from 'vitest'

import type { Flight, MemberView } from '../../../../model/frames/world.ts'
import { createTestFlight, createTestMemberView } from '../../../../../tests/support/worlds.ts'
import { getTranslator } from '../../../../i18n/translator.ts'
import { memberAriaLabel, messageAriaLabel } from './StageHitTargets.tsx'

const t = getTranslator('en')

test.each<[Partial<MemberView>, string]>([
  [{ commit: 17 }, 'n1, follower, term 4, log to 19, commit 17'],
  [{ role: 'leader', status: 'paused' }, 'n1, leader, paused,'],
  [{ role: 'pre-candidate' }, 'n1, pre-candidate,'],
  [{ isVoter: false, isLearner: true }, 'n1, learner,'],
  [{ isVoter: false, status: 'down' }, 'n1, removed,'],
  [{ status: 'down', unstarted: true }, 'n1, not started,'],
  [{ status: 'down' }, 'n1, down, on disk: term 4'],
])('a member with %j is announced as "%s"', (changes, text) => {
  expect(memberAriaLabel(t, createTestMemberView('n1', changes))).toContain(text)
})

test.each<[Partial<Flight>, string]>([
  [{ type: 'MsgApp', index: 9, entries: 3 }, 'append 10–12, n2 to n1, term 4'],
  [{ type: 'MsgAppResp', index: 9 }, 'stored 9, n2 to n1, term 4'],
  [{ type: 'MsgAppResp', reject: true }, 'earlier entries needed, n2 to n1, term 4'],
  [{ type: 'MsgVoteResp', reject: true }, 'vote denied, n2 to n1, term 4'],
  [{ type: 'MsgPreVoteResp', term: 1 }, 'pre-vote granted, n2 to n1, term 1'],
  [{ type: 'MsgHeartbeat', reads: true }, 'read: still leader?, n2 to n1, term 4'],
  [{ type: 'MsgHeartbeatResp' }, 'heartbeat reply, n2 to n1, term 4'],
  [{ type: 'MsgProp', term: 0 }, 'proposal, n2 to n1'],
])('a message with %j is announced as "%s"', (changes, text) => {
  expect(messageAriaLabel(t, createTestFlight(1, changes))).toBe(text)
})
