import { expect, it } from 'vitest'

import { RecordingPlayer } from '../../src/sim/cluster/player.ts'
import { RECORDING_VERSION } from '../../src/model/recording/recording.ts'
import { parseGoldenRecording, playAndHashRecording, readGoldenRecordings } from '../recordings/play.ts'

/**
 * The hash covers a run's behavior, not how it is reported (see `trace-hash.ts`). A changed hash therefore changes what
 * existing links show: either it is a bug, or the recording version must be raised. See `refresh.ts`.
 */
it('200 golden recordings still produce their recorded hashes', () => {
  const all = readGoldenRecordings()
  expect(all).toHaveLength(200)
  expect(new Set(all.map(({ recording }) => recording.version))).toEqual(new Set([RECORDING_VERSION]))
  const changed = all.flatMap(({ hash, recording }, index) => {
    const now = playAndHashRecording(recording).hash
    return now === hash ? [] : [`${index + 1}: ${now} instead of ${hash}`]
  })
  expect(changed).toEqual([])
})

it('extra log events do not change the hash, even in runs with manual message faults', () => {
  const named = readGoldenRecordings().filter(({ recording }) =>
    recording.inputs.some(({ input }) => 'message' in input),
  )
  for (const { hash, recording } of named.slice(0, 10)) {
    const opened = parseGoldenRecording(recording)
    const player = RecordingPlayer.start(opened)
    player.runTo(opened.end, ({ cluster }) => {
      cluster.emit({ kind: 'log-line', member: 'n1', level: 'INFO', text: 'one more line' })
    })
    expect(player.sim.hash()).toBe(hash)
  }
})
