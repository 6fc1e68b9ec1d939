import { hostPort } from '../../etcd/etcdctl/host-port.ts'
import { Player } from '../cluster/player.ts'
import type { Simulation } from '../cluster/simulation.ts'
import { MESSAGE_TYPES } from '../../model/pb/raftpb.ts'
import { hexOf } from '../../base/id64.ts'
import type { TxnRequest } from '../../model/input/client-request.ts'
import { commandText } from '../../model/input/command-text.ts'
import { inputLine } from '../../model/input/input-line.ts'
import type { Input, InputOf, Name } from '../../model/input/input.ts'
import type { SimMicros } from '../../model/position.ts'
import type { Recording } from '../../model/recording/recording.ts'

/** A line of lab script, and when it runs. */
export interface LabStep {
  readonly at: SimMicros
  readonly line: string
  /** Who led then. */
  readonly leader: Name | null
}

/** What the swarm did in a recording up to `end`, as lab script. What no line can ask for is left out. */
export function labSteps(recording: Recording, end: SimMicros): readonly LabStep[] {
  const player = Player.start(recording)
  const steps: LabStep[] = []
  for (let next = player.nextPos(); next !== null && next.at <= end; next = player.nextPos()) {
    const leader = player.sim.leader()?.name ?? null
    const input = player.step()
    const said = input === null ? null : lineOf(input, player.sim)
    if (said !== null) steps.push({ at: player.sim.pos.at, leader, ...said })
  }
  return steps.sort((a, b) => a.at - b.at)
}

type Said = Partial<LabStep> & Pick<LabStep, 'line'>

/** `sim`: right after the Input. */
function lineOf(input: Input, sim: Simulation): Said | null {
  if (input.kind === 'client') return { line: requestLine(input, sim) }
  const line = inputLine(input)
  return input.kind === 'drop' ? lossOf(input.message, sim) : line === null ? null : { line }
}

/** A line can only ask for the loss of a message that is sent later. */
function lossOf(message: number, sim: Simulation): Said | null {
  const event = sim.trace.since(sim.trace.firstHeld).findLast(({ kind }) => kind === 'dropped')
  if (event?.kind !== 'dropped' || event.msg !== message) return null
  const type = MESSAGE_TYPES.find((known) => known === event.type)
  if (type === undefined) return null
  const at = Math.max(0, sim.trace.at(event.sent).at - 1)
  return { at, line: `drop next ${type} from ${event.from} to ${event.to}` }
}

function requestLine({ client, request, to }: InputOf<'client'>, sim: Simulation): string {
  const urls = to.flatMap((name) => sim.member(name).identity.clientURLs.slice(0, 1))
  const own = `as ${client} etcdctl --endpoints=${urls.map(hostPort).join()}`
  if (request.verb === 'txn') return `printf '${txnInput(request)}' | ${own} txn &`
  const command = sim.members.reduce(
    (text, { id, name }) => text.replace(hexOf(id), `$${name}`),
    commandText(request),
  )
  return `${own} ${command} &`
}

/** Three parts, each ended by an empty line; of compares only those of values, which is all that the swarm has. */
function txnInput({ compare, success, failure }: TxnRequest): string {
  const compares = compare.map(({ key, value }) => `value("${key}") = "${value}"`)
  const parts = [compares, success.map(commandText), failure.map(commandText)]
  return parts.map((lines) => [...lines, ''].join('\\n')).join('\\n') + '\\n'
}
