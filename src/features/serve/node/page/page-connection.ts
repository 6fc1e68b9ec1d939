import type { WebSocket } from 'ws'

import { err } from '../../../../base/result.ts'
import { CLOSE_CODES, type MessageToPage, type SessionStatus } from '../../model/socket-messages.ts'
import type { InputLog } from './input-log.ts'
import { parsePageMessage, type PageActions } from './page-actions.ts'

/** A page may send this many messages at once, and regains this many per second. */
export const MESSAGE_RATE = { burst: 40, perSecond: 10 }
/** A plan copies the whole simulation, so it counts as this many messages. */
const PLAN_COST = 8
/** A page that sends while it has left this many bytes unread is disconnected. */
const MAX_UNREAD_BYTES = 64 * 1024 * 1024
/** WebSocket's close code for a message that breaks the rules. */
export const POLICY_VIOLATION = 1008

/** One page's socket. It has at most one batch of inputs on its way, so a slow reader costs no memory. */
export class PageConnection {
  private isSending = false
  private allowance = MESSAGE_RATE.burst
  private refilledAt = performance.now()

  /** @param next The number of inputs that the page already has. */
  constructor(
    private readonly socket: WebSocket,
    private readonly log: InputLog,
    private readonly actions: PageActions,
    private readonly status: () => SessionStatus,
    private next: number,
  ) {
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
