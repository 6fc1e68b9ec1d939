import { decompressTrustedText } from '../../model/recording/text-link.ts'
import workerUrl from '../../worker/main.ts?worker&url'
import { spawnWorkerAndWait } from '../boot/spawn-worker.ts'

/** Global set by the injected engine script; see `vite.config.ts`. */
declare global {
  interface Window {
    __etcdscopeEngine?: string
  }
}

/**
 * Starts the simulation worker from its file, or else from a blob of the same code (for opaque origins and `file://`).
 * Worker failures are asynchronous and carry no message, so only a `ready` message counts as success. Rejects if
 * neither starts.
 */
export async function startSimulationWorker(): Promise<Worker> {
  const early = globalThis.etcdscopeWorker
  globalThis.etcdscopeWorker = undefined
  const fromFile = (): Worker => new Worker(workerUrl, import.meta.env.DEV ? { type: 'module' } : {})
  const first = await (early ?? spawnWorkerAndWait(fromFile))
  if (first !== null) return first
  const second = await spawnWorkerAndWait(await blobWorker())
  if (second !== null) return second
  throw new Error('This browser could not start the worker that runs the cluster.')
}

async function blobWorker(): Promise<() => Worker> {
  const source = await loadEngineSource()
  return () => {
    const url = URL.createObjectURL(new Blob([source], { type: 'text/javascript' }))
    return new Worker(url)
  }
}

/**
 * Loads the engine's source by injecting a classic script, since `fetch` and `import()` cannot read files from an
 * opaque origin.
 */
function loadEngineSource(): Promise<string> {
  return new Promise((resolve, reject) => {
    const script = document.createElement('script')
    script.src = workerUrl.replace(/worker-([^/]*)$/, 'engine-$1')
    const fail = (): void => reject(new Error('The engine of this page could not be loaded.'))
    script.onload = () => {
      const source = decompressTrustedText(window.__etcdscopeEngine ?? '')
      return source === null ? fail() : resolve(source)
    }
    script.onerror = fail
    document.head.append(script)
  })
}
