import { parseHashParams } from '../../../base/hash-params.ts'
import { err, ok } from '../../../base/result.ts'
import type { WorkerRequest, WorkerResult } from '../../../model/protocol/messages.ts'
import type { Recording } from '../../../model/recording/recording.ts'
import { formatUserError } from '../../../model/errors/user-error-text.ts'
import { getLanguagePack } from '../../../i18n/translator.ts'
import type { LiveActionKind, LiveMove, LiveRunSource } from '../../../web/session/run/run-manager.ts'
import type { Session } from '../../../web/session/session.ts'
import { LIVE_URL_KEY } from '../model/constants.ts'
import {
  type ActionOutcome,
  type MessageToPage,
  type PageAction,
  type LineOutput,
  CLOSE_CODES,
  SOCKET_PATH,
  type MessageFromPage,
} from '../model/socket-messages.ts'
import { LiveFollower } from './live-follower.ts'
import { useLiveStore } from './live-store.ts'
import { toPrintableText } from '../../../base/text.ts'
import type { Pos } from '../../../model/position.ts'
import { type ConsoleLine, type ConsoleView, CTRL_C, CTRL_D, CTRL_Z } from '../../../model/panels/console.ts'

type Extension = Extract<MessageToPage, { readonly kind: 'extend' }>

/** Connects the page to the `etcdscope serve` that served it, with the token in its URL. */
export function followLiveSession(session: Session): void {
  session.pause()
  new LiveSession(session, parseHashParams(location.hash).get(LIVE_URL_KEY) ?? '').connect()
}

/** Feeds the socket's inputs to the worker, and sends the user's actions the other way. */
class LiveSession implements LiveRunSource, LiveSocketListener {
  private readonly session: Session
  private readonly socket: LiveSocket
  private readonly follower: LiveFollower
  private readonly console = new LiveConsole()
  private lastScriptOutput: Promise<unknown> | null = null
  private start: Recording | null = null
  /** The extensions that wait for the worker to start, or null once it has. */
  private early: Extension[] | null = []

  constructor(session: Session, token: string) {
    this.session = session
    this.socket = new LiveSocket(token, this)
    this.follower = new LiveFollower(session)
  }

  connect(): void {
    this.socket.connect()
  }

  onMessage(message: Parameters<LiveSocketListener['onMessage']>[0]): void {
    if (message.kind === 'output') return this.console.receive(message)
    if (message.kind === 'start') {
      this.start = message.recording
      return useLiveStore.setState({ connection: 'open' })
    }
    this.extend(message)
    // The first extension says where the present is.
    if (this.start !== null && this.early?.length === 1) void this.open(this.start)
  }

  onDisconnect(): void {
    useLiveStore.setState({ connection: 'disconnected' })
    this.console.fail(this.texts.notConnected)
  }

  onEnd(why: SocketEnd): void {
    const { session, texts } = this
    const text = texts[why === 'ended' ? 'endedNotice' : why]
    useLiveStore.setState({ connection: 'ended' })
    this.console.fail(texts.notConnected)
    if (this.early?.length === 0) session.live.fail(text)
    else session.showNotice(why === 'ended' ? 'info' : 'error', text)
  }

  move(move: LiveMove): Promise<void> {
    return this.follower.move(move)
  }

  readConsole() {
    return this.console.read()
  }

  async perform(request: WorkerRequest<LiveActionKind>): Promise<WorkerResult<LiveActionKind>> {
    if (request.kind === 'act') {
      let pos = request.at
      for (const input of request.inputs) {
        const outcome = await this.apply({ kind: 'act', input })
        if (!outcome.ok) return outcome
        pos = outcome.value.pos
      }
      return ok(pos)
    }
    const { goal } = request
    if (goal.kind === 'ask-for-votes' || goal.kind === 'compact-entry') return err({ why: 'live-run' })
    const outcome = await this.apply({ kind: 'plan', goal })
    if (!outcome.ok) return outcome
    const { obstacle } = outcome.value
    return ok(obstacle ? { kind: 'impossible', obstacle } : { kind: 'planned', steps: [] })
  }

