import { defined } from '../src/base/assert.ts'
import { encodeUtf8 } from '../src/base/bytes.ts'
import { id64 } from '../src/base/id64.ts'
import { Simulation } from '../src/sim/cluster/simulation.ts'
import { Wal } from '../src/etcd/wal/wal.ts'
import { encodeInternalRaftRequest } from '../src/etcd/pb/etcdserverpb-codec.ts'
import { createInternalRaftRequest, createPutRequest } from '../src/etcd/pb/etcdserverpb.ts'
import { computeClusterId } from '../src/etcd/pb/membership.ts'
import type { Entry } from '../src/etcd/pb/raftpb.ts'
import { defaultClusterConfig } from '../src/model/recording/config.ts'
import { RECORDING_VERSION, recordingToJson } from '../src/model/recording/recording.ts'
import type { DataDirMember } from '../src/model/recording/data-dirs.ts'
import { encodeDataDirs } from '../src/etcd/datadir/parse-data-dirs.ts'
import { IS_NIGHTLY_SCALE } from '../tests/support/scale.ts'

const ENTRIES = IS_NIGHTLY_SCALE ? 100_000 : 5000
const NODES = 200

/**
 * Returns the JSON of a recording that starts from three data dirs, each with a log of `ENTRIES` entries. They come from
 * a short run whose logs were then extended with Kubernetes node lease renewals. The result is cached.
 */
export function getLongLogRecording(): unknown {
  cached ??= buildRecording()
  return cached
}

let cached: unknown

function buildRecording(): unknown {
  const config = { ...defaultClusterConfig(3), snapshotCount: 1_000_000 }
  const sim = Simulation.create(7, config)
  while ((sim.nextAt() ?? Infinity) <= 4_000_000) sim.step()
  const members = sim.members.map(({ name, id, disk }): DataDirMember => {
    const diskCopy = disk.clone()
    diskCopy.crash()
    const opened = Wal.open(diskCopy)
    if (!opened.ok) throw new Error(opened.error.error)
    const { wal, hardState, entries } = opened.value
    const last = defined(entries.at(-1), 'a cluster that ran has entries').index
    const { term } = hardState
    const more = Array.from({ length: ENTRIES - last }, (_, i) => leaseRenewalEntry(last + 1 + i, term))
    wal.save({ ...hardState, commit: ENTRIES }, more)
    wal.sync()
    const files = diskCopy
      .paths()
      .filter((path) => /\.wal$|\/db$/.test(path))
      .map((path) => ({ path, bytes: diskCopy.read(path) }))
    return { name, id, membership: 'voter', unstarted: false, files }
  })
  const ids = members.map(({ id }) => id).sort()
  const text = encodeDataDirs({
    clusterId: computeClusterId(ids),
    confChangeIndex: members.length,
    forceNewClusterMember: '',
    members,
  })
  if (!text.ok) throw new Error(text.error)
  const run = { ...config, dataDirs: text.value }
  const request = { verb: 'put', key: 'k', value: '1' } as const
  const put = { kind: 'client', client: 'you', request, to: ['n1'] } as const
  const inputs = [{ pos: { at: 4_000_000, seq: 0 }, input: put }]
  return recordingToJson({ version: RECORDING_VERSION, seed: 7, config: run, inputs })
}

function leaseRenewalEntry(index: number, term: number): Entry {
  const key = `/registry/leases/node-${index % NODES}`
  const put = createPutRequest(encodeUtf8(key), encodeUtf8(`renewed ${Math.floor(index / NODES)} times`))
  const data = encodeInternalRaftRequest(createInternalRaftRequest(id64(BigInt(index)), { put }))
  return { type: 'EntryNormal', term, index, data }
}
