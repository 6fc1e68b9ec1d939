import { expect, onTestFinished, test, vi } from 'vitest'

import { driveSession } from '../../../../tests/support/session-driver.ts'
import { CLUSTER_VIEW, withMember } from '../../../model/view.ts'
import type { Session } from '../session.ts'

async function openPausedSession(): Promise<Session> {
  const { session } = await driveSession({ play: false })
  onTestFinished(() => session.dispose())
  return session
}

test('subscribers never see an opened member that does not exist', async () => {
  const session = await openPausedSession()
  const seen: unknown[] = []
  session.store.subscribe(({ view }) => seen.push(view.stage.member))
  session.setView({ stage: withMember(CLUSTER_VIEW, 'n9') })
  expect(seen).toEqual([session.store.getState().moment?.world.cluster.leader])
})

test('a command from a subscriber starts after every subscriber has seen the change', async () => {
  const session = await openPausedSession()
  const seen: unknown[] = []
  const stop = session.store.subscribe(() => (stop(), session.chooseSpeed(10)))
  session.store.subscribe(({ playback }) => seen.push(playback.speed))
  session.setView({ theme: 'dark' })
  expect(seen).toEqual(['auto'])
  await session.settled()
  expect(seen.at(-1)).toBe(10)
})

test('a subscriber that changes the store is reported', async () => {
  const session = await openPausedSession()
  const error = vi.spyOn(console, 'error').mockImplementation(() => undefined)
  onTestFinished(() => error.mockRestore())
  const stop = session.store.subscribe(() => (stop(), session.setView({ theme: 'light' })))
  session.setView({ theme: 'dark' })
  expect(error).toHaveBeenCalledExactlyOnceWith(new Error('A subscriber of the store must not change it.'))
})
