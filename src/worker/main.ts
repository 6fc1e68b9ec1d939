import * as codecs from '../features/codecs.ts'
import * as features from '../features/worker.ts'
import type { MessageFromWorker, MessageToWorker, PostedMessage } from '../model/protocol/messages.ts'
import type { Recording } from '../model/recording/recording.ts'
import { WorkerHost } from './host.ts'
import { collectChunkLoaders } from './chunks.ts'
import type { WorkerFeature } from './query-handler.ts'
import { installCodecs } from '../model/application.ts'

/** Schedules simulation slices through a separate channel, so that they run after pending messages from the page. */
const channel = new MessageChannel()
const waiting: (() => void)[] = []
channel.port1.onmessage = () => waiting.shift()?.()

let postedRecording: Recording | null = null

function omitRepeatedRecording(report: MessageFromWorker): PostedMessage {
  if (report.kind !== 'reset') return report
  if (report.reason === 'seek' && report.recording === postedRecording) return { ...report, recording: null }
  postedRecording = report.recording
  return report
}

installCodecs(codecs)
const host = new WorkerHost({
  post: (report) => self.postMessage(omitRepeatedRecording(report)),
  defer: (callback) => {
    waiting.push(callback)
    channel.port2.postMessage(null)
  },
  chunks: collectChunkLoaders(Object.values<WorkerFeature>(features)),
})
self.addEventListener('message', (event: MessageEvent<MessageToWorker>) => host.handleMessage(event.data))
host.start()
