import { equalBytes, NO_BYTES, textOf, utf8 } from '../../base/bytes.ts'
import { hexOf } from '../../base/id64.ts'
import type { Rng } from '../../base/rng.ts'
import { splitHash } from '../../etcd/server/offline/db-file.ts'
import { readBackend } from '../../etcd/server/storage/backend-image.ts'
import type { Simulation } from '../cluster/simulation.ts'
import { initialClusterText } from '../../model/recording/initial-cluster.ts'
import type { Input } from '../../model/input/input.ts'
import type { SimMicros } from '../../model/position.ts'

/** What a drill needs of the run that it belongs to. */
export interface RestoredRun {
  readonly sim: Simulation
  apply(input: Input): void
  to(at: SimMicros): void
}

const CLIENT = 'c1'
const FILE = 'drill.db'
/** Written after the backup. */
const LATE = 'late'
const ANSWERED_WITHIN: SimMicros = 5_000_000

/**
 * A backup is saved, more is written, all disks are lost, and everybody begins anew with the backup. False when no backup came about.
 */
export function restoreDrill(drill: RestoredRun, rng: Rng): boolean {
  const { sim } = drill
  const apply = (input: Input): void => drill.apply(input)
  const to = (at: SimMicros): void => drill.to(at)
  const leader = sim.leader()
  if (leader?.server == null) return false
  const { membership } = leader.server
  const request = { verb: 'snapshot', path: FILE } as const
  apply({ kind: 'client', client: CLIENT, request, to: [leader.name] })
  const giveUpAt = sim.pos.at + ANSWERED_WITHIN
  while (sim.fileOf(CLIENT, FILE) === null && sim.pos.at < giveUpAt) to(sim.pos.at + 50_000)
  if (sim.fileOf(CLIENT, FILE) === null) return false
  const founders = membership.voters.flatMap(({ id, peerURLs }) => {
    const name = sim.memberById(id)?.name
    return name === undefined ? [] : [{ name, peerURLs }]
  })
  const late = { verb: 'put', key: LATE, value: hexOf(leader.id) } as const
  apply({ kind: 'client', client: CLIENT, request: late, to: [leader.name] })
  to(sim.pos.at + rng.below(500_000))
  // What has reached nobody yet would be asked again, of the new cluster.
  for (const { name: client, requests } of sim.clients)
    for (const { request, state } of requests)
      if (state === 'waiting') apply({ kind: 'interrupt', client, request })
  for (const { name, status } of sim.members) if (status !== 'down') apply({ kind: 'crash', member: name })
  const cluster = initialClusterText(founders)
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

/** In what the new cluster is not what the backup was; '' when it is, apart from what was written since. */
export function notRestored(sim: Simulation): string {
  const backup = readBackend(splitHash(sim.fileOf(CLIENT, FILE) ?? NO_BYTES).db)
  const kv = sim.leader()?.server?.kv
  if (!backup.ok || kv === undefined) return 'the backup cannot be read'
  const saved = backup.value.kv
  for (const { key, value, modRevision } of saved.range(ALL, ALL).kvs) {
    const [now] = kv.range(key, null).kvs
    const isSame = now?.modRevision === modRevision && equalBytes(now.value, value)
    if (!isSame && (now === undefined || now.modRevision <= saved.rev))
      return `${textOf(key)} was not restored`
  }
  return kv.range(utf8(LATE), null).count === 0 ? '' : 'what came after the backup is still there'
}

const ALL = new Uint8Array(1)
