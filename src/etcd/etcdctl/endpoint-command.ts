import type { HashResponse, StatusResponse } from '../pb/rpcpb.ts'
import { valueForRelease, type ByRelease, getReleaseBehavior } from '../../model/releases/releases.ts'
import type { EtcdctlCommandSpec } from './command-spec.ts'
import {
  JSON_NULL,
  encodeJsonArray,
  encodeJsonObject,
  encodeJsonString,
  encodeJsonBool,
  jsonStringOmitEmpty,
  type GoJsonText,
} from './go-values.ts'
import { formatGoDuration } from '../../base/go-format.ts'
import { unwrapRpcReply, buildMemberListRequest, type EtcdctlInvocation } from './invocation.ts'
import type { FlagSpec } from './pflag.ts'
import { formatFieldsOutputLine, formatHashFields, formatStatusFields } from './print-fields.ts'
import { STATUS_TABLE_FORMATS, type EndpointTableFormat } from './print-simple.ts'
import {
  callRpcsInParallel,
  callRpc,
  EXIT_ERROR,
  ExitError,
  type CommandIoRequest,
  type CommandCoroutine,
  type RpcReply,
  type CommandIoResult,
} from './program.ts'

export const CLUSTER_FLAG: FlagSpec = {
  name: 'cluster',
  type: 'bool',
  help: 'use all endpoints from the cluster member list',
}
const REVISION_FLAG: FlagSpec = {
  name: 'rev',
  type: 'int',
  defaultValue: '0',
  help: 'maximum revision to hash',
}

export const ENDPOINT_COMMAND: EtcdctlCommandSpec = {
  use: 'endpoint <subcommand>',
  short: 'Endpoint related commands',
  group: 'Cluster maintenance commands',
  persistent: [CLUSTER_FLAG],
  subcommands: [
    {
      use: 'endpoint hashkv',
      short: 'Prints the KV history hash for each endpoint in --endpoints',
      flags: [
        { ...REVISION_FLAG, help: 'maximum revision to hash (default: all revisions)', until: '3.5' },
        { ...REVISION_FLAG, help: 'maximum revision to hash (default: latest revision)', since: '3.6' },
      ],
      run: endpointHashKv,
    },
    {
      use: 'endpoint health',
      short: 'Checks the healthiness of endpoints specified in `--endpoints` flag',
      run: endpointHealth,
    },
    {
      use: 'endpoint status',
      short: 'Prints out the status of endpoints specified in `--endpoints` flag',
      long: 'When --write-out is set to simple, this command prints out comma-separated status lists for each endpoint.\nThe items in the lists are endpoint, ID, version, db size, is leader, is learner, raft term, raft index, raft applied index, errors.',
      run: endpointStatus,
    },
  ],
}

/** Runs `endpoint status`, querying the endpoints one at a time. */
function* endpointStatus(cmd: EtcdctlInvocation): CommandCoroutine {
  const found: EndpointResponse<StatusResponse>[] = []
  let failed = false
  cmd.checkClientConfig()
  for (const endpoint of yield* resolveEndpoints(cmd)) {
    const reply = yield* callRpc(cmd.buildCall({ verb: 'status' }, [endpoint]))
    if (reply.ok && reply.response.kind === 'status') found.push([endpoint, reply.response])
    else {
      failed = true
      const why = reply.ok ? '' : reply.error
      cmd.shell.err(`Failed to get the status of endpoint ${endpoint} (${why})\n`)
    }
  }
  printEndpoints(cmd, found, { rows: STATUS_TABLE_FORMATS, jsonKey: 'Status', fields: formatStatusFields })
  return failed ? EXIT_ERROR : 0
}

interface Health {
  readonly endpoint: string
  readonly health: boolean
  readonly took: string
  readonly error: string
}

/** Whether `endpoint health` treats an alarm as unhealthy and prints healthy endpoints to stdout, by release. */
const CHECKS_ALARMS: ByRelease<boolean> = { '3.4': false, '3.5': true }

