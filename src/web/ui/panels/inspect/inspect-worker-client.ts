import { err, type Result } from '../../../../base/result.ts'
import type { MessageFromWorker, WorkerRequest } from '../../../../model/protocol/messages.ts'
import type {
  InspectQuery,
  InspectResponse,
  InspectResponseOf,
} from '../../../../model/protocol/view/inspect.ts'
import { formatUserError } from '../../../../model/recording/user-error-text.ts'

/** Client for the worker that parses one set of inspected files. The worker lives as long as the files are open. */
export class InspectWorkerClient {
  private requests = 0
  private readonly pending = new Map<number, (response: Result<InspectResponse>) => void>()

  /** `onCrash` is called with the error message if the worker fails. */
  constructor(
    private readonly worker: Worker,
    private readonly onCrash: (reason: string) => void,
  ) {
    worker.addEventListener('message', ({ data }: MessageEvent<MessageFromWorker>) => {
      if (data.kind === 'crashed') this.handleCrash(data.claim)
      else if (data.kind === 'refused') this.settle(data.request, err(formatUserError(data.error)))
      else if (data.kind === 'done' && data.response.kind === 'inspect')
        this.settle(data.request, { ok: true, value: data.response.view })
    })
    worker.addEventListener('error', (event) => {
      event.preventDefault()
      this.handleCrash(event.message)
    })
  }

  query<Q extends InspectQuery>(query: Q): Promise<Result<InspectResponseOf<Q>>> {
    const request = ++this.requests
    return new Promise((resolve) => {
      this.pending.set(request, (response) => resolve(response as Result<InspectResponseOf<Q>>))
      this.worker.postMessage({ kind: 'inspect', request, query } satisfies WorkerRequest)
    })
  }

  terminate(reason: string): void {
    this.worker.terminate()
    const pending = [...this.pending.values()]
    this.pending.clear()
    for (const settle of pending) settle(err(reason))
  }

  private handleCrash(reason: string): void {
    this.terminate(reason)
    this.onCrash(reason)
  }

  private settle(request: number, response: Result<InspectResponse>): void {
    const settle = this.pending.get(request)
    this.pending.delete(request)
    settle?.(response)
  }
}
