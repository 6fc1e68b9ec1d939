import type { ClientRequest } from '../input/client-request.ts'
import type { SimMicros } from '../position.ts'
import type { GuideMoment } from './moment.ts'

/** A write that has waited for less is only on its way. */
const ON_ITS_WAY: SimMicros = 900_000

export function isWrite({ verb }: ClientRequest): boolean {
  return verb === 'put' || verb === 'del' || verb === 'txn'
}

/** Whether the newest write that has had its time was done, whoever sent it. False before the first. */
export function areWritesAnswered(m: GuideMoment): boolean {
  const [sent, done] = [m.told('client-sent'), m.told('client-done')]
  for (let i = sent.length - 1; i >= 0; i--) {
    const write = sent[i]
    if (write === undefined || !isWrite(write.what)) continue
    const end = done.findLast(({ request, id }) => request === write.request || id < write.id)
    if (end?.request === write.request) return end.status === 'ok'
    if (m.at - write.at >= ON_ITS_WAY) return false
  }
  return false
}
