import { expect } from 'vitest'

import { startSyncWorker } from './sync-worker.ts'
import { toBinaryString } from '../../src/base/bytes.ts'
import { posAtEndOfInstant, type SimMicros } from '../../src/model/position.ts'
import type { PanelQuery } from '../../src/model/panels/panel.ts'
import type { Recording } from '../../src/model/recording/recording.ts'

const SECOND = 1_000_000
/** The password, and the part of its base64 that does not depend on what follows it. */
const PASSWORD = /hunter2|aHVudGVy/

function findPassword(data: unknown): string | undefined {
  const text = JSON.stringify(data, (_, part: unknown) =>
    part instanceof Uint8Array ? toBinaryString(part) : part,
  )
  const at = text.search(PASSWORD)
  return at < 0 ? undefined : text.slice(Math.max(0, at - 200), at + 20)
}

/** Checks that the password hunter2 stays hidden. Plays the writes to Secrets with every close-up open, and queries the panels after each. */
export function expectSecretHidden(recording: Recording): void {
  const writes = recording.inputs.flatMap(({ pos, input }): SimMicros[] => {
    const [op] =
      input.kind !== 'client' ? [] : input.request.verb === 'txn' ? input.request.success : [input.request]
    return op?.verb === 'put' && op.value.search(PASSWORD) >= 0 ? [pos.at] : []
  })
  expect(writes).not.toEqual([])
  expect(findPassword(recording)).toBeDefined()
  const worker = startSyncWorker()
  for (const sentAt of writes) {
    const at = posAtEndOfInstant(sentAt + SECOND / 2)
    const messages = new Set<number>()
    for (const focus of ['inside', 'wal', 'revisions', 'db'] as const) {
      const reset = worker.move({
        kind: 'load',
        recording,
        at: posAtEndOfInstant(sentAt - 1),
        opened: { member: 'n1', kind: focus },
      })
      const batches = worker.play({ kind: 'simulate-ahead', playhead: reset.pos, until: at.at, grain: 0 })
      // The page needs the recording to save and share the run, and does not display it.
      expect(findPassword([batches, { ...worker.seek(at), recording: null }])).toBeUndefined()
      for (const { id, type } of batches.flatMap(({ flights }) => flights))
        if (type === 'ClientRequest' || type === 'MsgApp') messages.add(id)
    }
    const ask = (query: PanelQuery) => worker.send({ kind: 'panel', at, query })
    const queries: readonly PanelQuery[] = [
      { about: 'leases-and-watchers' },
      { about: 'sequence', since: sentAt - 1, hasHeartbeats: false },
      { about: 'disk', member: 'n1', selected: null },
      ...[...messages].slice(0, 4).map((id) => ({ about: 'message', id }) as const),
    ]
    expect(findPassword(queries.map(ask))).toBeUndefined()
  }
}
