import { refuse, type Result } from '../../../../base/result.ts'
import type { WorkerReport, ToWorker } from '../../../../model/protocol/messages.ts'
import type { InspectQuestion, InspectView, InspectViewOf } from '../../../../model/protocol/view/inspect.ts'
import { refusalText } from '../../../../model/recording/refusal-text.ts'

/** The page's end of a worker that reads files which belong together: it lives for as long as they are open. */
export class ReadingWorker {
  private requests = 0
  private readonly waiting = new Map<number, (answer: Result<InspectView>) => void>()

  /** `onDeath`: it ended by itself, with these words. */
  constructor(
    private readonly worker: Worker,
    private readonly onDeath: (reason: string) => void,
  ) {
    worker.addEventListener('message', ({ data }: MessageEvent<WorkerReport>) => {
      if (data.kind === 'crashed') this.die(data.claim)
      else if (data.kind === 'refused') this.settle(data.request, refuse(refusalText(data.refusal)))
      else if (data.kind === 'done' && data.answer.kind === 'inspect')
        this.settle(data.request, { ok: true, value: data.answer.view })
    })
    worker.addEventListener('error', (event) => {
      event.preventDefault()
      this.die(event.message)
    })
  }

  ask<Q extends InspectQuestion>(question: Q): Promise<Result<InspectViewOf<Q>>> {
    const request = ++this.requests
    return new Promise((resolve) => {
      this.waiting.set(request, (answer) => resolve(answer as Result<InspectViewOf<Q>>))
      this.worker.postMessage({ kind: 'inspect', request, question } satisfies ToWorker)
    })
  }

  end(reason: string): void {
    this.worker.terminate()
    const waiting = [...this.waiting.values()]
    this.waiting.clear()
    for (const settle of waiting) settle(refuse(reason))
  }

  private die(reason: string): void {
    this.end(reason)
    this.onDeath(reason)
  }

  private settle(request: number, answer: Result<InspectView>): void {
    const settle = this.waiting.get(request)
    this.waiting.delete(request)
    settle?.(answer)
  }
}
