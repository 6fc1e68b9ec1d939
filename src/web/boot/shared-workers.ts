/**
 * Connects a figure to the workers that all figures of its page share, so that the page compiles and warms up the engine once.
 *
 * A worker ends with the document that started it, and any figure can leave the page. So `<etcd-scope>` adds one hidden,
 * empty frame, `workers.html`, in whose name the figures start them. A figure that finds no such frame, as in a plain
 * iframe, starts them in its own.
 */
import type { MessageToWorker } from '../../model/protocol/messages.ts'
import type { PostedMessage } from '../../model/protocol/posted-message.ts'
import type { WorkerConnection } from '../session/run/worker-connection.ts'

/** Playing a story's text can take seconds and cannot be interrupted, so it has a worker apart from the one that runs the figures. */
type Lane = 'runs' | 'stories'

/** The window that owns the workers. They are listed by lane and URL, because a site can be updated while a page is open. */
type Owner = typeof globalThis & { etcdscopeWorkers?: Map<string, Worker> }

export interface ConnectionOptions {
  /** Starts the worker for a story's text at once, and not with the first request for it. */
  readonly playsStory: boolean
  /** Starts the workers in the figure's own name. */
  readonly isAlone: boolean
}

/** Behaves like a worker of the figure's own. Each of its ports gets a separate `WorkerHost` (`src/worker/main.ts`). */
export class SharedWorkerConnection extends EventTarget implements WorkerConnection {
  private readonly workerUrl: string
  private readonly options: ConnectionOptions
  declare addEventListener: WorkerConnection['addEventListener']
  private readonly ports = new Map<Lane, MessagePort>()
  /** Removes the listeners outside this frame, which would keep it in memory. */
  private readonly lifetime = new AbortController()

  constructor(workerUrl: string, options: ConnectionOptions) {
    super()
    this.workerUrl = workerUrl
    this.options = options
    addEventListener('pagehide', ({ persisted }) => persisted || this.lifetime.abort())
    this.getPort('runs')
    if (options.playsStory) this.getPort('stories')
  }

  postMessage(message: MessageToWorker): void {
    const isStory = message.kind === 'request' && message.request.kind === 'play-story'
    this.getPort(isStory ? 'stories' : 'runs').postMessage(message)
  }

  /** Closes the ports, which lets the workers collect this figure's run. */
  terminate(): void {
    this.lifetime.abort()
    for (const port of this.ports.values()) port.close()
  }

  private getPort(lane: Lane): MessagePort {
    const port = this.ports.get(lane) ?? this.openPort(lane)
    this.ports.set(lane, port)
    return port
  }

  private openPort(lane: Lane): MessagePort {
    const owner = this.options.isAlone ? globalThis : findOwner()
    const { worker, forget } = getWorker(owner, lane, new URL(this.workerUrl, location.href).href)
    const { signal } = this.lifetime
    const reportFailure = (): boolean => this.dispatchEvent(new Event('error'))
    let hasStarted = false
    // A later error belongs to one figure, which learns of it through its port.
    const handleError = (event: Event): void => {
      if (hasStarted) return
      event.preventDefault()
      reportFailure()
    }
    worker.addEventListener('error', handleError, { signal })
    // The host page may remove the hidden frame, which ends its workers.
    owner.addEventListener('pagehide', ({ persisted }) => persisted || reportFailure(), { signal })

    const { port1, port2 } = new MessageChannel()
    port1.onmessage = ({ data }: MessageEvent<PostedMessage>) => {
      hasStarted = true
      // Browsers may remember a failed `import()` for as long as the worker lives.
      if (data.kind === 'chunk-failed') forget()
      if (data.kind !== 'ready' || lane === 'runs') this.dispatchEvent(new MessageEvent('message', { data }))
    }
    worker.postMessage(null, [port2])
    return port1
  }
}

/** Returns a lane's worker, after starting it if necessary. After `forget`, or an error, the next figure gets a new one. */
function getWorker(owner: Owner, lane: Lane, url: string): { worker: Worker; forget: () => boolean } {
  // The map and the listener are made in the owner's realm. Otherwise they would keep this frame in memory, and end with it.
  const workers = (owner.etcdscopeWorkers ??= new owner.Map())
  const key = `${lane} ${url}`
  const worker = workers.get(key) ?? new owner.Worker(url, { type: 'module' })
  if (!workers.has(key)) worker.addEventListener('error', workers.delete.bind(workers, key), { once: true })
  workers.set(key, worker)
  // Another figure may have replaced it already.
  return { worker, forget: () => workers.get(key) === worker && workers.delete(key) }
}

/** Looks for the hidden frame among this one's siblings. The host page cannot forge it, because it must have this origin. */
function findOwner(): Owner {
  for (let i = 0; i < parent.length; i++)
    try {
      const sibling = parent[i] as Owner | undefined
      if (sibling?.document.documentElement.hasAttribute('data-etcdscope-workers') === true) return sibling
    } catch {
      // The frame has another origin, or no document yet.
    }
  return globalThis
}
