import { expect, onTestFinished, test } from 'vitest'

import { createTestRecording } from '../../../tests/support/runs.ts'
import { driveSession } from '../../../tests/support/session-driver.ts'
import { buildApiStateSnapshot } from './snapshot.ts'
import { parseUrlHash } from './url-state.ts'
import { verifyLinkFingerprint } from './verify-link.ts'

test('after a crash, the state shows the member as down, and an earlier link’s fingerprint no longer matches', async () => {
  const at = { at: 2_000_000, seq: 0 }
  const { session } = await driveSession({
    recording: createTestRecording([], 1),
    at,
    play: false,
    pageUrl: 'https://example.org/',
  })
  onTestFinished(() => session.dispose())
  const { state: link } = parseUrlHash(new URL(session.link()).hash)
  const observe = () => {
    verifyLinkFingerprint(session, link)
    return { ...buildApiStateSnapshot(session, []), error: session.store.getState().notice?.error?.why }
  }
  const n1 = { name: 'n1', term: 2, lastIndex: 4 }
  expect(observe()).toMatchObject({
    members: [{ ...n1, role: 'leader', alive: true }],
    step: null,
    error: undefined,
  })
  await session.act({ kind: 'crash', member: 'n1' })
  expect(observe()).toMatchObject({
    members: [{ ...n1, role: 'down', alive: false }],
    error: 'replay-mismatch',
  })
})
