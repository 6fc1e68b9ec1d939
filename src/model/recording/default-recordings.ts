import { WORKLOAD_CLIENT_NAME } from '../input/client-name.ts'
import { defaultAppClusterConfig, type ClusterConfig } from './config.ts'
import type { Pos } from '../position.ts'
import { RECORDING_VERSION, type RecordedInput, type Recording } from './recording.ts'
import { samplePair } from '../input/example-words.ts'

/** Five members, with limits so small that ten writes about fill a WAL segment, and 25 cause a snapshot. */
const PLAYGROUND_CONFIG: ClusterConfig = {
  ...defaultAppClusterConfig(5),
  workload: 0,
  walSegmentBytes: 1024,
  maxWals: 3,
  snapshotCount: 25,
  snapshotCatchUpEntries: 5,
}

/**
 * Returns the writes that give a new cluster a past, after any first election. They leave the default cluster three writes from a
 * WAL rotation. The first two go together, so that playback treats them all as one burst (docs/pacing.md).
 */
function createHistory({ initialCluster }: ClusterConfig): readonly RecordedInput[] {
  return Array.from({ length: 7 }, (_, i): RecordedInput => ({
    pos: { at: 3_000_000 + Math.max(0, i - 1) * 50_000, seq: i === 1 ? 1 : 0 },
    input: {
      kind: 'client',
      client: WORKLOAD_CLIENT_NAME,
      request: { verb: 'put', ...samplePair(i) },
      to: initialCluster.slice(0, 1).map(({ name }) => name),
    },
  }))
}

/**
 * Returns the run of a new cluster in the playground. It has a history, unless it has its own traffic, is the paper's Raft,
 * whose first write is entry 1, or may still be electing its first leader by then.
 */
export function createPlaygroundRecording(seed: number, config: ClusterConfig): Recording {
  const hasHistory =
    config.workload === 0 &&
    config.paper !== true &&
    config.autoStart &&
    config.manualElections !== true &&
    config.electionMs <= PLAYGROUND_CONFIG.electionMs
  return { version: RECORDING_VERSION, seed, config, inputs: hasHistory ? createHistory(config) : [] }
}

/** The run shown when the URL does not specify one. n3 wins the first election. */
export const DEFAULT_RECORDING = createPlaygroundRecording(12, PLAYGROUND_CONFIG)

/**
 * The position at which the playground opens a new cluster. Before 5 s, etcd rejects every new member, because it counts
 * only connections that have been up that long.
 */
export const PLAYGROUND_START_POS: Pos = { at: 5_500_000, seq: 0 }

/** Returns whether two recordings have the same seed and configuration, whatever their inputs. */
export function hasSameSetup(a: Recording, b: Recording): boolean {
  return a.seed === b.seed && JSON.stringify(a.config) === JSON.stringify(b.config)
}
