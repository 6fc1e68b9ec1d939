import { expect, test } from 'vitest'

import { driveSession } from '../../../tests/support/session-driver.ts'
import { selectTourStep } from './tour.ts'

test('the tour asks for each gesture once its last one has played, follows Undo, and ends on another page', async () => {
  const driver = await driveSession({ speed: 1 })
  const { session } = driver
  const step = () => selectTourStep(session.store.getState())
  const nextAfter = async (action: Promise<void>) => {
    await action
    await driver.playFor(200)
    await driver.playUntil(() => step() !== null)
    return step()
  }
  await session.startTour()
  expect(step()).toEqual({ kind: 'write', member: 'n3', memberCount: 5 })
  expect(await nextAfter(session.writeSample())).toMatchObject({ kind: 'crash', member: 'n3' })
  await session.act({ kind: 'crash', member: 'n3' })
  await driver.playFor(200)
  expect(step()).toBeNull()
  expect(await nextAfter(Promise.resolve())).toMatchObject({ kind: 'restart', member: 'n3' })
  expect((await nextAfter(session.act({ kind: 'restart', member: 'n3' })))?.kind).toBe('partition')
  const groups = [['n1', 'n2', 'n4', 'n5'], ['n3']]
  expect((await nextAfter(session.act({ kind: 'partition', groups })))?.kind).toBe('heal')
  expect((await nextAfter(session.act({ kind: 'heal' })))?.kind).toBe('end')
  expect((await nextAfter(session.undo()))?.kind).toBe('heal')
  session.navigate({ page: 'learn' })
  expect(session.tour.getState().isActive).toBe(false)
  session.dispose()
})

test('the tour asks for another write after one that failed', async () => {
  const { session } = await driveSession({ play: false })
  const stepAfter = async (action: Promise<void>) => {
    await action
    await session.runLine('wait 8s', false)
    return selectTourStep(session.store.getState())?.kind
  }
  await session.startTour()
  await session.writeSample()
  expect(await stepAfter(session.act({ kind: 'crash', member: 'n3' }))).toBe('write')
  expect(await stepAfter(session.writeSample())).toBe('restart')
  session.dispose()
})
