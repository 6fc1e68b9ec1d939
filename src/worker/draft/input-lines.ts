import { quote } from 'shlex'

import { parseId64 } from '../../base/id64.ts'
import { USER_CLIENT_NAME } from '../../model/input/client-name.ts'
import type { ClientRequest } from '../../model/input/client-request.ts'
import { formatRequestAsEtcdctl, formatRequestForShell } from '../../model/input/command-text.ts'
import { formatInputAsLabLine } from '../../model/input/input-line.ts'
import type { Input } from '../../model/input/input.ts'
import { formatPos, posAtEndOfInstant, type Pos } from '../../model/position.ts'
import type { Simulation } from '../../sim/cluster/simulation.ts'
import type { ObservedInput } from './observe-run.ts'

/** The requests that have an etcdctl command of their own, which needs no input and no password. */
const COMMAND_VERBS =
  /^(put|get|del|watch|compaction|defragment|move-leader|snapshot|alarm-list|member-.*|lease-.*)$/

/**
 * Formats an input as a line of a story, or returns null if it has none. In a `lab playground` run, requests
 * go to the leader by default.
 */
export function formatInputLine({ input, before }: ObservedInput, isOnPlayground: boolean): string | null {
  if (input.kind !== 'client') return formatInputAsLabLine(input)
  const { client, request, to, token, timeoutMicros } = input
  const pipe = formatTxnInput(request)
  const command = token !== undefined ? null : pipe === null ? formatCommand(request, before) : 'txn'
  if (command === null) return null
  const endpoints = to.join(',')
  return [
    ...(pipe === null ? [] : [pipe]),
    ...(client === USER_CLIENT_NAME ? [] : [`as ${client}`]),
    'etcdctl',
    ...(isOnPlayground && endpoints === before.leader()?.name ? [] : [`--endpoints=${quote(endpoints)}`]),
    ...(timeoutMicros === undefined || request.verb === 'snapshot'
      ? []
      : [`--command-timeout=${timeoutMicros / 1000}ms`]),
    command,
  ].join(' ')
}

/** Formats the start of a pipe with a transaction that only puts plain words. Null for any other request. */
function formatTxnInput(request: ClientRequest): string | null {
  if (request.verb !== 'txn' || request.compare.length + request.failure.length > 0) return null
  const lines = request.success.map((one) => formatRequestAsEtcdctl(one))
  const isPlain = lines.length > 0 && lines.every((line) => /^put \w+ \w+$/.test(line))
  return isPlain ? `printf '\\n${lines.join('\\n')}\\n\\n\\n' |` : null
}

/** Formats etcdctl's arguments, quoted for a shell, and with `$name` or `$lease` for an ID. */
function formatCommand(request: ClientRequest, sim: Simulation): string | null {
  if (!COMMAND_VERBS.test(request.verb)) return null
  // A line cannot hold a control character, and etcdctl would take a leading hyphen for a flag.
  if (listTexts(request).some((text) => /^-|[\p{Cc}\p{Cs}\p{Zl}\p{Zp}]/u.test(text))) return null
  return formatRequestForShell(request, (hex) => formatId(hex, sim))
}

function listTexts(value: unknown): readonly string[] {
  if (typeof value === 'string') return [value]
  return typeof value === 'object' && value !== null ? Object.values(value).flatMap(listTexts) : []
}

function formatId(hex: string, { lastLease, members }: Simulation): string {
  const id = parseId64(hex)
  const name = id === lastLease ? 'lease' : members.find((member) => member.id === id)?.name
  return name === undefined ? hex : `$${name}`
}

/** Appends `# fails` to the line of some inputs, if one of their requests failed or a member exited as it started. */
export function markFailure(line: string, inputs: readonly ObservedInput[]): string {
  return inputs.some(hasFailed) ? `${line}  # fails` : line
}

function hasFailed({ input, request, after }: ObservedInput): boolean {
  if (input.kind === 'start' || input.kind === 'restart' || input.kind === 'launch')
    return after.member(input.member).status === 'down'
  const { status = 'ok', failure } = request?.reply ?? {}
  return status !== 'ok' && failure !== 'interrupted'
}

/**
 * Formats a step as `at` lines, which last until `end`. An input for which `format` returns null is
 * written as in a recording.
 */
export function formatExactStep(
  inputs: readonly ObservedInput[],
  end: Pos,
  format: (input: ObservedInput) => string | null,
): readonly string[] {
  const lines = inputs.map((one) => {
    // The step's number matters only if the instant has further steps.
    const pos = one.before.nextAt() === one.pos.at ? one.pos : posAtEndOfInstant(one.pos.at)
    return markFailure(`at ${formatPos(pos)} ${format(one) ?? formatAsJson(one.input)}`, [one])
  })
  return inputs.every(({ pos }) => pos.at < end.at) ? [...lines, `at ${formatPos(end)}`] : lines
}

/** Formats an input as JSON, without the characters that a shell expands between double quotes. */
function formatAsJson(input: Input): string {
  return JSON.stringify(input).replace(/[$`!]/g, (found) => `\\u00${found.charCodeAt(0).toString(16)}`)
}
