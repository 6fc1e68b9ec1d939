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
