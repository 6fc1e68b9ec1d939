import { normalizeHostPort } from '../../../../etcd/etcdctl/host-port.ts'
import {
  callRpc,
  waitForStreamOrStdin,
  openRpcStream,
  type RpcCall,
  type CommandShell,
  type CommandCoroutine,
} from '../../../../etcd/etcdctl/program.ts'
import type { Simulation } from '../../../../sim/cluster/simulation.ts'
import { gatewayResponseJson, gatewayErrorJson } from './response-json.ts'
import { handleHttpProbe } from './probes.ts'
import {
  InvalidBodyError,
  NonUtf8Error,
  parseGatewayRequest,
  GATEWAY_STREAMING_PATHS,
} from './parse-request.ts'

interface CurlArgs {
  readonly url: string
  readonly body: string | null
  readonly method: string | null
  readonly token: string
  readonly silent: boolean
}

const EXIT_USAGE = 2
const EXIT_NO_CONNECTION = 7
/** Longer than any server timeout, because curl has no timeout of its own. */
const TIMEOUT = 60_000_000

/**
 * Returns a simulated `curl` for the cluster. `onUnsupported` is called with any flag, path or host that is not
 * simulated.
 */
export function createSimulatedCurl(sim: Simulation, onUnsupported: (what: string) => void) {
  return function* (argv: readonly string[], shell: CommandShell): CommandCoroutine {
    const unsupported = (what: string): number => {
      onUnsupported(`curl ${what}`)
      return EXIT_USAGE
    }
    const line = parseCurlArgs(argv.slice(1))
    if (typeof line === 'string') return unsupported(line)
    const [, host = '', port = '80', path = '', query = ''] =
      /^(?:\w+:\/\/)?([^/:]*)(?::(\d+))?([^?]*)\??(.*)/.exec(line.url) ?? []
    const address = normalizeHostPort(`${host}:${port}`)
    if (!address.startsWith('127.0.0.1:')) return unsupported(host)
    const member = sim.members.findLast(({ identity }) =>
      identity.clientURLs.map(normalizeHostPort).includes(address),
    )
    if (member?.server == null) {
      if (!line.silent)
        shell.err(
          `curl: (7) Failed to connect to ${host} port ${port} after 0 ms: Couldn't connect to server\n`,
        )
      return EXIT_NO_CONNECTION
    }
    const route = /^\/v3(?:beta)?\/(.*)/.exec(path)?.[1]
    if (route === undefined) {
      if (/^\/(v2|debug|config)\b/.test(path)) return unsupported(path)
      shell.out(yield* handleHttpProbe(sim, member, address, path, query))
      return 0
    }
    if ((line.method ?? (line.body === null ? 'GET' : 'POST')) !== 'POST')
      return unsupported(`-X ${line.method ?? 'GET'} ${path}`)
    try {
      const request = parseGatewayRequest(route, line.body ?? '')
      if (request === null) return unsupported(path)
      return yield* callGateway(
        route,
        { request, endpoints: [address], timeoutMicros: TIMEOUT, token: line.token },
        shell,
      )
    } catch (error) {
      if (error instanceof NonUtf8Error || error instanceof InvalidBodyError)
        return unsupported(`-d ${error.message}`)
      throw error
    }
  }
}

function* callGateway(route: string, call: RpcCall, shell: CommandShell): CommandCoroutine {
  if (call.request.verb !== 'watch') {
    const reply = yield* callRpc(call)
    if (!reply.ok) shell.out(gatewayErrorJson(reply.error, shell.release))
    else if (GATEWAY_STREAMING_PATHS.includes(route))
      shell.out(`{"result":${gatewayResponseJson(reply.response, shell.release)}}\n`)
    else shell.out(gatewayResponseJson(reply.response, shell.release))
    return 0
  }
  yield* openRpcStream(call)
  for (;;) {
    const next = yield* waitForStreamOrStdin(false)
    if (next.kind === 'end') return 0
    if (next.kind === 'item') shell.out(`{"result":${gatewayResponseJson(next.response, shell.release)}}\n`)
  }
}

/** Parses curl's arguments. Returns the offending flag instead if one is not supported. */
function parseCurlArgs(words: readonly string[]): CurlArgs | string {
  const left = words.flatMap((word) => /^(-[sSLkN]*[XdH])([^]+)$/.exec(word)?.slice(1) ?? [word])
  let line: CurlArgs = { url: '', body: null, method: null, token: '', silent: false }
  for (let word = left.shift(); word !== undefined; word = left.shift()) {
    if (/^(-[SLkN]*s|--silent)/.test(word)) line = { ...line, silent: !word.includes('S') }
    if (!word.startsWith('-')) line = { ...line, url: word }
    else if (/^(-[sSLkN]*X|--request)$/.test(word)) line = { ...line, method: left.shift() ?? '' }
    else if (/^(-[sSLkN]*d|--data(-raw|-binary)?)$/.test(word)) line = { ...line, body: left.shift() ?? '' }
    else if (/^(-[sSLkN]*H|--header)$/.test(word))
      line = {
        ...line,
        token: /^authorization: *(?:Bearer )?(.*)/i.exec(left.shift() ?? '')?.[1] ?? line.token,
      }
    else if (!/^(-[sSLkN]+|--(silent|show-error|location|insecure|no-buffer|http1\.1))$/.test(word))
      return word
  }
  return line
}
