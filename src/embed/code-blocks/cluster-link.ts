import type { FromBlocksWorker, ToBlocksWorker } from '../../model/blocks.ts'
import type { RunPage } from './handover.ts'

/** The page's end of the cluster: answers come in the order of the questions. */
export class ClusterLink {
  private port: Pick<MessagePort, 'postMessage' | 'onmessage'> | Worker
  private waiting: { readonly message: ToBlocksWorker; readonly done: (reply: FromBlocksWorker) => void }[] =
    []
  /** Its script did not come. */
  isLost = false

  constructor(private readonly page: RunPage) {
    try {
      const worker = new Worker(page.folder + page.cluster)
      worker.onerror = () => {
        worker.terminate()
        this.port = this.inPage()
      }
      this.port = this.heard(worker)
    } catch {
      this.port = this.inPage()
    }
  }

  ask(message: ToBlocksWorker): Promise<FromBlocksWorker> {
    this.port.postMessage(message)
    return new Promise((done) => this.waiting.push({ message, done }))
  }

  /** No worker loads from another origin or from a file, and a policy may forbid it. A script may do what this one may. */
  private inPage(): MessagePort {
    const { port1, port2 } = new MessageChannel()
    globalThis.etcdscopePort = port2
    this.page.load(this.page.cluster).catch(() => {
      this.isLost = true
      for (const { done } of this.waiting.splice(0))
        done({ release: '', answers: [], error: `${this.page.cluster} did not load.` })
    })
    for (const { message } of this.waiting) port1.postMessage(message)
    return this.heard(port1)
  }

  private heard<T extends Worker | MessagePort>(port: T): T {
    port.onmessage = ({ data }: MessageEvent<FromBlocksWorker>) => this.waiting.shift()?.done(data)
    return port
  }
}
