import * as codecs from '../features/codecs.ts'
import * as features from '../features/worker.ts'
import type { MessageToWorker } from '../model/protocol/messages.ts'
import { WorkerHost } from './host.ts'
import { omitRepeatedRecordings } from './omit-recording.ts'
import { collectChunkLoaders } from './chunks.ts'
import type { WorkerFeature } from './query-handler.ts'
import { installCodecs } from '../model/application.ts'
import { warmUp } from './warm-up.ts'

/** Schedules simulation slices through a separate channel, so that they run after pending messages from the page. */
const channel = new MessageChannel()
const waiting: (() => void)[] = []
channel.port1.onmessage = () => waiting.shift()?.()

function defer(callback: () => void): void {
  waiting.push(callback)
  channel.port2.postMessage(null)
}

installCodecs(codecs)
const host = new WorkerHost({
  post: omitRepeatedRecordings((message) => self.postMessage(message)),
  defer,
  chunks: collectChunkLoaders(Object.values<WorkerFeature>(features)),
  takeWarmRun: warmUp(defer),
})
self.addEventListener('message', (event: MessageEvent<MessageToWorker>) => host.handleMessage(event.data))
host.start()