/** Runs `endpoint health`: a linearizable read, which needs a quorum, on all endpoints in parallel. */
function* endpointHealth(cmd: EtcdctlInvocation): CommandCoroutine {
  cmd.checkClientConfig()
  const checksAlarms = valueForRelease(CHECKS_ALARMS, cmd.shell.release)
  const endpoints = yield* resolveEndpoints(cmd, false)
  const replies = yield* callRpcsInParallel(
    endpoints.map((endpoint) => ({
      ...cmd.buildCall({ verb: 'get', key: 'health', serializable: false }, [endpoint]),
      ownClient: true,
    })),
  )
  // DIFF(etcd): alarms are queried after all endpoints have responded, not after each one.
  const errors = replies.map(healthError)
  const healthy = endpoints.filter((_, i) => errors[i] === '')
  const alarms = checksAlarms
    ? yield* callRpcsInParallel(healthy.map((endpoint) => cmd.buildCall({ verb: 'alarm-list' }, [endpoint])))
    : []
  const found = replies.map((reply, i): Health => {
    const endpoint = endpoints[i] ?? ''
    const error = errors[i] || formatActiveAlarms(alarms[healthy.indexOf(endpoint)])
    return {
      endpoint,
      health: error === '',
      took: reply.tookMicros === null ? '' : formatGoDuration(reply.tookMicros),
      error,
    }
  })
  switch (cmd.format) {
    case 'simple':
      for (const { endpoint, health, took, error } of found) {
        if (!health) cmd.shell.err(`${endpoint} is unhealthy: failed to commit proposal: ${error}\n`)
        else {
          const text = `${endpoint} is healthy: successfully committed proposal: took = ${took}\n`
          if (checksAlarms) cmd.shell.out(text)
          else cmd.shell.err(text)
        }
      }
      break
    case 'table':
      cmd.printTable(
        ['ENDPOINT', 'HEALTH', 'TOOK', 'ERROR'],
        found.map(({ endpoint, health, took, error }) => [endpoint, String(health), took, error]),
      )
      break
    case 'json':
      cmd.shell.out(
        `${encodeJsonArray(
          found.map(({ endpoint, health, took, error }) =>
            encodeJsonObject([
              ['endpoint', encodeJsonString(endpoint)],
              ['health', encodeJsonBool(health)],
              ['took', encodeJsonString(took)],
              ['error', jsonStringOmitEmpty(error)],
            ]),
          ),
        )}\n`,
      )
      break
    case 'fields':
      for (const { endpoint, health, took, error } of found) {
        cmd.shell.out(
          `${formatFieldsOutputLine('Endpoint', encodeJsonString(endpoint))}${formatFieldsOutputLine('Health', health)}${formatFieldsOutputLine('Took', took)}${formatFieldsOutputLine('Error', error)}\n`,
        )
      }
  }
  if (found.some(({ health }) => !health)) throw new ExitError(EXIT_ERROR, 'unhealthy cluster')
  return 0
}

const PERMISSION_DENIED = 'etcdserver: permission denied'

/**
 * Returns a health check's error, or '' if healthy. "Permission denied" counts as healthy, because it still took a
 * quorum.
 */
function healthError(reply: RpcReply): string {
  return reply.ok || reply.error === PERMISSION_DENIED ? '' : reply.error
}

/** Formats an endpoint's active alarms as a health error, or returns '' if there are none. */
function formatActiveAlarms(reply: RpcReply | undefined): string {
  if (reply === undefined) return ''
  if (!reply.ok || reply.response.kind !== 'alarm') return 'Unable to fetch the alarm list'
  const { alarms } = reply.response
  return alarms.length === 0 ? '' : `Active Alarm(s): ${alarms.map(({ alarm }) => `${alarm} `).join('')}`
}

/** The columns of `endpoint hashkv`. Since 3.6 they include the revision that was hashed. */
const HASH_ROWS: ByRelease<EndpointTableFormat<HashResponse>> = {
  '3.4': {
    columns: ['ENDPOINT', 'HASH'],
    cells: (endpoint, { hash }) => [endpoint, String(hash)],
  },
  '3.6': {
    columns: ['ENDPOINT', 'HASH', 'HASH REVISION'],
    cells: (endpoint, { hash, hashRevision }) => [endpoint, String(hash), String(hashRevision)],
  },
}