  private async open(start: Recording): Promise<void> {
    const { session, follower } = this
    await session.live.open(start, this)
    const early = this.early ?? []
    this.early = null
    for (const extension of early) this.extend(extension)
    useLiveStore.setState({
      percent: 0,
      controls: { goLive: () => follower.request('go-live') },
    })
    follower.request('go-live')
  }

  private extend(extension: Extension): void {
    if (this.early !== null) return void this.early.push(extension)
    const { now, refusedCalls, isTooLong, endpoints } = extension.status
    this.follower.extend(extension, now)
    useLiveStore.setState({ refusedCalls, isTooLong, endpoints: endpoints.join(',') })
  }

  /** Has the cluster apply an action, and then shows it from its start. */
  private async apply(action: PageAction): Promise<ActionOutcome> {
    const outcome = await this.socket.request(action)
    if (outcome === null) return err({ why: 'message', text: this.texts.notConnected })
    if (outcome.ok && outcome.value.obstacle === undefined) await this.follower.followFrom(outcome.value.pos)
    return outcome
  }

  /** Runs one command of the console, which shows its output, or of a script, which waits for the one before. */
  async runLine(text: string, typed: boolean): ReturnType<LiveRunSource['runLine']> {
    const none = { outputs: [Promise.resolve({ stdout: '', stderr: '', exit: 0 })] }
    if (text.startsWith(CTRL_C)) {
      const line = text === CTRL_C ? this.console.newestRunning() : Number(text.slice(1))
      if (line !== undefined) await this.socket.request({ kind: 'interrupt', line })
      return none
    }
    if ([CTRL_D, CTRL_Z, ''].includes(text.trim())) return none
    if (!typed) await this.lastScriptOutput
    const { line, ended } = this.console.add(text, this.session.currentPos())
    const outcome = await this.apply({ kind: 'line', line, text })
    if (!outcome.ok) this.console.fail(formatUserError(outcome.error), [line])
    if (typed) return none
    this.lastScriptOutput = ended
    return { outputs: [ended.then(({ stdout, stderr, exit }) => ({ stdout, stderr, exit: exit ?? 0 }))] }
  }

  private get texts() {
    return getLanguagePack(this.session.store.getState().view.lang).serve
  }
}

const MAX_LINES = 300

/** The console of a live session. Its lines run in Node, and it shows their present state wherever the playhead is. */
export class LiveConsole {
  private readonly lines = new Map<number, ConsoleLine>()
  private readonly waiting = new Map<number, (output: LineOutput) => void>()
  private count = 0

  /** Adds a line, and returns its number and its final output. */
  add(text: string, pos: Pos): { readonly line: number; readonly ended: Promise<LineOutput> } {
    const number = this.count++
    const started = { typedAt: pos, startedAt: pos, endedAt: null, state: 'waits', exit: null } as const
    this.lines.set(number, {
      number,
      text,
      ...started,
      pieces: [],
      sendsRequest: false,
      target: null,
    })
    this.lines.delete(number - MAX_LINES)
    return { line: number, ended: new Promise((resolve) => this.waiting.set(number, resolve)) }
  }

  receive(output: LineOutput): void {
    const { line, stdout, stderr, isStreaming, exit } = output
    const known = this.lines.get(line)
    const pieces = [
      { to: 'out', text: toPrintableText(stdout) } as const,
      { to: 'err', text: toPrintableText(stderr) } as const,
    ].filter(({ text }) => text !== '')
    const state = exit !== null ? 'ended' : isStreaming ? 'listens' : 'waits'
    if (known !== undefined)
      this.lines.set(line, { ...known, pieces, state, exit, endedAt: exit === null ? null : known.typedAt })
    if (exit === null) return
    this.waiting.get(line)?.(output)
    this.waiting.delete(line)
  }

