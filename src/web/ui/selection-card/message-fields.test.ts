import { expect, test } from 'vitest'

import type { MessageDetails } from '../../../model/panels/message.ts'
import { selectionCard as texts } from '../../../i18n/en/views.ts'
import { describeFate, describeMessage } from './message-fields.ts'

const SENT = {
  from: 'n2',
  to: 'n1',
  at: 1_000_000,
  term: 4,
  index: 9,
  logTerm: 3,
  commit: 8,
  entries: 2,
  reject: false,
}
const message = (sent: object, fate?: object) =>
  ({
    sent: { ...SENT, ...sent },
    entries: [{ index: 10 }],
    rejectHint: 6,
    snapshot: { index: 7, term: 2 },
    fate,
  }) as unknown as MessageDetails

test.each([
  [
    'MsgApp',
    false,
    'AppendEntries: term=4 leaderId=n2 prevLogIndex=9 prevLogTerm=3 entries=10\nand 1 more leaderCommit=8',
  ],
  ['MsgAppResp', false, 'AppendEntries reply: term=4 success=true Index=9'],
  ['MsgAppResp', true, 'AppendEntries reply: term=4 success=false Index=9 RejectHint=6 LogTerm=3'],
  ['MsgVote', false, 'RequestVote: term=4 candidateId=n2 lastLogIndex=9 lastLogTerm=3'],
  ['MsgVoteResp', true, 'RequestVote reply: term=4 voteGranted=false'],
  ['MsgPreVoteResp', false, 'PreVote reply: term=4 voteGranted=true'],
  ['MsgHeartbeat', false, 'Heartbeat: term=4 leaderId=n2 leaderCommit=8'],
  ['MsgSnap', false, 'InstallSnapshot: term=4 leaderId=n2 lastIncludedIndex=7 lastIncludedTerm=2'],
  ['MsgTimeoutNow', false, 'TimeoutNow: Term=4'],
])('%s with Reject %s has the names of the Raft paper, or a note', (type, reject, expected) => {
  const { name, fields, note } = describeMessage(message({ type, reject }), texts, ({ index }) => `${index}`)
  expect(`${name}: ${fields.map(([paper, etcd, value]) => `${paper ?? etcd}=${value}`).join(' ')}`).toBe(
    expected,
  )
  expect(note === null).toBe(/^(AppendEntries|RequestVote|InstallSnapshot)/.test(expected))
})

test.each([
  [{ kind: 'not-sent' }, 'That happens at 1.000 s.'],
  [{ kind: 'in-flight', arrivesAt: 1_015_000, isDoomed: false }, 'it reaches n1 at 1.015 s.'],
  [{ kind: 'in-flight', arrivesAt: 1_015_000, isDoomed: true }, 'it will not reach n1.'],
  [{ kind: 'dropped', why: 'cut' }, 'from n2 to n1 was cut.'],
  [{ kind: 'reached-client', completesRequest: true }, 'It completes n1’s request.'],
  [
    {
      kind: 'delivered',
      reaction: {
        kind: 'message-ignored',
        member: 'n1',
        from: 'n2',
        type: 'MsgAppResp',
        why: 'unknown-sender',
      },
    },
    'n1 ignores n2’s reply. n2 is not in its configuration.',
  ],
])('the fate %j reads "%s"', (fate, text) => {
  expect(describeFate(message({}, fate), texts, 'en')).toContain(text)
})
