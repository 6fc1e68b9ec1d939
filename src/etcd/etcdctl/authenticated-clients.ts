import type { EtcdctlInvocation } from './invocation.ts'
import {
  callRpc,
  EXIT_BAD_CONNECTION,
  ExitError,
  type RpcCall,
  type CommandIoRequest,
  type CommandCoroutine,
  type RpcReply,
  type CommandIoResult,
  type CommandShell,
} from './program.ts'

interface Credentials {
  readonly name: string
  readonly password: string
}

type Step<T> = Generator<CommandIoRequest, T, CommandIoResult>
/** The auth token that a client sends with its requests, or '' for none. */
type Token = string

const NOT_ENABLED = 'etcdserver: authentication is not enabled'
const STREAMS = ['snapshot', 'lease-keep-alive']

/** Wraps a command so that every request it sends is authenticated as the `--user`. */
export function* withAuthentication(cmd: EtcdctlInvocation, running: CommandCoroutine): CommandCoroutine {
  const clients = new AuthenticatedClients(cmd)
  let next = running.next()
  while (next.done !== true) {
    let resumed: CommandIoResult
    try {
      resumed = yield* clients.perform(next.value)
    } catch (error) {
      next = running.throw(error)
      continue
    }
    next = running.next(resumed)
  }
  return next.value
}

/**
 * Models clientv3's authentication: one client per endpoint list, which authenticates on creation and again before each
 * stream.
 */
class AuthenticatedClients {
  private readonly cmd: EtcdctlInvocation
  private readonly tokens = new Map<string, Token>()
  private credentials: Credentials | null = null

  constructor(cmd: EtcdctlInvocation) {
    this.cmd = cmd
  }

  *perform(effect: CommandIoRequest): Step<CommandIoResult> {
    switch (effect.kind) {
      case 'connect':
        yield* this.token(effect.endpoints)
        return { kind: 'done' }
      case 'open':
        return yield { kind: 'open', call: yield* this.attachToken(effect.call, true) }
      case 'call': {
        const calls: (RpcCall | RpcReply)[] = []
        for (const call of effect.calls) calls.push(yield* this.tryAttachToken(call))
        const resumed = yield { kind: 'call', calls: calls.filter((one) => 'request' in one) }
        const replies = resumed.kind === 'replies' ? [...resumed.replies] : []
        const all = calls.flatMap((one) => ('request' in one ? (replies.shift() ?? []) : one))
        return { kind: 'replies', replies: all }
      }
      default:
        return yield effect
    }
  }

  /**
   * Attaches a token to a call. For a per-endpoint call, an authentication failure becomes that call's reply instead of
   * ending the command.
   */
  private *tryAttachToken(call: RpcCall): Step<RpcCall | RpcReply> {
    try {
      return yield* this.attachToken(call, STREAMS.includes(call.request.verb))
    } catch (error) {
      if (!(error instanceof ExitError) || call.ownClient !== true) throw error
      return { ok: false, error: error.message, tookMicros: null }
    }
  }

  private *attachToken(call: RpcCall, isStream: boolean): Step<RpcCall> {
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
    const { name, password } = (this.credentials ??= yield* this.readCredentials())
    if (name === '' || password === '') return ''
    const timeoutMicros = this.cmd.durationFlag('dial-timeout', '2s')
    const request = { verb: 'authenticate', name, password } as const
    const reply = yield* callRpc({ request, endpoints, timeoutMicros })
    if (reply.ok) return reply.response.kind === 'authenticate' ? reply.response.token : ''
    if (reply.error === NOT_ENABLED) return ''
    throw new ExitError(EXIT_BAD_CONNECTION, reply.error)
  }

  /**
   * Reads the credentials from `--user name:password`, or from a bare name plus `--password` or a prompt.
   * DIFF(etcd): with `--cluster`, newer releases prompt twice.
   */
  private *readCredentials(): Step<Credentials> {
    const { cmd } = this
    const user = cmd.stringFlag('user')
    const password = cmd.stringFlag('password')
    if (password !== '') return { name: user, password }
    const colon = user.indexOf(':')
    if (colon >= 0) return { name: user.slice(0, colon), password: user.slice(colon + 1) }
    return { name: user, password: yield* promptPassword(cmd.shell, 'Password: ') }
  }
}

/** Prompts for a password without echoing it. Returns '' at end of input. */
export function* promptPassword(
  shell: CommandShell,
  prompt: string,
): Generator<CommandIoRequest, string, CommandIoResult> {
  shell.out(prompt)
  const resumed = yield { kind: 'listen', stdin: true, timeout: null, noEcho: true }
  shell.out('\n')
  const typed = resumed.kind === 'heard' && resumed.event.kind === 'line' ? resumed.event.text : null
  return (typed ?? '').replace(/\n$/, '')
}