  /** Ends a line, or by default every running one, with an error. */
  fail(message: string, lines: readonly number[] = [...this.waiting.keys()]): void {
    for (const line of lines) {
      const stdout = this.lines.get(line)?.pieces.find(({ to }) => to === 'out')?.text ?? ''
      this.receive({ kind: 'output', line, stdout, stderr: `${message}\n`, isStreaming: false, exit: 2 })
    }
  }

  /** Returns the number of the newest running line. */
  newestRunning(): number | undefined {
    return [...this.waiting.keys()].at(-1)
  }

  /** Lines never queue, so none is in the foreground. */
  read(): Pick<ConsoleView, 'lines' | 'foreground'> {
    return { lines: [...this.lines.values()], foreground: null }
  }
}

const LOOPBACK_NAMES = ['127.0.0.1', 'localhost']
const RETRY_MILLIS = { first: 250, most: 5000 }

/** Why a socket has closed for good. `unreachable` means that it never opened. */
type SocketEnd = keyof typeof CLOSE_CODES | 'unreachable' | 'noToken'

interface LiveSocketListener {
  onMessage(message: Exclude<MessageToPage, { readonly kind: 'outcome' }>): void
  /** The socket has broken. It reconnects, and resumes after the inputs that it has delivered. */
  onDisconnect(): void
  onEnd(why: SocketEnd): void
}

/** The page's connection to `etcdscope serve`, always on the page's own origin. */
class LiveSocket {
  private readonly token: string
  private readonly listener: LiveSocketListener
  private socket: WebSocket | null = null
  private received = 0
  private hasOpened = false
  private retryMillis = RETRY_MILLIS.first
  private lastId = 0
  private readonly pending = new Map<number, (outcome: ActionOutcome | null) => void>()

  constructor(token: string, listener: LiveSocketListener) {
    this.token = token
    this.listener = listener
  }

  connect(): void {
    if (this.token === '') return this.listener.onEnd('noToken')
    // A copy of the site elsewhere must never send the token to its server.
    if (
      location.protocol !== 'http:' ||
      !LOOPBACK_NAMES.includes(location.hostname) ||
      !/^\w+$/.test(this.token)
    )
      return this.listener.onEnd('unreachable')
    const socket = new WebSocket(`ws://${location.host}${SOCKET_PATH}?from=${this.received}`, this.token)
    this.socket = socket
    socket.addEventListener('message', ({ data }: MessageEvent<string>) =>
      this.handleMessage(JSON.parse(data) as MessageToPage),
    )
    socket.addEventListener('close', ({ code }) => this.handleClose(code))
  }

  /** Resolves to null if the socket is not open, or closes before the outcome arrives. */
  request(action: PageAction): Promise<ActionOutcome | null> {
    if (this.socket?.readyState !== WebSocket.OPEN) return Promise.resolve(null)
    const id = ++this.lastId
    this.socket.send(JSON.stringify({ id, action } satisfies MessageFromPage))
    return new Promise((resolve) => this.pending.set(id, resolve))
  }

  private handleMessage(message: MessageToPage): void {
    this.hasOpened = true
    this.retryMillis = RETRY_MILLIS.first
    if (message.kind === 'extend') this.received += message.inputs.length
    if (message.kind !== 'outcome') return this.listener.onMessage(message)
    this.pending.get(message.id)?.(message.outcome)
    this.pending.delete(message.id)
  }

  private handleClose(code: number): void {
    for (const resolve of this.pending.values()) resolve(null)
    this.pending.clear()
    const why = (Object.keys(CLOSE_CODES) as (keyof typeof CLOSE_CODES)[]).find(
      (one) => CLOSE_CODES[one] === code,
    )
    if (why !== undefined || !this.hasOpened) return this.listener.onEnd(why ?? 'unreachable')
    this.listener.onDisconnect()
    setTimeout(() => this.connect(), this.retryMillis)
    this.retryMillis = Math.min(2 * this.retryMillis, RETRY_MILLIS.most)
  }
}
