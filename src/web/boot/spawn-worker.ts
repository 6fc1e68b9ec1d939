declare global {
  /** The simulation worker that the boot script started early, for the page script to adopt once it has loaded. */
  var etcdscopeWorker: Promise<Worker | null> | undefined
}

/** Resolves to the worker when it reports `ready`, or to null on an error. There is no timeout: a slow worker has not failed. */
export function spawnWorkerAndWait(spawn: () => Worker): Promise<Worker | null> {
  return new Promise((resolve) => {
    let worker: Worker
    try {
      worker = spawn()
    } catch {
      resolve(null)
      return
    }
    const settle = (isStarted: boolean): void => {
      worker.removeEventListener('message', onMessage)
      worker.removeEventListener('error', onError)
      if (!isStarted) worker.terminate()
      resolve(isStarted ? worker : null)
    }
    const onMessage = (event: MessageEvent<unknown>): void => {
      if (isReady(event.data)) settle(true)
    }
    const onError = (event: Event): void => {
      event.preventDefault()
      settle(false)
    }
    worker.addEventListener('message', onMessage)
    worker.addEventListener('error', onError)
  })
}

function isReady(data: unknown): boolean {
  return typeof data === 'object' && data !== null && 'kind' in data && data.kind === 'ready'
}
