import { expect, onTestFinished, test } from 'vitest'

import { driveSession } from '../../../../tests/support/session-driver.ts'
import { createStaticSession } from '../../../../tests/support/static-session.tsx'
import { until } from '../../../../tests/support/until.ts'
import { PLAYGROUND_START_POS } from '../../../model/recording/default-recordings.ts'
import type { Session } from '../session.ts'

test('a drag seeks one position at a time, and skips those that it has passed', async () => {
  const { session } = await driveSession({ play: false })
  onTestFinished(() => session.dispose())
  const shown = new Set<number>()
  session.store.subscribe(
    ({ run }, before) => run.epoch !== before.run.epoch && shown.add(session.playhead()),
  )
  for (const at of [3_000_000, 2_000_000, 1_000_000]) session.scrub(at)
  await session.settled()
  expect([...shown]).toEqual([3_000_000, 1_000_000])
})

const stepBack = (session: Session) => session.step(-1, 'message')

/** Steps back in a new playground, and calls `next` before that step has finished. Resolves when both are done. */
async function stepBackAnd(next: (session: Session) => unknown): Promise<Session> {
  const { session } = await driveSession({ play: false })
  onTestFinished(() => session.dispose())
  const answered = new Promise((resolve) => {
    const unsubscribe = session.store.subscribe(({ run }, before) => {
      if (run.epoch === before.run.epoch) return
      unsubscribe()
      resolve(next(session))
    })
  })
  await Promise.all([stepBack(session), answered])
  return session
}

test('quick steps all count, and those that wait take one request', async () => {
  const session = await stepBackAnd((one) => Promise.all([stepBack(one), stepBack(one), stepBack(one)]))
  const end = session.currentPos()
  expect(end.at).toBeLessThan(PLAYGROUND_START_POS.at)
  // The load and each seek start an epoch.
  expect(session.store.getState().run.epoch).toBe(3)

  await session.seek(PLAYGROUND_START_POS)
  for (let i = 0; i < 4; i++) await stepBack(session)
  expect(session.currentPos()).toEqual(end)
})

test.each<[string, (session: Session) => unknown]>([
  ['an action', (session) => session.act({ kind: 'crash', member: 'n1' })],
  ['a drag', (session) => session.scrubStart()],
])('%s comes after the steps that still wait', async (_, next) => {
  const quick = await stepBackAnd((session) => Promise.all([stepBack(session), next(session)]))
  const patient = await stepBackAnd((session) => stepBack(session).then(() => next(session)))
  expect([quick.currentPos(), quick.recording()]).toEqual([patient.currentPos(), patient.recording()])
})

async function openPlayground(play: boolean) {
  const driver = await driveSession({ play })
  onTestFinished(() => driver.session.dispose())
  return driver
}

test('watched lines that overlap each get their own output, and the run pauses after the last', async () => {
  const { session, playUntil } = await openPlayground(false)
  const outputs = Promise.all(['etcdctl put a 1', 'etcdctl get a'].map((line) => session.runLine(line, true)))
  await playUntil(() => !session.clock().isAdvancing)
  expect((await outputs).map(({ stdout }) => stdout)).toEqual(['OK\n', 'a\n1\n'])
})

test('a watched line reports what a later fault has made of it, and a later Play outlasts it', async () => {
  const { session, playUntil } = await openPlayground(false)
  let exit: number | undefined
  void session.runLine('etcdctl put a 1', true).then((output) => (exit = output.exit))
  for (const member of ['n3', 'n4', 'n5']) void session.act({ kind: 'crash', member })
  session.play(2)
  await playUntil(() => exit !== undefined)
  expect([exit, session.clock().isAdvancing]).toEqual([1, true])
})

test('the wait of an action is still skipped after a later action', async () => {
  const { session, playUntil } = await openPlayground(true)
  // The second member has to wait until the first has been connected for five seconds.
  await Promise.all([session.addMember(), session.addMember(), session.writeSample()])
  expect(await playUntil(() => session.store.getState().moment?.world.members.length === 7)).toBeLessThan(
    30_000,
  )
})

test('the member limit names the members that are not on the stage yet', async () => {
  const { session } = await openPlayground(true)
  await Promise.all(Array.from({ length: 5 }, () => session.addMember()))
  expect(session.store.getState().notice?.text).toMatch(/Counting .*n8 and n9, you have 9 members/)
})

test('a script line waits for a `wait` that is still playing', async () => {
  const { session, playUntil } = await openPlayground(false)
  session.chooseSpeed(2)
  const lines = ['crash leader', 'wait until leader', 'etcdctl put a 1']
  const outputs = Promise.all(lines.map((line) => session.runLine(line, true)))
  await playUntil(() => !session.clock().isAdvancing)
  expect((await outputs).map(({ exit }) => exit)).toEqual([0, 0, 0])
})

test('a second press of Send or of a story’s Close does nothing', async () => {
  const { session } = await openPlayground(false)
  session.updateForm({ key: 'a' })
  session.openStory({ kind: 'scene', id: 'single-server' })
  session.closeStory()
  session.closeStory()
  await Promise.all([session.sendForm(), session.sendForm()])
  const { route, run } = session.store.getState()
  expect([route.page, run.userActions.length]).toEqual(['playground', 1])
})

test('pages change even if the worker never starts', async () => {
  const session = createStaticSession()
  session.openStory({ kind: 'scene', id: 'single-server' })
  session.closeStory()
  session.navigate({ page: 'teach' })
  await until(() => session.store.getState().route.page === 'teach')
  expect(session.story.getSnapshot().phase).toBe('closed')
})

test('a press that has nothing left to do does not interrupt a step', async () => {
  const { session, playFor } = await openPlayground(true)
  await session.actOnStorage('write-ten', 'n1')
  await playFor(80)
  session.sendToPlayer({ type: 'NEXT' })
  await session.act({ kind: 'restart', member: 'n1' })
  expect(session.player.getSnapshot().value).toBe('waiting')
})

test('choosing a high speed does not move the position at which the next action happens', async () => {
  const { session, playFor } = await openPlayground(false)
  await playFor(40)
  const at = PLAYGROUND_START_POS.at + 123_456
  await session.seek({ at, seq: 0 })
  session.chooseSpeed(20)
  await session.act({ kind: 'crash', member: 'n1' })
  expect(session.recording().inputs.at(-1)?.pos.at).toBe(at)
})
