import { equalBytes, EMPTY_BYTES, decodeUtf8, encodeUtf8 } from '../../../src/base/bytes.ts'
import { idToHex } from '../../../src/base/id64.ts'
import type { Rng } from '../../../src/base/rng.ts'
import { splitBackupHash } from '../../../src/etcd/server/offline/db-file.ts'
import { readBackend } from '../../../src/etcd/server/storage/backend-image.ts'
import type { Simulation } from '../../../src/sim/cluster/simulation.ts'
import { formatInitialCluster } from '../../../src/model/recording/initial-cluster.ts'
import type { Input } from '../../../src/model/input/input.ts'
import type { SimMicros } from '../../../src/model/position.ts'

/** The operations that the backup-and-restore scenario needs from a fuzz run. */
export interface BackupRestoreFuzzDriver {
  readonly sim: Simulation
  apply(input: Input): void
  runTo(at: SimMicros): void
}

const CLIENT = 'c1'
const FILE = 'restore.db'
/** Key that is written after the backup, and so must be gone after the restore. */
const POST_BACKUP_KEY = 'late'
const BACKUP_TIMEOUT: SimMicros = 5_000_000

/**
 * Saves a backup, writes more, wipes all disks and restores every voter from the backup. Returns false if no backup
 * could be saved.
 */
export function runBackupRestore(driver: BackupRestoreFuzzDriver, rng: Rng): boolean {
  const { sim } = driver
  const apply = (input: Input): void => driver.apply(input)
  const to = (at: SimMicros): void => driver.runTo(at)
  const leader = sim.leader()
  if (leader?.server == null) return false
  const { membership } = leader.server
  const request = { verb: 'snapshot', path: FILE } as const
  apply({ kind: 'client', client: CLIENT, request, to: [leader.name] })
  const giveUpAt = sim.pos.at + BACKUP_TIMEOUT
  while (sim.readFile(CLIENT, FILE) === null && sim.pos.at < giveUpAt) to(sim.pos.at + 50_000)
  if (sim.readFile(CLIENT, FILE) === null) return false
  const founders = membership.voters.flatMap(({ id, peerURLs }) => {
    const name = sim.memberById(id)?.name
    return name === undefined ? [] : [{ name, peerURLs }]
  })
  const late = { verb: 'put', key: POST_BACKUP_KEY, value: idToHex(leader.id) } as const
  apply({ kind: 'client', client: CLIENT, request: late, to: [leader.name] })
  to(sim.pos.at + rng.below(500_000))
  // Cancel pending requests, which would otherwise be retried against the new cluster.
  for (const { name: client, requests } of sim.clients)
    for (const { request, state } of requests)
      if (state === 'waiting') apply({ kind: 'interrupt', client, request })
  for (const { name, status } of sim.members) if (status !== 'down') apply({ kind: 'crash', member: name })
  const cluster = formatInitialCluster(founders)
  const token = rng.chance(1, 2) ? sim.config.token : 'anew'
  const bump = rng.chance(1, 2) ? rng.between(1, 1_000_000) : 0
  for (const { name } of founders) {
    const { dataDir: dir } = sim.member(name)
    apply({ kind: 'wipe', member: name })
    const plan = { path: FILE, dir, name, cluster, token }
    apply({ kind: 'restore-files', client: CLIENT, ...plan, ...(bump > 0 && { bump }) })
  }
  for (const { name } of founders) {
    apply({ kind: 'restart', member: name })
    to(sim.pos.at + rng.below(2_000_000))
    if (!rng.chance(1, 4)) continue
    apply({ kind: 'crash', member: name })
    apply({ kind: 'restart', member: name })
  }
  return true
}

/** Describes how the restored cluster differs from the backup, ignoring later writes. Returns '' if it matches. */
export function findRestoreMismatch(sim: Simulation): string {
  const backup = readBackend(splitBackupHash(sim.readFile(CLIENT, FILE) ?? EMPTY_BYTES).db)
  const kv = sim.leader()?.server?.kv
  if (!backup.ok || kv === undefined) return 'the backup cannot be read'
  const saved = backup.value.kv
  for (const { key, value, modRevision } of saved.range(ALL, ALL).kvs) {
    const [now] = kv.range(key, null).kvs
    const isSame = now?.modRevision === modRevision && equalBytes(now.value, value)
    if (!isSame && (now === undefined || now.modRevision <= saved.rev))
      return `${decodeUtf8(key)} was not restored`
  }
  return kv.range(encodeUtf8(POST_BACKUP_KEY), null).count === 0
    ? ''
    : 'writes made after the backup are still present'
}

const ALL = new Uint8Array(1)
