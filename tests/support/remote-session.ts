import type { ClientRequest } from '../../src/model/input/client-request.ts'
import type { Input } from '../../src/model/input/input.ts'
import { posAtEndOfInstant, type SimMicros } from '../../src/model/position.ts'
import type { LiveRunExtension } from '../../src/model/protocol/messages.ts'
import { defaultClusterConfig } from '../../src/model/recording/config.ts'
import { RECORDING_VERSION, type RecordedInput, type Recording } from '../../src/model/recording/recording.ts'
import { RecordingPlayer } from '../../src/sim/cluster/player.ts'

const SECOND = 1_000_000
/** By this time, the cluster has a leader. */
const TRAFFIC_START: SimMicros = 3 * SECOND

/** Returns an input at about `at`. Its odd time keeps it apart from the whole milliseconds of an extension. */
export function inputAt(at: SimMicros, input: Input): RecordedInput {
  return { pos: { at: Math.floor(at) | 1, seq: 0 }, input }
}

export function remoteRequest(
  at: SimMicros,
  request: ClientRequest,
  client = '@app',
  to = 'n1',
): RecordedInput {
  return inputAt(at, { kind: 'client', client, request, to: [to] })
}

/** Returns a recording of three members with these inputs, in any order. */
export function remoteSession(inputs: readonly RecordedInput[]): Recording {
  const sorted = inputs.toSorted((a, b) => a.pos.at - b.pos.at)
  return { version: RECORDING_VERSION, seed: 1, config: defaultClusterConfig(3), inputs: sorted }
}

function watchPrefix(key: string): ClientRequest {
  return {
    verb: 'watch',
    key,
    span: { kind: 'prefix' },
    revision: 0,
    prevKv: true,
    filters: [],
    progressNotify: true,
  }
}

/** Returns one watch and steady puts of 100 bytes to 100 keys, with a compaction every 1,000 puts. */
export function steadyPuts(seconds: number, perSecond: number): readonly RecordedInput[] {
  const inputs = [remoteRequest(TRAFFIC_START, watchPrefix('key'))]
  for (let i = 1; i < seconds * perSecond; i++) {
    const at = TRAFFIC_START + (i * SECOND) / perSecond
    inputs.push(remoteRequest(at, { verb: 'put', key: `key${i % 100}`, value: String(i).padEnd(100, '.') }))
    if (i % 1000 === 0)
      inputs.push(
        remoteRequest(at + 10, {
          verb: 'compaction',
          revision: i / 2 + Math.max(0, i / 2 - 500),
          physical: false,
        }),
      )
  }
  return inputs
}

/**
 * Returns traffic like that of a Kubernetes control plane: 57 watches, a burst of 550 requests at the start, and then
 * three per second. Every write is a txn with a binary value of 700 bytes.
 */
export function kubernetesTraffic(seconds: number): readonly RecordedInput[] {
  const [resources, burst] = [57, 550]
  const send = (at: SimMicros, request: ClientRequest) =>
    remoteRequest(TRAFFIC_START + at, request, '@grpc-go')
  const inputs = Array.from({ length: resources }, (_, i) => send(i * 5000, watchPrefix(`/registry/r${i}/`)))
  for (let i = 0; i < burst + 3 * seconds; i++) {
    const at = SECOND + (i < burst ? i * 5000 : 3 * SECOND + ((i - burst) * SECOND) / 3)
    const prefix = `/registry/r${i % resources}/`
    const key = `${prefix}object${i % 5}`
    const put = { verb: 'put', key, value: `k8s\0\udc80${i}`.padEnd(700, 'x') } as const
    const compare = { target: 'MOD', key, result: 'LESS', value: '1000000' } as const
    inputs.push(
      send(
        at,
        i % 5 < 2
          ? { verb: 'txn', compare: [compare], success: [put], failure: [] }
          : { verb: 'get', key: prefix, span: { kind: 'prefix' }, serializable: false },
      ),
    )
  }
  return inputs
}

/** Splits a recording into the extensions that a live cluster would send, one per `interval` up to `end`. */
export function* liveExtensions(
  recording: Recording,
  end: SimMicros,
  interval: SimMicros,
): Generator<LiveRunExtension> {
  const player = RecordingPlayer.start(recording, { events: 10_000, history: 0, keyframeBytes: 0 })
  for (let until = interval; until <= end; until += interval) {
    const from = player.inputsDone
    player.runTo(posAtEndOfInstant(until))
    yield {
      kind: 'extend',
      inputs: recording.inputs.slice(from, player.inputsDone),
      until,
      hash: player.sim.hash(),
    }
  }
}
