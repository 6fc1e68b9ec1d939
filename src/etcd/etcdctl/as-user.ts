import { askPassword } from './ask-password.ts'
import type { Invocation } from './invocation.ts'
import {
  callOne,
  EXIT_BAD_CONNECTION,
  ExitError,
  type RpcCall,
  type Effect,
  type Program,
  type Reply,
  type Resumed,
} from './program.ts'

interface Credentials {
  readonly name: string
  readonly password: string
}

type Step<T> = Generator<Effect, T, Resumed>
/** What a client shows with its requests; '': nothing. */
type Token = string

const NOT_ENABLED = 'etcdserver: authentication is not enabled'
const STREAMS = ['snapshot', 'lease-keep-alive']

/** A command for whom `--user` names: each of its requests shows who he is. */
export function* asUser(line: Invocation, running: Program): Program {
  const clients = new Clients(line)
  let next = running.next()
  while (next.done !== true) {
    let resumed: Resumed
    try {
      resumed = yield* clients.carryOut(next.value)
    } catch (error) {
      next = running.throw(error)
      continue
    }
    next = running.next(resumed)
  }
  return next.value
}

/** As etcdctl's library: one for each list of endpoints, let in when it is made, and once more before each stream. */
class Clients {
  private readonly tokens = new Map<string, Token>()
  private who: Credentials | null = null

  constructor(private readonly line: Invocation) {}

  *carryOut(effect: Effect): Step<Resumed> {
    switch (effect.kind) {
      case 'connect':
        yield* this.token(effect.endpoints)
        return { kind: 'done' }
      case 'open':
        return yield { kind: 'open', call: yield* this.shown(effect.call, true) }
      case 'call': {
        const calls: (RpcCall | Reply)[] = []
        for (const call of effect.calls) calls.push(yield* this.tried(call))
        const resumed = yield { kind: 'call', calls: calls.filter((one) => 'request' in one) }
        const replies = resumed.kind === 'replies' ? [...resumed.replies] : []
        const all = calls.flatMap((one) => ('request' in one ? (replies.shift() ?? []) : one))
        return { kind: 'replies', replies: all }
      }
      default:
        return yield effect
    }
  }

  /** That nobody is let in is the answer, where one is wanted of each endpoint. */
  private *tried(call: RpcCall): Step<RpcCall | Reply> {
    try {
      return yield* this.shown(call, STREAMS.includes(call.request.verb))
    } catch (error) {
      if (!(error instanceof ExitError) || call.apart !== true) throw error
      return { ok: false, error: error.message, tookMicros: null }
    }
  }

  private *shown(call: RpcCall, isStream: boolean): Step<RpcCall> {
    if (call.token !== undefined) return call
    let token = yield* this.token(call.endpoints)
    if (isStream) token = yield* this.authenticate(call.endpoints)
    return token === '' ? call : { ...call, token }
  }

  private *token(endpoints: readonly string[]): Step<Token> {
    const client = endpoints.join()
    const token = this.tokens.get(client) ?? (yield* this.authenticate(endpoints))
    this.tokens.set(client, token)
    return token
  }

  private *authenticate(endpoints: readonly string[]): Step<Token> {
    const { name, password } = (this.who ??= yield* this.whoAsks())
    if (name === '' || password === '') return ''
    const timeoutMicros = this.line.micros('dial-timeout', '2s')
    const request = { verb: 'authenticate', name, password } as const
    const reply = yield* callOne({ request, endpoints, timeoutMicros })
    if (reply.ok) return reply.response.kind === 'authenticate' ? reply.response.token : ''
    if (reply.error === NOT_ENABLED) return ''
    throw new ExitError(EXIT_BAD_CONNECTION, reply.error)
  }

  /**
   * `name:password`, or a name alone, whose password is in a flag of its own, or is asked for.
   * DIFF(etcd): with `--cluster` newer ones ask for it twice.
   */
  private *whoAsks(): Step<Credentials> {
    const { line } = this
    const user = line.text('user')
    const password = line.text('password')
    if (password !== '') return { name: user, password }
    const colon = user.indexOf(':')
    if (colon >= 0) return { name: user.slice(0, colon), password: user.slice(colon + 1) }
    return { name: user, password: yield* askPassword(line.shell, 'Password: ') }
  }
}
