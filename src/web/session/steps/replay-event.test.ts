import { expect, onTestFinished, test } from 'vitest'

import { driveSession } from '../../../../tests/support/session-driver.ts'
import { replayEvent } from './replay-event.ts'

test('an action during a replay displaces only those after the event, and Undo restores them', async () => {
  const { session } = await driveSession({ play: false, view: { motion: 'full' } })
  onTestFinished(() => session.dispose())
  const listInputs = () => session.recording().inputs.map(({ input }) => input)
  await session.runLine('etcdctl put a 1', false)
  const event = session.store.getState().moment!.events.findLast(({ kind }) => kind === 'client-done')!
  await session.writeSample()
  const before = listInputs()
  await replayEvent(session, event, 'revisions')
  expect(session.playhead()).toBeLessThan(event.at)
  expect(listInputs()).toEqual(before)
  await session.act({ kind: 'crash', member: 'n5' })
  expect(listInputs()).toMatchObject([...before.slice(0, -1), { kind: 'crash' }])
  await session.undo()
  expect(listInputs()).toEqual(before)
})
