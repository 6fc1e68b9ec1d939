import { expect, test } from 'vitest'

import { spawnInProcessWorker } from '../../../tests/support/in-process-worker.ts'
import { posAtEndOfInstant } from '../../model/position.ts'
import { DEFAULT_RECORDING } from '../../model/recording/default-recordings.ts'
import { createSession } from './create-session.ts'
import { watchElectionWinners, type ElectionWinner } from './election-winners.ts'

test.each(['auto', 1, 100] as const)('each winner is reported once at speed %s', async (speed) => {
  const options = { recording: DEFAULT_RECORDING, at: posAtEndOfInstant(3_000_000), view: {}, play: false }
  const session = createSession({ spawn: spawnInProcessWorker, ...options })
  await session.settled()
  const reported: (ElectionWinner | null)[] = []
  watchElectionWinners(session, (winner) => reported.push(winner))
  const leader = () => session.store.getState().moment!.world.cluster.leader
  const first = leader()!
  await session.act({ kind: 'crash', member: first })
  session.play(speed)
  for (let nowMs = 0; session.playhead() < 7_000_000 && nowMs < 200_000; nowMs += 50) {
    session.frame(nowMs)
    await new Promise(setImmediate)
  }
  expect(leader()).not.toBe(first)
  expect(reported).toEqual([{ name: leader(), term: 3 }])

  // Clearing the winner lets a replay announce it again.
  await session.seek(options.at)
  expect(reported.at(-1)).toBeNull()

  await session.seek(posAtEndOfInstant(7_000_000))
  expect(reported.at(-1)).not.toBeNull()
  session.navigate({ page: 'learn' })
  await session.settled()
  expect(reported.at(-1)).toBeNull()
  session.dispose()
})
