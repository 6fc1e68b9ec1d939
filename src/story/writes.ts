import type { ClientRequest } from '../model/input/client-request.ts'
import type { SimMicros } from '../model/position.ts'
import type { RunMoment } from './moment.ts'

/** How long a write may be pending before it counts as unanswered. */
const PENDING_GRACE_MICROS: SimMicros = 900_000

export function isWriteRequest({ verb }: ClientRequest): boolean {
  return verb === 'put' || verb === 'del' || verb === 'txn'
}

/**
 * Returns whether the latest write from any client succeeded, ignoring writes that were only just sent. False if there
 * is none.
 */
export function areWritesSucceeding(m: RunMoment): boolean {
  const [sent, done] = [m.events('client-sent'), m.events('client-done')]
  for (let i = sent.length - 1; i >= 0; i--) {
    const write = sent[i]
    if (write === undefined || !isWriteRequest(write.what)) continue
    const end = done.findLast(({ request, id }) => request === write.request || id < write.id)
    if (end?.request === write.request) return end.status === 'ok'
    if (m.at - write.at >= PENDING_GRACE_MICROS) return false
  }
  return false
}
