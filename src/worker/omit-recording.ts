import type { MessageFromWorker, PostedMessage } from '../model/protocol/messages.ts'
import type { Recording } from '../model/recording/recording.ts'

/** Wraps `post` so that a seek does not send the recording again. The page then keeps its copy, and knows that nothing has changed. */
export function omitRepeatedRecordings(
  post: (message: PostedMessage) => void,
): (report: MessageFromWorker) => void {
  let posted: Recording | null = null
  return (report) => {
    if (report.kind !== 'reset') return post(report)
    post(report.reason === 'seek' && report.recording === posted ? { ...report, recording: null } : report)
    posted = report.recording
  }
}
