import type { PostedMessage } from '../../model/protocol/posted-message.ts'
import type { WorkerConnection } from '../session/run/worker-connection.ts'

/**
 * Returns a function that connects a session to the page's simulation worker, so that the engine is compiled and warmed up
 * once. Each connection is a port with a `WorkerHost` of its own (`src/worker/main.ts`). After a failure, later connections
 * go to a new worker, and the old one ends with its last connection.
 */
export function shareWorker(spawn: () => Promise<WorkerConnection>): () => Promise<WorkerConnection> {
  let current: { readonly worker: Promise<WorkerConnection>; users: number } | null = null
  return async () => {
    const shared = (current ??= { worker: spawn(), users: 0 })
    const forget = (): void => void (current === shared && (current = null))
    shared.users++
    const worker = (await shared.worker.catch((error: unknown) => {
      forget()
      throw error
    })) as Worker
    const { port1, port2 } = new MessageChannel()
    const events = new EventTarget()
    const lifetime = new AbortController()
    const fail = (event: ErrorEvent): void => {
      event.preventDefault()
      forget()
      events.dispatchEvent(new ErrorEvent('error', { message: event.message }))
    }
    worker.addEventListener('error', fail, { signal: lifetime.signal })
    port1.onmessageerror = () => events.dispatchEvent(new Event('messageerror'))
    port1.onmessage = ({ data }: MessageEvent<PostedMessage>) => {
      // Browsers may remember a failed `import()` for as long as the worker lives.
      if (data.kind === 'chunk-failed' || data.kind === 'crashed') forget()
      events.dispatchEvent(new MessageEvent('message', { data }))
    }
    worker.postMessage(null, [port2])
    return {
      addEventListener: events.addEventListener.bind(events) as WorkerConnection['addEventListener'],
      postMessage: (message) => port1.postMessage(message),
      terminate: () => {
        lifetime.abort()
        port1.close()
        if (--shared.users === 0 && current !== shared) worker.terminate()
      },
    }
  }
}
