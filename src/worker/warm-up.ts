import { START_POS } from '../model/position.ts'
import { DEFAULT_RECORDING, PLAYGROUND_START_POS } from '../model/recording/default-recordings.ts'
import { WorkerHost } from './host.ts'

/**
 * Plays the playground's opening and discards it, until `signal` aborts. On a first visit, the worker is ready before the
 * page has loaded, and its first run is faster once the browser has compiled the engine.
 */
export function warmUp(defer: (callback: () => void) => void, signal: AbortSignal): void {
  const deferWhileIdle = (callback: () => void): void =>
    defer(() => {
      if (!signal.aborted) callback()
    })
  const host: WorkerHost = new WorkerHost({
    post: ({ kind }) => {
      if (kind === 'frames') deferWhileIdle(() => host.handleMessage({ kind: 'ack' }))
    },
    defer: deferWhileIdle,
    chunks: {},
  })
  deferWhileIdle(() => {
    host.handleMessage({
      kind: 'request',
      id: 1,
      request: { kind: 'load', recording: DEFAULT_RECORDING, at: null },
    })
    host.handleMessage({
      kind: 'simulate-ahead',
      playhead: START_POS,
      until: PLAYGROUND_START_POS.at,
      grain: 100_000,
    })
  })
}