function* endpointHashKv(cmd: EtcdctlInvocation): CommandCoroutine {
  cmd.checkClientConfig()
  const found: EndpointResponse<HashResponse>[] = []
  let failure: string | null = null
  for (const endpoint of yield* resolveEndpoints(cmd)) {
    const reply = yield* callRpc(cmd.buildCall({ verb: 'hash-kv', revision: cmd.intFlag('rev') }, [endpoint]))
    if (reply.ok && reply.response.kind === 'hash-kv') found.push([endpoint, reply.response])
    else {
      failure = reply.ok ? '' : reply.error
      cmd.shell.err(`Failed to get the hash of endpoint ${endpoint} (${failure})\n`)
    }
  }
  printEndpoints(cmd, found, { rows: HASH_ROWS, jsonKey: 'HashKV', fields: formatHashFields })
  if (failure !== null) throw new ExitError(EXIT_ERROR, failure)
  return 0
}

type EndpointResponse<R> = readonly [endpoint: string, response: R]

interface EndpointFormats<R> {
  readonly rows: ByRelease<EndpointTableFormat<R>>
  readonly jsonKey: string
  readonly fields: (response: R, endpoint: string, form: EtcdctlInvocation['printContext']) => string
}

/** Prints one response per endpoint in the format chosen with `--write-out`. */
function printEndpoints<R extends StatusResponse | HashResponse>(
  cmd: EtcdctlInvocation,
  found: readonly EndpointResponse<R>[],
  formats: EndpointFormats<R>,
): void {
  const { columns, cells } = valueForRelease(formats.rows, cmd.shell.release)
  const rows = found.map(([endpoint, response]) => cells(endpoint, response))
  switch (cmd.format) {
    case 'simple':
      return cmd.shell.out(rows.map((row) => `${row.join(', ')}\n`).join(''))
    case 'table':
      return cmd.printTable(columns, rows)
    case 'json': {
      const objects = found.map(([endpoint, response]) =>
        encodeJsonObject([
          ['Endpoint', encodeJsonString(endpoint)],
          [formats.jsonKey, cmd.json(response)],
        ]),
      )
      return cmd.shell.out(`${endpointsJson(cmd, objects)}\n`)
    }
    case 'fields':
      for (const [endpoint, response] of found)
        cmd.shell.out(`${formats.fields(response, endpoint, cmd.printContext)}\n`)
  }
}

/** The output of `-w json` when no endpoint responded. */
const EMPTY_RESULT_JSON: ByRelease<GoJsonText> = { '3.4': encodeJsonArray([]), '3.6': JSON_NULL }

function endpointsJson({ shell }: EtcdctlInvocation, objects: readonly GoJsonText[]): GoJsonText {
  return objects.length === 0 ? valueForRelease(EMPTY_RESULT_JSON, shell.release) : encodeJsonArray(objects)
}

/**
 * Fetches the member list for `--cluster`. An authentication failure here exits with the generic error code, unlike
 * elsewhere.
 */
function* fetchMemberList(cmd: EtcdctlInvocation): Generator<CommandIoRequest, RpcReply, CommandIoResult> {
  try {
    const call = cmd.buildCall(buildMemberListRequest(cmd))
    return yield* callRpc(
      getReleaseBehavior(cmd.shell.release).has('member-list-drops-credentials')
        ? { ...call, token: '' }
        : call,
    )
  } catch (error) {
    throw error instanceof ExitError ? new ExitError(EXIT_ERROR, error.message) : error
  }
}

/**
 * Returns the endpoints to query: those in `--endpoints`, or with `--cluster` the client URLs of all members.
 * @param connectsFirst Whether the command creates its client before it lists the members, so that an authentication
 * failure exits with the code of a bad connection. Before 3.6, all but `endpoint health` do.
 */
export function* resolveEndpoints(
  cmd: EtcdctlInvocation,
  connectsFirst = valueForRelease<boolean>({ '3.4': true, '3.6': false }, cmd.shell.release),
): Generator<CommandIoRequest, readonly string[], CommandIoResult> {
  if (!cmd.boolFlag('cluster')) return cmd.endpoints
  if (connectsFirst) yield* cmd.connect()
  const reply = yield* fetchMemberList(cmd)
  if (!reply.ok) {
    throw new ExitError(EXIT_ERROR, `failed to fetch endpoints from etcd cluster member list: ${reply.error}`)
  }
  const response = unwrapRpcReply(reply)
  return response.kind === 'member-list' ? response.members.flatMap(({ clientURLs }) => clientURLs) : []
}
