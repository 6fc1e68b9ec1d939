import { compactorTurn } from './storage/auto-compactor.ts'
import { DB_PATH } from './storage/backend.ts'
import { compactSome } from './storage/compaction.ts'
import { endDefrag } from './storage/defrag.ts'
import { checkPeers, giveUpCheck } from './corruption.ts'
import { serveEarly } from './rpc/early-requests.ts'
import { revokeExpired } from './rpc/lease-expiry.ts'
import { markLayout } from './storage/layout.ts'
import { noSpace } from './storage/no-space.ts'
import { forget, monitorVersions, publishAttributes } from './publish.ts'
import { askAgain, startNext } from './rpc/read-index.ts'
import { applyHeld } from './ready-loop.ts'
import { retryRelays } from './rpc/retry-relays.ts'
import { catchUp, endLeaderless, tellProgress } from './rpc/watch-turns.ts'
import type { ServerHost, ServerTimer } from './server-host.ts'
import { logLines, REMOVED_LINES } from './server-log.ts'
import type { ServerState } from './server-state.ts'
import { purgeFiles, snapshotWritten } from './storage/snapshots.ts'

/** A timer has run out: does what it was set for. */
export function doWhatWasDue(server: ServerState, timer: ServerTimer, host: ServerHost): void {
  switch (timer) {
    case 'stop':
      return logLines(host, REMOVED_LINES)
    case 'publish':
      forget(server, 'publish')
      return publishAttributes(server, host)
    case 'early-request':
      return serveEarly(server, host)
    case 'monitor-versions':
      return monitorVersions(server, host)
    case 'mark-layout':
      return markLayout(server, host)
    case 'read-retry':
      return askAgain(server, host)
    case 'backend-commit':
      return commitBackend(server, host)
    case 'backend-synced':
      return server.backend.commitSynced(host)
    case 'snapshot-written':
      return snapshotWritten(server, host)
    case 'purge':
      return purgeFiles(server, host)
    case 'watch-sync':
      return catchUp(server, host)
    case 'auto-compact':
      return compactorTurn(server, host)
    case 'defragmented':
      endDefrag(server, host)
      return applyHeld(server, host)
    case 'watch-progress':
      return tellProgress(server, host)
    case 'watch-leaderless':
      return endLeaderless(server, host)
    case 'compact':
      return compactSome(server, host)
    case 'relay-retry':
      return retryRelays(server, host)
    case 'corruption-check':
      checkPeers(server, host)
      return startNext(server, host)
    case 'corruption-check-late':
      giveUpCheck(server, 'context deadline exceeded', host)
      return startNext(server, host)
    case 'lease-expiry':
      return revokeExpired(server, host)
  }
}

function commitBackend(server: ServerState, host: ServerHost): void {
  // A defragmentation holds the lock, and commits what there is at its end.
  if (server.api.defrag !== null || server.backend.beginCommit(server.stored, host)) return
  server.die(noSpace('failed to commit tx', DB_PATH), host)
}
