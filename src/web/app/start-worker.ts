import workerUrl from '../../worker/main.ts?worker&url'
import { readyWorker } from '../boot/ready-worker.ts'

/** Registered by the injected copy of the engine; see `vite.config.ts`. */
declare global {
  interface Window {
    __etcdscopeEngine?: string
  }
}

/**
 * The engine's worker: from its file, else (opaque origins, `file://`) from a blob of the same code.
 * A worker's failure is asynchronous and its message empty, so only the worker's own `ready` report counts.
 * Rejects with one sentence when neither starts.
 */
export async function startWorker(): Promise<Worker> {
  const early = globalThis.etcdscopeWorker
  globalThis.etcdscopeWorker = undefined
  const fromFile = (): Worker => new Worker(workerUrl, import.meta.env.DEV ? { type: 'module' } : {})
  const first = await (early ?? readyWorker(fromFile))
  if (first !== null) return first
  const second = await readyWorker(await blobWorker())
  if (second !== null) return second
  throw new Error('This browser did not start the worker that the cluster lives in.')
}

async function blobWorker(): Promise<() => Worker> {
  const source = await engineSource()
  return () => {
    const url = URL.createObjectURL(new Blob([source], { type: 'text/javascript' }))
    return new Worker(url)
  }
}

/** By an injected classic script: `fetch` and `import()` do not reach files from an opaque origin. */
function engineSource(): Promise<string> {
  return new Promise((resolve, reject) => {
    const script = document.createElement('script')
    script.src = workerUrl.replace(/worker-([^/]*)$/, 'engine-$1')
    const fail = (): void => reject(new Error('The engine of this page could not be loaded.'))
    script.onload = () =>
      window.__etcdscopeEngine === undefined ? fail() : resolve(window.__etcdscopeEngine)
    script.onerror = fail
    document.head.append(script)
  })
}
