import type { WorkerResponse, MessageFromWorker, WorkerRequest } from '../../model/protocol/messages.ts'
import { WORKER_PROTOCOL_VERSION } from '../../model/protocol/messages.ts'
import { err, type Result, ok } from '../../base/result.ts'
import type { Recording } from '../../model/recording/recording.ts'
import type { UserError } from '../../model/recording/user-error.ts'
import type { SimMicros } from '../../model/position.ts'

export type SpawnWorker = () => Promise<Worker>

/** A worker request before `SimWorkerClient` has assigned its id. */
export type WorkerRequestWithoutId = WithoutRequest<Extract<WorkerRequest, { readonly request: number }>>
type WithoutRequest<T> = T extends unknown ? Omit<T, 'request'> : never

export interface SimWorkerCrash {
  readonly claim: string
  readonly at: SimMicros
  readonly recording: Recording | null
}

export interface SimWorkerListener {
  /** Receives windows and frame batches in the order the worker sent them. */
  onFrames(report: Extract<MessageFromWorker, { readonly kind: 'window' | 'frames' }>): void
  /** Called when the worker has crashed, after all pending requests have failed. */
  onCrash(crash: SimWorkerCrash): void
}

/**
 * Main-thread client of the simulation worker. Assigns request ids, routes responses and reports a crash once. Every
 * request settles, with a response or an error.
 */
export class SimWorkerClient {
  private worker: Worker | null = null
  private nextRequest = 1
  private readonly pending = new Map<number, (response: Result<WorkerResponse, UserError>) => void>()
  private readonly spawn: SpawnWorker
  private readonly listener: SimWorkerListener

  constructor(spawn: SpawnWorker, listener: SimWorkerListener) {
    this.spawn = spawn
    this.listener = listener
  }

  /** Starts a worker, replacing any previous one. Rejects if it cannot be started. */
  async start(): Promise<void> {
    this.stop({ why: 'no-worker' })
    const worker = await this.spawn()
    this.worker = worker
    worker.addEventListener('message', (event: MessageEvent<MessageFromWorker>) => {
      if (this.worker === worker) this.handleMessage(event.data)
    })
    worker.addEventListener('error', (event) => {
      event.preventDefault()
      if (this.worker === worker)
        this.handleCrash({ claim: event.message || 'the worker stopped', at: 0, recording: null })
    })
    worker.addEventListener('messageerror', () => {
      if (this.worker === worker)
        this.handleCrash({ claim: 'a report could not be read', at: 0, recording: null })
    })
  }

  isAlive(): boolean {
    return this.worker !== null
  }

  request(payload: WorkerRequestWithoutId): Promise<Result<WorkerResponse, UserError>> {
    const worker = this.worker
    if (worker === null) return Promise.resolve(err({ why: 'no-worker' }))
    const request = this.nextRequest++
    return new Promise((resolve) => {
      this.pending.set(request, resolve)
      worker.postMessage({ ...payload, request })
    })
  }

  watch(range: Omit<Extract<WorkerRequest, { readonly kind: 'watch' }>, 'kind'>): void {
    this.worker?.postMessage({ kind: 'watch', ...range } satisfies WorkerRequest)
  }

  /** Terminates the worker and fails all pending requests with `error`. */
  stop(error: UserError): void {
    this.worker?.terminate()
    this.worker = null
    const pending = [...this.pending.values()]
    this.pending.clear()
    for (const settle of pending) settle(err(error))
  }

  private handleMessage(report: MessageFromWorker): void {
    switch (report.kind) {
      case 'ready':
        if (report.version !== WORKER_PROTOCOL_VERSION) {
          this.handleCrash({
            claim: 'the page and the worker must come from the same build',
            at: 0,
            recording: null,
          })
        }
        return
      case 'window':
      case 'frames':
        if (report.kind === 'frames') this.worker?.postMessage({ kind: 'ack' } satisfies WorkerRequest)
        this.listener.onFrames(report)
        return
      case 'done':
        this.settle(report.request, ok(report.response))
        return
      case 'refused':
        this.settle(report.request, err(report.error))
        return
      case 'crashed':
        this.handleCrash({ claim: report.claim, at: report.at, recording: report.recording })
    }
  }

  private settle(request: number, response: Result<WorkerResponse, UserError>): void {
    const resolve = this.pending.get(request)
    this.pending.delete(request)
    resolve?.(response)
  }

  private handleCrash(crash: SimWorkerCrash): void {
    this.stop({ why: 'worker-stopped', claim: crash.claim })
    this.listener.onCrash(crash)
  }
}
