import { expect, onTestFinished, test } from 'vitest'

import { computeCaption } from '../../src/web/ui/captions/use-caption.ts'
import { driveSession } from '../support/session-driver.ts'

test.each([2, 3])('%i writes on a paused page are captioned, and so is their result', async (count) => {
  const driver = await driveSession({ play: false, view: { motion: 'reduced' } })
  const { session } = driver
  onTestFinished(() => session.dispose())
  const caption = () => computeCaption(session, 'en').text
  await Promise.all(Array.from({ length: count }, () => session.writeSample()))
  await driver.playFor(200)
  expect(caption()).toBe(`You have sent ${count} writes.`)
  session.play()
  await driver.playUntil(() => caption().startsWith(`Your ${count} writes succeeded.`))
})
