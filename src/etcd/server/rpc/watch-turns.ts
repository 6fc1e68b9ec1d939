import { ID_NONE } from '../../../base/id64.ts'
import { failure, success, type ServerHost } from '../server-host.ts'
import type { ServerState } from '../server-state.ts'
import { ERRORS } from './errors.ts'
import { headerOf } from './header.ts'

/** When the watches of a server are told: at each transaction, in turns while they are behind, and of the progress. */

const CATCH_UP_MICROS = 100_000
/** So many election timeouts without a leader end the watches that need one (etcd `maxNoLeaderCnt`). */
const LEADERLESS_MOST = 3

/** A transaction made a revision. */
export function tellWatches(server: ServerState, host: ServerHost): void {
  const notes = !server.options.etcd.has('watches-from-the-start')
  for (const { request, response, last } of server.api.watches.notify(server.kv, headerOf(server), notes)) {
    host.answer(request, success(server, response, last))
  }
}

/** Watches that are behind are looked after ten times a second, while there are some. */
export function scheduleCatchUp(server: ServerState, host: ServerHost): void {
  if (!server.api.watches.hasUnsynced) return
  host.unwake('watch-sync')
  host.wake(host.now + CATCH_UP_MICROS, 'watch-sync')
}

export function catchUp(server: ServerState, host: ServerHost): void {
  const waits = !server.options.etcd.has('watches-too-early')
  for (const { request, response, last } of server.api.watches.catchUp(server.kv, headerOf(server), waits)) {
    host.answer(request, success(server, response, last))
  }
  scheduleCatchUp(server, host)
}

/** Watches that want it hear every ten minutes how far the store is, unless they heard of a change since. */
export function scheduleProgress(server: ServerState, host: ServerHost): void {
  const at = server.api.watches.nextProgress
  if (at === null) return
  host.unwake('watch-progress')
  host.wake(at, 'watch-progress')
}

export function tellProgress(server: ServerState, host: ServerHost): void {
  for (const { request, response, last } of server.api.watches.progress(
    host.now,
    server.kv,
    headerOf(server),
  )) {
    host.answer(request, success(server, response, last))
  }
  scheduleProgress(server, host)
}

/**
 * Another member leads, or nobody does. DIFF(etcd): etcd looks once an election timeout, and so ends a watch up to one of them sooner.
 */
export function watchLeader(server: ServerState, host: ServerHost): void {
  host.unwake('watch-leaderless')
  if (server.lead !== ID_NONE || !server.api.watches.watchers.some(({ requireLeader }) => requireLeader))
    return
  const { electionMs } = server.options.config
  host.wake(host.now + LEADERLESS_MOST * electionMs * 1000, 'watch-leaderless')
}

export function endLeaderless(server: ServerState, host: ServerHost): void {
  const { watches } = server.api
  for (const { request } of watches.watchers.filter(({ requireLeader }) => requireLeader)) {
    watches.cancel(request)
    host.answer(request, failure(ERRORS.noLeader))
  }
}
