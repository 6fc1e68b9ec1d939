import type { CodeBlockWorkerResponse, CodeBlockWorkerRequest } from '../../model/doc-blocks.ts'
import type { RunnableDocsPage } from './runnable-page.ts'

/** The page's connection to the simulated cluster that runs its code blocks. Responses arrive in request order. */
export class CodeBlockWorkerConnection {
  private port: Pick<MessagePort, 'postMessage' | 'onmessage'> | Worker
  private pending: {
    readonly message: CodeBlockWorkerRequest
    readonly done: (reply: CodeBlockWorkerResponse) => void
  }[] = []
  /** Whether the cluster's script failed to load. */
  hasLoadFailed = false

  constructor(private readonly page: RunnableDocsPage) {
    try {
      const worker = new Worker(page.folder + page.cluster)
      worker.onerror = () => {
        worker.terminate()
        this.port = this.startOnMainThread()
      }
      this.port = this.listenTo(worker)
    } catch {
      this.port = this.startOnMainThread()
    }
  }

  request(message: CodeBlockWorkerRequest): Promise<CodeBlockWorkerResponse> {
    this.port.postMessage(message)
    return new Promise((done) => this.pending.push({ message, done }))
  }

  /**
   * Runs the cluster on the main thread, as a fallback. A worker cannot load cross-origin or from a file, and a CSP may
   * forbid it, but a script tag is allowed wherever this script was.
   */
  private startOnMainThread(): MessagePort {
    const { port1, port2 } = new MessageChannel()
    globalThis.etcdscopePort = port2
    this.page.load(this.page.cluster).catch(() => {
      this.hasLoadFailed = true
      for (const { done } of this.pending.splice(0))
        done({ release: '', results: [], error: `${this.page.cluster} did not load.` })
    })
    for (const { message } of this.pending) port1.postMessage(message)
    return this.listenTo(port1)
  }

  private listenTo<T extends Worker | MessagePort>(port: T): T {
    port.onmessage = ({ data }: MessageEvent<CodeBlockWorkerResponse>) => this.pending.shift()?.done(data)
    return port
  }
}
