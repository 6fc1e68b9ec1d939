import type { ServerHost, ServerRequest } from '../server-host.ts'
import type { ServerState } from '../server-state.ts'
import { serve } from './serve.ts'

/** A server listens to clients once the cluster has applied its name; what they ask before waits in the sockets. Peers are heard at once. */
export function waitsForStart(server: ServerState, asked: ServerRequest): boolean {
  const { api } = server
  if (api.early === null || asked.via !== null) return false
  api.early = [...api.early, asked]
  return true
}

/** The name is applied: from now on clients are served, those who waited first. */
export function serveClients({ api }: ServerState, host: ServerHost): void {
  if (api.early === null || api.early.length === 0) api.early = null
  else host.wake(host.now, 'early-request')
}

/** Serves the next of those who waited. Each has a step of its own, like every other request. */
export function serveEarly(server: ServerState, host: ServerHost): void {
  const [next, ...others] = server.api.early ?? []
  server.api.early = others
  if (next !== undefined) serve(server, next, host)
  serveClients(server, host)
}
