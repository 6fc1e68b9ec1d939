import {
  CLOSE_CODES,
  SOCKET_PATH,
  type ActionOutcome,
  type MessageFromPage,
  type MessageToPage,
  type PageAction,
} from '../model/socket-messages.ts'

const LOOPBACK_NAMES = ['127.0.0.1', 'localhost']
const RETRY_MILLIS = { first: 250, most: 5000 }

/** Why a socket has closed for good. `unreachable` means that it never opened. */
export type SocketEnd = keyof typeof CLOSE_CODES | 'unreachable'

export interface LiveSocketListener {
  onMessage(message: Exclude<MessageToPage, { readonly kind: 'outcome' }>): void
  /** The socket has broken. It reconnects, and resumes after the inputs that it has delivered. */
  onDisconnect(): void
  onEnd(why: SocketEnd): void
}

/** The page's connection to `etcdscope serve`, always on the page's own origin. */
export class LiveSocket {
  private socket: WebSocket | null = null
  private received = 0
  private hasOpened = false
  private retryMillis = RETRY_MILLIS.first
  private lastId = 0
  private readonly pending = new Map<number, (outcome: ActionOutcome | null) => void>()

  constructor(
    private readonly token: string,
    private readonly listener: LiveSocketListener,
  ) {}

  connect(): void {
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
