import { randomBytes, timingSafeEqual } from 'node:crypto'
import { createServer, type IncomingMessage, type ServerResponse } from 'node:http'
import { WebSocketServer, type WebSocket } from 'ws'
import { readFile } from 'node:fs/promises'
import { join } from 'node:path'

import { createStaticFileHandler } from '../../../../node/static-files.ts'
import { formatHashParams } from '../../../../base/hash-params.ts'
import { ok, type Result, err } from '../../../../base/result.ts'
import type { Name } from '../../../../model/name.ts'
import { RECORDING_VERSION } from '../../../../model/recording/recording.ts'
import { LIVE_URL_KEY } from '../../model/constants.ts'
import {
  CLOSE_CODES,
  SOCKET_PATH,
  type SessionStatus,
  type MessageToPage,
} from '../../model/socket-messages.ts'
import type { LiveCluster } from '../live-cluster.ts'
import { listenOnLoopback, LOOPBACK_HOST } from '../../../../node/loopback.ts'
import { InputLog, type InputLogLimits } from './input-log.ts'
import { PageActions, parsePageMessage } from './page-actions.ts'
import { findSiteFolder } from './site-folder.ts'

export const MAX_PAGES = 8
export const MAX_MESSAGE_BYTES = 512 * 1024
const MAX_TCP_CONNECTIONS = 128
const UPDATE_MILLIS = 60
const TOKEN_BYTES = 16
/** The time that a page has to confirm that its socket is closed. */
const CLOSE_MILLIS = 500
const HEADERS = {
  'content-security-policy': "frame-ancestors 'self'",
  // Another site that opens this page gets no handle to its window.
  'cross-origin-opener-policy': 'same-origin',
  'cross-origin-resource-policy': 'same-origin',
  'x-content-type-options': 'nosniff',
}
/**
 * Makes the bare address open the live page, which then asks for its token. The site would otherwise open its
 * playground, whose cluster is easily mistaken for the served one.
 */
const DEFAULT_TO_LIVE_PAGE = `<script>location.hash || history.replaceState(null, '', '#${LIVE_URL_KEY}=')</script>`

export interface PageServerOptions {
  readonly port: number
  /** The client port of each member that has one. */
  readonly memberPorts: ReadonlyMap<Name, number>
  readonly notify: (sentence: string) => void
  readonly logLimits: InputLogLimits
}

export interface PageServer {
  /** The page's URL, which includes its secret token. */
  readonly url: string
  close(): Promise<void>
}

/** Serves the built site and the page's socket. Call it before the cluster has had any input. */
export async function startPageServer(
  cluster: LiveCluster,
  { port, memberPorts, notify, logLimits }: PageServerOptions,
): Promise<Result<PageServer>> {
  const token = randomBytes(TOKEN_BYTES).toString('hex')
  const stopped = new AbortController()
  // Read now, because inputs can change the cluster's config.
  const { seed, config } = cluster.sim
  const log = new InputLog(logLimits)
  const unsubscribe = cluster.subscribe({ onInput: (input) => log.append(input) })
  const pages = new Set<PageConnection>()
  const sockets = new WebSocketServer({ noServer: true, maxPayload: MAX_MESSAGE_BYTES })
  /** Looked up at the first request, so that a session whose page nobody opens builds nothing. */
  let site: Promise<string> | undefined

  const server = createServer((request, response) => void respond(request, response))
  server.maxConnections = MAX_TCP_CONNECTIONS
  server.on('upgrade', (request, socket, head) => {
    socket.on('error', () => socket.destroy())
    const from = authorizeSocket(request, token)
    if (from === null)
      socket.end('HTTP/1.1 403 Forbidden\r\nconnection: close\r\n\r\n', () => socket.destroy())
    else sockets.handleUpgrade(request, socket, head, (accepted) => attach(accepted, from))
  })
  const bound = await listenOnLoopback(server, port)
  if (!bound.ok) {
    unsubscribe()
    return bound
  }
  const timer = setInterval(update, UPDATE_MILLIS)
  return ok({
    url: `http://${LOOPBACK_HOST}:${bound.value}/#${formatHashParams({ [LIVE_URL_KEY]: token })}`,
    close,
  })

  async function respond(request: IncomingMessage, response: ServerResponse): Promise<void> {
    const fail = (code: number, text: string): void =>
      void response.writeHead(code, { ...HEADERS, 'content-type': 'text/plain' }).end(`${text}\n`)
    if (!hasOwnHost(request)) return fail(403, 'Open the address that etcdscope serve printed.')
    site ??= findSiteFolder(notify, stopped.signal).catch((error: unknown) => {
      if (!stopped.signal.aborted) notify(`The page is not available: ${(error as Error).message}`)
      throw error
    })
    const root = await site.catch(() => null)
    if (root === null) return fail(500, 'The page is not available. The terminal says why.')
    const isPage = /^\/(index\.html)?(\?|$)/.test(request.url ?? '')
    const html = isPage ? await readFile(join(root, 'index.html'), 'utf8').catch(() => null) : null
    if (html === null) return createStaticFileHandler({ root, headers: HEADERS })(request, response)
    response.writeHead(200, { ...HEADERS, 'content-type': 'text/html; charset=utf-8' })
    response.end(html.replace('<head>', `<head>${DEFAULT_TO_LIVE_PAGE}`))
  }

  function attach(socket: WebSocket, from: number): void {
    // The library closes the socket after an error, such as an oversized message.
    socket.on('error', () => undefined)
    if (pages.size >= MAX_PAGES) return socket.close(CLOSE_CODES.tooManyPages)
    if (log.isTooLong && from === 0) return socket.close(CLOSE_CODES.tooLong)
    const page = new PageConnection(socket, log, new PageActions(cluster, stopped.signal), status, from)
    page.send({ kind: 'start', recording: { version: RECORDING_VERSION, seed, config, inputs: [] } })
    pages.add(page)
    socket.on('close', () => pages.delete(page))
  }

  function status(): SessionStatus {
    const endpoints = cluster.sim.members
      .filter(({ name, membershipStatus }) => membershipStatus === 'voter' && memberPorts.has(name))
      .map(({ name }) => `${LOOPBACK_HOST}:${memberPorts.get(name)}`)
    return { now: log.latest.at, endpoints, refusedCalls: cluster.refusedCalls, isTooLong: log.isTooLong }
  }

  function update(): void {
    const wasTooLong = log.isTooLong
    log.seal(cluster.checkpoint())
    if (log.isTooLong && !wasTooLong)
      notify(
        'The session is now too long to reload. Open pages keep following it, and clients are served as before.',
      )
    for (const page of pages) page.update()
  }

  async function close(): Promise<void> {
    stopped.abort()
    clearInterval(timer)
    update()
    unsubscribe()
    for (const socket of sockets.clients) socket.close(CLOSE_CODES.ended)
    const impatience = setTimeout(() => sockets.clients.forEach((socket) => socket.terminate()), CLOSE_MILLIS)
    const closed = new Promise((resolve) => server.close(resolve))
    server.closeAllConnections()
    await closed
    clearTimeout(impatience)
  }
}

