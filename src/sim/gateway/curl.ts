import { hostPort } from '../../etcd/etcdctl/host-port.ts'
import {
  callOne,
  listen,
  open,
  type RpcCall,
  type CommandShell,
  type Program,
} from '../../etcd/etcdctl/program.ts'
import type { Simulation } from '../cluster/simulation.ts'
import { answerJson, errorJson } from './answers.ts'
import { probe } from './probes.ts'
import { BadBody, NoText, requestOf, STREAMS } from './requests.ts'

interface CurlLine {
  readonly url: string
  readonly body: string | null
  readonly method: string | null
  readonly token: string
  readonly silent: boolean
}

const EXIT_USAGE = 2
const EXIT_NO_CONNECTION = 7
/** Longer than any time-out of the server's: curl has none of its own. */
const TIMEOUT = 60_000_000

/** `curl` on the machine of a simulation. `lacks`: tells of a flag, a path or a host that only the real one has. */
export function curl(sim: Simulation, lacks: (what: string) => void) {
  return function* (argv: readonly string[], shell: CommandShell): Program {
    const lacking = (what: string): number => {
      lacks(`curl ${what}`)
      return EXIT_USAGE
    }
    const line = readLine(argv.slice(1))
    if (typeof line === 'string') return lacking(line)
    const [, host = '', port = '80', path = '', query = ''] =
      /^(?:\w+:\/\/)?([^/:]*)(?::(\d+))?([^?]*)\??(.*)/.exec(line.url) ?? []
    const address = hostPort(`${host}:${port}`)
    if (!address.startsWith('127.0.0.1:')) return lacking(host)
    const member = sim.members.findLast(({ identity }) => identity.clientURLs.map(hostPort).includes(address))
    if (member?.server == null) {
      if (!line.silent)
        shell.err(
          `curl: (7) Failed to connect to ${host} port ${port} after 0 ms: Couldn't connect to server\n`,
        )
      return EXIT_NO_CONNECTION
    }
    const route = /^\/v3(?:beta)?\/(.*)/.exec(path)?.[1]
    if (route === undefined) {
      if (/^\/(v2|debug|config)\b/.test(path)) return lacking(path)
      shell.out(yield* probe(sim, member, address, path, query))
      return 0
    }
    if ((line.method ?? (line.body === null ? 'GET' : 'POST')) !== 'POST')
      return lacking(`-X ${line.method ?? 'GET'} ${path}`)
    try {
      const request = requestOf(route, line.body ?? '')
      if (request === null) return lacking(path)
      return yield* ask(
        route,
        { request, endpoints: [address], timeoutMicros: TIMEOUT, token: line.token },
        shell,
      )
    } catch (error) {
      if (error instanceof NoText || error instanceof BadBody) return lacking(`-d ${error.message}`)
      throw error
    }
  }
}

function* ask(route: string, call: RpcCall, shell: CommandShell): Program {
  if (call.request.verb !== 'watch') {
    const reply = yield* callOne(call)
    if (!reply.ok) shell.out(errorJson(reply.error, shell.release))
    else if (STREAMS.includes(route)) shell.out(`{"result":${answerJson(reply.response, shell.release)}}\n`)
    else shell.out(answerJson(reply.response, shell.release))
    return 0
  }
  yield* open(call)
  for (;;) {
    const heard = yield* listen(false)
    if (heard.kind === 'end') return 0
    if (heard.kind === 'item') shell.out(`{"result":${answerJson(heard.response, shell.release)}}\n`)
  }
}

/** The line, or the flag that is not known here. */
function readLine(words: readonly string[]): CurlLine | string {
  const left = words.flatMap((word) => /^(-[sSLkN]*[XdH])([^]+)$/.exec(word)?.slice(1) ?? [word])
  let line: CurlLine = { url: '', body: null, method: null, token: '', silent: false }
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
