import { expect, onTestFinished, test } from 'vitest'

import { driveSession } from '../../../../tests/support/session-driver.ts'
import { renderHook } from '../../../../tests/support/static-session.tsx'
import { useRepairLinks } from './CaptionLinks.tsx'

const ADD = 'etcdctl member add n6 --peer-urls=http://127.0.0.1:62380'

test.each([
  [['crash n4'], ['Bring n4 back']],
  [['crash n4', 'wipe n4'], ['Bring n2 back']],
  [['crash n4', 'wipe n1', 'wipe n2', 'wipe n4'], []],
  [[ADD], ['Bring n1 back and retry', 'Remove n1']],
  [['wipe n1', ADD], ['Remove n1']],
])('with n1 and n2 down, %j offers %j', async (lines, links) => {
  const { session } = await driveSession({ play: false })
  onTestFinished(() => session.dispose())
  for (const line of ['crash n1', 'crash n2', ...lines]) await session.runLine(line, false)
  // On a server, zustand renders the initial state.
  session.store.getInitialState = session.store.getState
  expect(renderHook(useRepairLinks, session).map(({ label }) => label)).toEqual(links)
})
