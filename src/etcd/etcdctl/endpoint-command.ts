import type { HashResponse, StatusResponse } from '../../model/pb/rpcpb.ts'
import { ofRelease, type ByRelease, factsOf } from '../../model/releases/releases.ts'
import type { CommandSpec } from './command-spec.ts'
import { JSON_NULL, jsonList, jsonObject, jsonText, jsonTruth, omitNoText, type GoJson } from './go-json.ts'
import { goDuration } from '../../base/go-duration.ts'
import { answered, memberListOf, type Invocation } from './invocation.ts'
import type { FlagSpec } from './pflag.ts'
import { field, hashFields, statusFields } from './print-fields.ts'
import { STATUS_ROWS, type EndpointRows } from './print-simple.ts'
import {
  callAll,
  callOne,
  EXIT_ERROR,
  ExitError,
  type Effect,
  type Program,
  type Reply,
  type Resumed,
} from './program.ts'

export const CLUSTER_FLAG: FlagSpec = {
  name: 'cluster',
  type: 'truth',
  help: 'use all endpoints from the cluster member list',
}
const REVISION_FLAG: FlagSpec = { name: 'rev', type: 'int', zero: '0', help: 'maximum revision to hash' }

export const ENDPOINT: CommandSpec = {
  use: 'endpoint <subcommand>',
  short: 'Endpoint related commands',
  group: 'Cluster maintenance commands',
  persistent: [CLUSTER_FLAG],
  subs: [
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

/** Of every endpoint, one after the other. */
function* endpointStatus(line: Invocation): Program {
  const found: EndpointResponse<StatusResponse>[] = []
  let failed = false
  line.checkFormat()
  for (const endpoint of yield* wantedEndpoints(line)) {
    const reply = yield* callOne(line.callOf({ verb: 'status' }, [endpoint]))
    if (reply.ok && reply.response.kind === 'status') found.push([endpoint, reply.response])
    else {
      failed = true
      const why = reply.ok ? '' : reply.error
      line.shell.err(`Failed to get the status of endpoint ${endpoint} (${why})\n`)
    }
  }
  printEndpoints(line, found, { rows: STATUS_ROWS, jsonKey: 'Status', fields: statusFields })
  return failed ? EXIT_ERROR : 0
}

interface Health {
  readonly endpoint: string
  readonly health: boolean
  readonly took: string
  readonly error: string
}

/** From which release on an alarm is an illness, and healthy ones are told on stdout. */
const ASKS_ALARMS: ByRelease<boolean> = { '3.4': false, '3.5': true }

/** All endpoints at once: each reads a key, which needs a quorum. */
function* endpointHealth(line: Invocation): Program {
  line.checkFormat()
  const asksAlarms = ofRelease(ASKS_ALARMS, line.shell.release)
  const endpoints = yield* wantedEndpoints(line)
  const replies = yield* callAll(
    endpoints.map((endpoint) => ({
      ...line.callOf({ verb: 'get', key: 'health', serializable: false }, [endpoint]),
      apart: true,
    })),
  )
  // DIFF(etcd): asked when all have answered, not each when it has.
  const illnesses = replies.map(illnessOf)
  const healthy = endpoints.filter((_, i) => illnesses[i] === '')
  const alarms = asksAlarms
    ? yield* callAll(healthy.map((endpoint) => line.callOf({ verb: 'alarm-list' }, [endpoint])))
    : []
  const found = replies.map((reply, i): Health => {
    const endpoint = endpoints[i] ?? ''
    const error = illnesses[i] || alarmsTold(alarms[healthy.indexOf(endpoint)])
    return {
      endpoint,
      health: error === '',
      took: reply.tookMicros === null ? '' : goDuration(reply.tookMicros),
      error,
    }
  })
  switch (line.format) {
    case 'simple':
      for (const { endpoint, health, took, error } of found) {
        if (!health) line.shell.err(`${endpoint} is unhealthy: failed to commit proposal: ${error}\n`)
        else {
          const text = `${endpoint} is healthy: successfully committed proposal: took = ${took}\n`
          if (asksAlarms) line.shell.out(text)
          else line.shell.err(text)
        }
      }
      break
    case 'table':
      line.table(
        ['ENDPOINT', 'HEALTH', 'TOOK', 'ERROR'],
        found.map(({ endpoint, health, took, error }) => [endpoint, String(health), took, error]),
      )
      break
    case 'json':
      line.shell.out(
        `${jsonList(
          found.map(({ endpoint, health, took, error }) =>
            jsonObject([
              ['endpoint', jsonText(endpoint)],
              ['health', jsonTruth(health)],
              ['took', jsonText(took)],
              ['error', omitNoText(error)],
            ]),
          ),
        )}\n`,
      )
      break
    case 'fields':
      for (const { endpoint, health, took, error } of found) {
        line.shell.out(
          `${field('Endpoint', jsonText(endpoint))}${field('Health', health)}${field('Took', took)}${field('Error', error)}\n`,
        )
      }
  }
  if (found.some(({ health }) => !health)) throw new ExitError(EXIT_ERROR, 'unhealthy cluster')
  return 0
}

const PERMISSION_DENIED = 'etcdserver: permission denied'

/** '' for none: who may not read the key has his answer from a quorum all the same. */
function illnessOf(reply: Reply): string {
  return reply.ok || reply.error === PERMISSION_DENIED ? '' : reply.error
}

/** '' when there are none. */
function alarmsTold(reply: Reply | undefined): string {
  if (reply === undefined) return ''
  if (!reply.ok || reply.response.kind !== 'alarm') return 'Unable to fetch the alarm list'
  const { alarms } = reply.response
  return alarms.length === 0 ? '' : `Active Alarm(s): ${alarms.map(({ alarm }) => `${alarm} `).join('')}`
}

/** Newer ones say of which revision the hash is. */
const HASH_ROWS: ByRelease<EndpointRows<HashResponse>> = {
  '3.4': {
    columns: ['ENDPOINT', 'HASH'],
    cells: (endpoint, { hash }) => [endpoint, String(hash)],
  },
  '3.6': {
    columns: ['ENDPOINT', 'HASH', 'HASH REVISION'],
    cells: (endpoint, { hash, hashRevision }) => [endpoint, String(hash), String(hashRevision)],
  },
}

function* endpointHashKv(line: Invocation): Program {
  line.checkFormat()
  const found: EndpointResponse<HashResponse>[] = []
  let failure: string | null = null
  for (const endpoint of yield* wantedEndpoints(line)) {
    const reply = yield* callOne(line.callOf({ verb: 'hash-kv', revision: line.int('rev') }, [endpoint]))
    if (reply.ok && reply.response.kind === 'hash-kv') found.push([endpoint, reply.response])
    else {
      failure = reply.ok ? '' : reply.error
      line.shell.err(`Failed to get the hash of endpoint ${endpoint} (${failure})\n`)
    }
  }
  printEndpoints(line, found, { rows: HASH_ROWS, jsonKey: 'HashKV', fields: hashFields })
  if (failure !== null) throw new ExitError(EXIT_ERROR, failure)
  return 0
}

type EndpointResponse<R> = readonly [endpoint: string, response: R]

interface EndpointFormats<R> {
  readonly rows: ByRelease<EndpointRows<R>>
  readonly jsonKey: string
  readonly fields: (response: R, endpoint: string, form: Invocation['form']) => string
}

/** Prints one response per endpoint in the format chosen with `--write-out`. */
function printEndpoints<R extends StatusResponse | HashResponse>(
  line: Invocation,
  found: readonly EndpointResponse<R>[],
  formats: EndpointFormats<R>,
): void {
  const { columns, cells } = ofRelease(formats.rows, line.shell.release)
  const rows = found.map(([endpoint, response]) => cells(endpoint, response))
  switch (line.format) {
    case 'simple':
      return line.shell.out(rows.map((row) => `${row.join(', ')}\n`).join(''))
    case 'table':
      return line.table(columns, rows)
    case 'json': {
      const objects = found.map(([endpoint, response]) =>
        jsonObject([
          ['Endpoint', jsonText(endpoint)],
          [formats.jsonKey, line.json(response)],
        ]),
      )
      return line.shell.out(`${toldJson(line, objects)}\n`)
    }
    case 'fields':
      for (const [endpoint, response] of found)
        line.shell.out(`${formats.fields(response, endpoint, line.form)}\n`)
  }
}

/** What `-w json` says when no endpoint answered. */
const NOBODY: ByRelease<GoJson> = { '3.4': jsonList([]), '3.6': JSON_NULL }

function toldJson({ shell }: Invocation, told: readonly GoJson[]): GoJson {
  return told.length === 0 ? ofRelease(NOBODY, shell.release) : jsonList(told)
}

/** Who is not let in here ends with another exit code than elsewhere. */
function* askForMembers(line: Invocation): Generator<Effect, Reply, Resumed> {
  try {
    const call = line.callOf(memberListOf(line))
    return yield* callOne(factsOf(line.shell.release).has('lists-unnamed') ? { ...call, token: '' } : call)
  } catch (error) {
    throw error instanceof ExitError ? new ExitError(EXIT_ERROR, error.message) : error
  }
}

/** With `--cluster` the client URLs of all members. */
export function* wantedEndpoints(line: Invocation): Generator<Effect, readonly string[], Resumed> {
  if (!line.on('cluster')) return line.endpoints
  const reply = yield* askForMembers(line)
  if (!reply.ok) {
    throw new ExitError(EXIT_ERROR, `failed to fetch endpoints from etcd cluster member list: ${reply.error}`)
  }
  const response = answered(reply)
  return response.kind === 'member-list' ? response.members.flatMap(({ clientURLs }) => clientURLs) : []
}
