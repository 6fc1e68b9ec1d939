import type { MemberRequest } from '../../../model/input/client-request.ts'
import type { Name } from '../../../model/name.ts'
import type { ActionRefusal } from '../../../model/recording/refusal.ts'
import { parseInitialCluster } from '../../../model/recording/initial-cluster.ts'
import { factsOf } from '../../../model/releases/releases.ts'
import { defragmentedDb, markedDb, splitHash, touchedDb } from '../../../etcd/server/offline/db-file.ts'
import { restoredDir } from '../../../etcd/server/offline/restore.ts'
import { DB_PATH } from '../../../etcd/server/storage/backend.ts'
import { beginRequest, interrupt as end, saveFile } from '../clients.ts'
import type { Cluster } from '../cluster.ts'
import { readFile, userOf, writeFiles } from '../data-files.ts'
import { isFree } from '../members.ts'
import { newestRelease } from '../newest-release.ts'
import { findRequest } from '../requests.ts'
import { stallClient } from '../stalled-clients.ts'
import { noMember, noMachine, notDown, type Faults } from './fault.ts'

/** What clients do. */
export const clientFaults = {
  /** A client sends one request. */
  client: {
    refuses(cluster, { client: name, request, to }) {
      if (name === '' || cluster.find(name) !== undefined) return { why: 'no-client-name', name }
      if (request.verb === 'member-add') {
        const refusal = refusesNewMember(cluster, request)
        if (refusal !== null) return refusal
      }
      if (to.length === 0) return { why: 'no-target' }
      return to.map((member) => noMember(cluster, member)).find((missing) => missing !== null) ?? null
    },
    apply(cluster, { client: name, request, to, timeoutMicros, token }) {
      beginRequest(cluster, name, request, to, true, timeoutMicros, token)
    },
  },

  /** A client's process stands still, as in a long garbage collection, or goes on. */
  stall: {
    refuses(cluster, { client: name }) {
      return cluster.clients.has(name) ? null : { why: 'no-client-name', name }
    },
    apply(cluster, { client, stalled }) {
      stallClient(cluster, client, stalled)
    },
  },

  /** Ctrl-C in a client's terminal. */
  interrupt: {
    refuses(cluster, { client, request }) {
      const open = findRequest(cluster, request)
      if (open?.client !== client) return { why: 'no-request', client, request }
      return open.opened.state === 'waiting' ? null : { why: 'request-ended', request }
    },
    apply(cluster, { request }) {
      end(cluster, request)
    },
  },

  /** A client makes a data directory of a snapshot that it saved. Nobody is asked. */
  'restore-files': {
    refuses(cluster, { client, path, dir }) {
      return noFile(cluster, client, path) ?? isUsed(cluster, dir)
    },
    apply(cluster, { client, path, dir, name, cluster: told, token, bump = 0 }) {
      const bytes = readFile(cluster, client, path)
      if (bytes === null) return
      if (name === undefined || told === undefined || token === undefined)
        return writeFiles(cluster, client, dir, [{ path: DB_PATH, bytes: splitHash(bytes).db }])
      const options = {
        name,
        members: parseInitialCluster(told),
        token,
        bump,
        etcd: factsOf(newestRelease(cluster)),
        segmentBytes: cluster.config.walSegmentBytes,
      }
      const restored = restoredDir(bytes, options)
      if (restored.ok) writeFiles(cluster, client, dir, restored.value)
    },
  },

  /** A client's tool opens a db that no server has. */
  'write-db': {
    refuses(cluster, { client, path }) {
      return noFile(cluster, client, path) ?? isUsed(cluster, path)
    },
    apply(cluster, { client, path, does, version }) {
      const bytes = readFile(cluster, client, path)
      if (bytes === null) return
      const change = {
        open: () => touchedDb(bytes),
        defragment: () => defragmentedDb(bytes),
        mark: () => markedDb(bytes, version ?? null),
      }
      const written = change[does]()
      const [, dir = '', below = path] = /^(.*?)\/(member\/.*)$/.exec(path) ?? []
      if (!written.ok) return
      if (dir === '') saveFile(cluster, client, path, written.value)
      else writeFiles(cluster, client, dir, [{ path: below, bytes: written.value }])
    },
  },
} satisfies Partial<Faults>

function noFile(cluster: Cluster, member: Name, file: string): ActionRefusal | null {
  return readFile(cluster, member, file) === null ? { why: 'no-file', member, file } : null
}

/** A running process has locked its data dir. */
function isUsed(cluster: Cluster, path: string): ActionRefusal | null {
  const member = userOf(cluster, path)
  return member === null ? null : notDown(cluster, member)
}

function refusesNewMember(
  cluster: Cluster,
  { name, peerURLs }: Extract<MemberRequest, { readonly verb: 'member-add' }>,
): ActionRefusal | null {
  if (peerURLs.length === 0) return { why: 'etcd', text: 'member peer urls not provided' }
  const before = cluster.find(name)
  // Its machine is wanted again, and the process that was removed has not ended yet.
  if (
    before?.standing === 'removed' &&
    !isFree(before) &&
    before.listens.some((url) => peerURLs.includes(url))
  )
    return { why: 'removed-runs', member: name }
  return noMachine(cluster)
}
