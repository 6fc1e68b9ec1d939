import { WORKLOAD_CLIENT_NAME } from '../input/client-name.ts'
import { defaultAppClusterConfig, type ClusterConfig } from './config.ts'
import type { Pos } from '../position.ts'
import { RECORDING_VERSION, type RecordedInput, type Recording } from './recording.ts'

/** Five members, with limits so small that ten writes about fill a WAL segment, and twenty cause a snapshot. */
const PLAYGROUND_CONFIG: ClusterConfig = {
  ...defaultAppClusterConfig(5),
  walSegmentBytes: 1024,
  maxWals: 3,
  snapshotCount: 20,
  snapshotCatchUpEntries: 5,
}

/**
 * The run shown when the URL does not specify one: n3 wins the first election, and the background client then writes one
 * readable key per simulated second. Snapshots are frequent, so that a member added later catches up by one.
 */
export const DEFAULT_RECORDING: Recording = {
  version: RECORDING_VERSION,
  seed: 12,
  config: PLAYGROUND_CONFIG,
  inputs: [{ pos: { at: 1_500_000, seq: 0 }, input: { kind: 'traffic', on: true } }],
}

/**
 * The position at which the playground opens a new cluster. Before 5 s, etcd rejects every new member, because it counts
 * only connections that have been up that long.
 */
export const PLAYGROUND_START_POS: Pos = { at: 5_500_000, seq: 0 }

/**
 * The run shown to first-time visitors: five members led by n3, with enough writes to push the bootstrap entries out of
 * the Logs view.
 */
export const TOUR_RECORDING: Recording = {
  version: RECORDING_VERSION,
  seed: 12,
  config: { ...PLAYGROUND_CONFIG, workload: 0 },
  inputs: ['milk=1', 'eggs=6', 'tea=1', 'milk=2', 'eggs=4'].map((pair, i): RecordedInput => ({
    pos: { at: 1_300_000 + i * 100_000, seq: 0 },
    input: {
      kind: 'client',
      client: WORKLOAD_CLIENT_NAME,
      request: { verb: 'put', key: pair.slice(0, -2), value: pair.slice(-1) },
      to: ['n3'],
    },
  })),
}

/**
 * The position in the tour's run by which the election is over and every member has all its keys.
 */
export const TOUR_START_POS: Pos = { at: 1_900_000, seq: 0 }

/** Returns whether two recordings have the same seed and configuration, whatever their inputs. */
export function hasSameSetup(a: Recording, b: Recording): boolean {
  return a.seed === b.seed && JSON.stringify(a.config) === JSON.stringify(b.config)
}
