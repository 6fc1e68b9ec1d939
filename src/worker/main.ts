import type { ToWorker } from '../model/protocol/messages.ts'
import { Host } from './host.ts'

/** The worker's own thread: mail in, reports out. Slices wait in a channel of their own, behind the mail. */
const channel = new MessageChannel()
const waiting: (() => void)[] = []
channel.port1.onmessage = () => waiting.shift()?.()

const host = new Host({
  post: (report) => self.postMessage(report),
  later: (go) => {
    waiting.push(go)
    channel.port2.postMessage(null)
  },
  parts: {
    line: () => import('./line.ts'),
    lens: async () => (await import('./panels/answer-lens.ts')).answerLens,
    promises: async () => (await import('../sim/cluster/checkers/index.ts')).CHECKERS,
    inspect: async () => (await import('./inspect/inspect-part.ts')).inspectFiles,
    guide: async () => (await import('./guide/answer-guide.ts')).answerGuide,
    dirs: async () => (await import('./inspect/inspect-part.ts')).refusesDataDirs,
  },
})
self.addEventListener('message', (event: MessageEvent<ToWorker>) => host.take(event.data))
host.start()
