import { expect, test } from 'vitest'

import { driveSession } from '../../../tests/support/session-driver.ts'

test('quick writes never repeat a value', async () => {
  const { session } = await driveSession({ play: false })
  await Promise.all(Array.from({ length: 30 }, () => session.writeSample()))
  const values = session
    .recording()
    .inputs.flatMap(({ input }) =>
      input.kind === 'client' && input.request.verb === 'put' ? input.request.value : [],
    )
  session.dispose()
  expect(values.length).toBeGreaterThanOrEqual(30)
  expect(new Set(values).size).toBe(values.length)
})

test('a member that is cut off serves an old value, while an earlier read still waits there', async () => {
  const { session } = await driveSession({ play: false })
  const wait = () => session.runLine('wait 300ms', false)
  await session.runLine('wait 3s', false)
  const getWorld = () => session.store.getState().moment?.world
  const follower = getWorld()?.members.find(({ role }) => role === 'follower')?.name ?? null
  await Promise.all([
    session.writeSample(),
    wait(),
    session.isolate(follower),
    session.writeSample(),
    wait(),
    session.readSample(follower),
    session.readSample(follower, { serializable: true }),
    session.readSample(),
    wait(),
  ])
  const reads = getWorld()?.clients.flatMap(({ requests }) =>
    requests.filter(({ what }) => what.verb === 'get'),
  )
  session.dispose()
  expect(reads).toMatchObject([
    { to: follower, state: 'waiting' },
    { to: follower, value: 'hot' },
    { value: 'mint' },
  ])
})
