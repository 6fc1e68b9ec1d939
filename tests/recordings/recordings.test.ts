import { expect, it } from 'vitest'

import { Player } from '../../src/sim/cluster/player.ts'
import { RECORDING_VERSION } from '../../src/model/recording/recording.ts'
import { openedOf, played, recorded } from './play.ts'

/**
 * The hash covers what a run does, not what is told of it (`engine/sim/trace-hash.ts`). So one that changes here changes what
 * people's links show: either that is a mistake, or recordings get a new version. `refresh.ts` says how.
 */
it('plays 200 recordings as it always did', () => {
  const all = recorded()
  expect(all).toHaveLength(200)
  expect(new Set(all.map(({ recording }) => recording.version))).toEqual(new Set([RECORDING_VERSION]))
  const changed = all.flatMap(({ hash, recording }, place) => {
    const now = played(recording).hash
    return now === hash ? [] : [`${place + 1}: ${now} instead of ${hash}`]
  })
  expect(changed).toEqual([])
})

it('does the same when more is told of it, also where a message was dropped by hand', () => {
  const named = recorded().filter(({ recording }) => recording.inputs.some(({ input }) => 'message' in input))
  for (const { hash, recording } of named.slice(0, 10)) {
    const opened = openedOf(recording)
    const player = Player.start(opened)
    player.runTo(opened.end, ({ cluster }) => {
      cluster.emit({ kind: 'log-line', member: 'n1', level: 'INFO', text: 'one more line' })
    })
    expect(player.sim.hash()).toBe(hash)
  }
})