/** Returns whether a request names this server. Another name for a loopback address would be DNS rebinding. */
function hasOwnHost({ headers, socket }: IncomingMessage): boolean {
  return [LOOPBACK_HOST, 'localhost'].some((name) => headers.host === `${name}:${socket.localPort}`)
}

/** Returns the number of inputs that the page already has, or null unless it is this server's own page with the token. */
function authorizeSocket(request: IncomingMessage, token: string): number | null {
  const { origin, host, 'sec-websocket-protocol': protocol = '' } = request.headers
  const [given, expected] = [Buffer.from(protocol), Buffer.from(token)]
  const hasToken = given.length === expected.length && timingSafeEqual(given, expected)
  const [, path, from] = /^([^?]*)\?from=(\d{1,12})$/.exec(request.url ?? '') ?? []
  return hasToken && hasOwnHost(request) && origin === `http://${host}` && path === SOCKET_PATH
    ? Number(from)
    : null
}

/** A page may send this many messages at once, and regains this many per second. */
export const MESSAGE_RATE = { burst: 40, perSecond: 10 }
/** A plan copies the whole simulation, so it counts as this many messages. */
const PLAN_COST = 8
/** A page that sends while it has left this many bytes unread is disconnected. */
const MAX_UNREAD_BYTES = 64 * 1024 * 1024
/** WebSocket's close code for a message that breaks the rules. */
export const POLICY_VIOLATION = 1008

/** One page's socket. It has at most one batch of inputs on its way, so a slow reader costs no memory. */
class PageConnection {
  private readonly socket: WebSocket
  private readonly log: InputLog
  private readonly actions: PageActions
  private readonly status: () => SessionStatus
  private next: number
  private isSending = false
  private allowance = MESSAGE_RATE.burst
  private refilledAt = performance.now()

  /** @param next The number of inputs that the page already has. */
  constructor(
    socket: WebSocket,
    log: InputLog,
    actions: PageActions,
    status: () => SessionStatus,
    next: number,
  ) {
    this.socket = socket
    this.log = log
    this.actions = actions
    this.status = status
    this.next = next
    socket.on('message', (data: Buffer) => this.handleMessage(data.toString()))
    socket.on('close', () => actions.interruptLines())
  }

  send(message: MessageToPage): void {
    this.socket.send(JSON.stringify(message))
  }

  /** Sends the page what it lacks, unless it has yet to read the previous batch. */
  update(): void {
    const { socket } = this
    if (this.isSending || socket.readyState !== socket.OPEN) return
    const batch = this.log.read(this.next)
    if (batch === null) return socket.close(CLOSE_CODES.tooLong)
    for (const output of this.actions.takeOutputs()) this.send(output)
    const { json, next, until, hash } = batch
    const rest = JSON.stringify({ kind: 'extend', until, hash, status: this.status() })
    this.next = next
    this.isSending = true
    socket.send(`{"inputs":${json},${rest.slice(1)}`, () => {
      this.isSending = false
      // A write that the kernel accepts at once must not keep the cluster's timer waiting.
      if (hash === null) setImmediate(() => this.update())
    })
  }

  private handleMessage(text: string): void {
    const { socket } = this
    if (socket.readyState !== socket.OPEN) return
    if (socket.bufferedAmount > MAX_UNREAD_BYTES) return socket.terminate()
    const message = parsePageMessage(text)
    if (!message.ok) return socket.close(POLICY_VIOLATION, 'invalid message')
    const { id, action } = message.value
    const outcome = this.spend(action.kind === 'plan' ? PLAN_COST : 1)
      ? this.actions.perform(action)
      : err({ why: 'message', text: 'too many actions at once' } as const)
    this.send({ kind: 'outcome', id, outcome })
  }

  private spend(cost: number): boolean {
    const now = performance.now()
    const regained = ((now - this.refilledAt) / 1000) * MESSAGE_RATE.perSecond
    this.allowance = Math.min(MESSAGE_RATE.burst, this.allowance + regained)
    this.refilledAt = now
    if (this.allowance < cost) return false
    this.allowance -= cost
    return true
  }
}
