import { ID_NONE } from '../../../base/id64.ts'
import { errorResponse, okResponse, type ServerHost } from '../server-host.ts'
import type { ServerState } from '../server-state.ts'
import { RPC_ERRORS } from './errors.ts'
import { responseHeaderFactory } from './header.ts'
import type { WatchNotification } from './watch.ts'

/** Interval at which unsynced watchers are sent the events they missed. */

const SYNC_INTERVAL_MICROS = 100_000
/**
 * Number of election timeouts without a leader after which streams that require one are closed (etcd's
 * `maxNoLeaderCnt`).
 */
export const MAX_NO_LEADER_COUNT = 3

/** Sends the events of the newest revision to the synced watchers. */
export function notifyWatchers(server: ServerState, host: ServerHost): void {
  const advancesMinRevision = !server.options.etcd.has('watches-from-the-start')
  send(server, server.api.watches.notify(server.kv, responseHeaderFactory(server), advancesMinRevision), host)
}

function send(server: ServerState, notifications: readonly WatchNotification[], host: ServerHost): void {
  for (const { request, response, last } of notifications) {
    host.respond(request, okResponse(server, response, last))
    const revision = response.events.at(-1)?.kv.modRevision ?? response.compactRevision
    if (revision > 0)
      host.event({ kind: 'watch-notified', request, events: response.events.length, revision })
  }
}

/** Schedules the next catch-up for unsynced watchers, which runs every 100 ms while there are any. */
export function scheduleWatcherSync(server: ServerState, host: ServerHost): void {
  if (!server.api.watches.hasUnsynced) return
  host.clearTimer('watch-sync')
  host.setTimer(host.now + SYNC_INTERVAL_MICROS, 'watch-sync')
}

export function syncWatchers(server: ServerState, host: ServerHost): void {
  const keepsFutureRevision = !server.options.etcd.has('watches-too-early')
  send(
    server,
    server.api.watches.catchUp(server.kv, responseHeaderFactory(server), keepsFutureRevision),
    host,
  )
  scheduleWatcherSync(server, host)
}

/**
 * Schedules the next progress notification. A watch that requested them gets one every ten minutes unless it received
 * an event.
 */
export function scheduleProgressNotify(server: ServerState, host: ServerHost): void {
  const at = server.api.watches.nextProgress
  if (at === null) return
  host.clearTimer('watch-progress')
  host.setTimer(at, 'watch-progress')
}

export function sendProgressNotifications(server: ServerState, host: ServerHost): void {
  send(server, server.api.watches.progress(host.now, server.kv, responseHeaderFactory(server)), host)
  scheduleProgressNotify(server, host)
}

/**
 * Starts or clears the no-leader timer for watches after a leader change. DIFF(etcd): etcd checks once per election
 * timeout, so it may close a watch up to one timeout sooner.
 */
export function updateWatchNoLeaderTimer(server: ServerState, host: ServerHost): void {
  host.clearTimer('watch-leaderless')
  if (server.lead !== ID_NONE || !server.api.watches.watchers.some(({ requireLeader }) => requireLeader))
    return
  const { electionMs } = server.options.config
  host.setTimer(host.now + MAX_NO_LEADER_COUNT * electionMs * 1000, 'watch-leaderless')
}

export function closeRequireLeaderWatches(server: ServerState, host: ServerHost): void {
  const { watches } = server.api
  for (const { request } of watches.watchers.filter(({ requireLeader }) => requireLeader)) {
    watches.cancel(request)
    host.respond(request, errorResponse(RPC_ERRORS.noLeader))
  }
}
