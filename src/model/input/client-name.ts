import type { Name } from '../name.ts'

/** The client name for the user's own requests, sent from a form or typed in the console. */
export const USER_CLIENT_NAME: Name = 'you'
/** The default client for lab script lines that do not name one (as in `as c2 etcdctl …`). */
export const SCRIPT_CLIENT_NAME: Name = 'c1'
/** The client that sends the background writes of the `workload` setting. */
export const WORKLOAD_CLIENT_NAME: Name = 'app'

/**
 * Returns whether a name is that of a **remote client**: a real program that is connected through `etcdscope serve`, such
 * as `@grpc-go`. It has its own client library, so the simulator never retries, renews or times out a request for it.
 */
export function isRemoteClientName(name: Name): boolean {
  return /^@[\w.-]{1,31}$/.test(name)
}

export function isClientName(name: Name): boolean {
  return (
    name === USER_CLIENT_NAME ||
    name === WORKLOAD_CLIENT_NAME ||
    /^c\d$/.test(name) ||
    isRemoteClientName(name)
  )
}
