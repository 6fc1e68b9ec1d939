import type { WorkerRequest } from '../model/protocol/messages.ts'
import { WorkerHost } from './host.ts'

/** Schedules simulation slices through a separate channel, so that they run after pending messages from the page. */
const channel = new MessageChannel()
const waiting: (() => void)[] = []
channel.port1.onmessage = () => waiting.shift()?.()

const host = new WorkerHost({
  post: (report) => self.postMessage(report),
  defer: (callback) => {
    waiting.push(callback)
    channel.port2.postMessage(null)
  },
  chunks: {
    line: () => import('./run-line.ts'),
    plan: () => import('./plan/planner.ts'),
    panel: async () => (await import('./panels/handle-panel-query.ts')).handlePanelQuery,
    storage: async () => (await import('./views/storage-steps.ts')).StorageRecorder,
    checkers: async () => (await import('../sim/cluster/checkers/index.ts')).INVARIANT_CHECKERS,
    inspect: async () => (await import('./inspect/inspect-chunk.ts')).handleInspectRequest,
    guide: async () => (await import('./guide/handle-guide-request.ts')).handleGuideRequest,
    dirs: async () => (await import('./inspect/inspect-chunk.ts')).validateDataDirs,
  },
})
self.addEventListener('message', (event: MessageEvent<WorkerRequest>) => host.handleMessage(event.data))
host.start()
