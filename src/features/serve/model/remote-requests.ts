import type { ReplyStatus } from '../../../model/events/clients.ts'
import type { Name } from '../../../model/name.ts'
import type { SimMicros } from '../../../model/position.ts'

export const MAX_LISTED_REQUESTS = 200

/** A remote client's request, as a row of the request list. Its texts are short and printable. */
export interface RemoteRequest {
  /** The request's number in the run. */
  readonly request: number
  readonly sentAt: SimMicros
  readonly client: Name
  readonly member: Name
  /** The request as etcdctl arguments. */
  readonly command: string
  /**
   * `listening` is a stream that has had a response, and `canceled` one that its client has closed. `abandoned` is a
   * request whose client stopped waiting, usually at its own deadline.
   */
  readonly state: 'waiting' | 'listening' | 'canceled' | 'abandoned' | ReplyStatus
  /** etcd's message, if the state is `error`. */
  readonly error: string | null
  readonly doneAt: SimMicros | null
}

export interface RemoteRequestList {
  /** Consecutive requests, newest first, apart from a folded background. */
  readonly requests: readonly RemoteRequest[]
  /** The number of an application's background requests in the list's span of time, whether or not they are listed. */
  readonly background: number
  /** False if the run has later requests. */
  readonly isLatest: boolean
  /** False while the worker is far from the end of the list. Ask again at once. */
  readonly isComplete: boolean
}
