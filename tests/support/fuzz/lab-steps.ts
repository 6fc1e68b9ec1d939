import { quote } from 'shlex'

import { changedSettings } from '../../../src/model/recording/settings.ts'
import type { ClusterConfig } from '../../../src/model/recording/config.ts'
import { normalizeHostPort } from '../../../src/etcd/etcdctl/peer-urls.ts'
import { RecordingPlayer } from '../../../src/sim/cluster/player.ts'
import type { Simulation } from '../../../src/sim/cluster/simulation.ts'
import { MESSAGE_TYPES } from '../../../src/model/raft-state.ts'
import { idToHex } from '../../../src/base/id64.ts'
import type { ClientTxnRequest } from '../../../src/model/input/client-request.ts'
import { formatRequestAsEtcdctl } from '../../../src/model/input/command-text.ts'
import { formatInputAsLabLine } from '../../../src/model/input/input-line.ts'
import type { Name } from '../../../src/model/name.ts'
import type { Input, SimInputOfKind } from '../../../src/model/input/input.ts'
import type { SimMicros } from '../../../src/model/position.ts'
import type { Recording } from '../../../src/model/recording/recording.ts'

/** A lab-script line and the time at which it runs. */
export interface TimedLabLine {
  readonly at: SimMicros
  readonly line: string
  /** The leader at that time, or null. */
  readonly leader: Name | null
}

/**
 * Converts a fuzz recording's inputs up to time `end` to lab-script lines. Omits inputs that lab script cannot express.
 */
export function recordingToTimedLabLines(recording: Recording, end: SimMicros): readonly TimedLabLine[] {
  const player = RecordingPlayer.start(recording)
  const steps: TimedLabLine[] = []
  for (let next = player.nextPos(); next !== null && next.at <= end; next = player.nextPos()) {
    const leader = player.sim.leader()?.name ?? null
    const input = player.step()
    const step = input === null ? null : inputToStep(input, player.sim)
    if (step !== null) steps.push({ at: player.sim.pos.at, leader, ...step })
  }
  return steps.sort((a, b) => a.at - b.at)
}

type PartialStep = Partial<TimedLabLine> & Pick<TimedLabLine, 'line'>

/** Converts an input to a line. `sim` is the state right after the input. */
function inputToStep(input: Input, sim: Simulation): PartialStep | null {
  if (input.kind === 'client') return { line: requestLine(input, sim) }
  const line = formatInputAsLabLine(input)
  return input.kind === 'drop' ? dropToStep(input.message, sim) : line === null ? null : { line }
}

/**
 * Converts a dropped message to a `drop next` line just before it was sent, because lab script can only drop future
 * messages.
 */
function dropToStep(message: number, sim: Simulation): PartialStep | null {
  const event = sim.trace.since(sim.trace.firstRetainedId).findLast(({ kind }) => kind === 'dropped')
  if (event?.kind !== 'dropped' || event.msg !== message) return null
  const type = MESSAGE_TYPES.find((known) => known === event.type)
  if (type === undefined) return null
  const at = Math.max(0, sim.trace.at(event.sent).at - 1)
  return { at, line: `drop next ${type} from ${event.from} to ${event.to}` }
}

function requestLine({ client, request, to }: SimInputOfKind<'client'>, sim: Simulation): string {
  const urls = to.flatMap((name) => sim.member(name).identity.clientURLs.slice(0, 1))
  const own = `as ${client} etcdctl --endpoints=${urls.map(normalizeHostPort).join()}`
  if (request.verb === 'txn') return `printf '${txnInput(request)}' | ${own} txn &`
  const command = sim.members.reduce(
    (text, { id, name }) => text.replace(idToHex(id), `$${name}`),
    formatRequestAsEtcdctl(request).replace(/(?<=keep-alive )\w+/, '$$lease'),
  )
  return `${own} ${command} &`
}

/**
 * Formats a transaction as etcdctl input: three sections, each ending with an empty line. Supports only value compares,
 * like the fuzzer.
 */
function txnInput({ compare, success, failure }: ClientTxnRequest): string {
  const compares = compare.map(({ key, value }) => `value("${key}") = "${value}"`)
  const parts = [compares, success.map(formatRequestAsEtcdctl), failure.map(formatRequestAsEtcdctl)]
  return parts.map((lines) => [...lines, ''].join('\\n')).join('\\n') + '\\n'
}

/** Returns the lab script `set` lines that turn the `byDefault` config into `config`. */
export function configToSetLines(config: ClusterConfig, byDefault: ClusterConfig): readonly string[] {
  return changedSettings(config, byDefault).map(([key, text]) => `set ${key}=${quote(text)}`)
}
