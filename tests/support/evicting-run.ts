import { defaultClusterConfig } from '../../src/model/recording/config.ts'
import { RECORDING_VERSION, type Recording } from '../../src/model/recording/recording.ts'
import { RUN_LIMITS, type RunLimits } from '../../src/worker/run/run-limits.ts'

/** A run with steady writes, a crash and a restart. */
export const BUSY: Recording = {
  version: RECORDING_VERSION,
  seed: 7,
  config: { ...defaultClusterConfig(3), workload: 10 },
  inputs: [
    { pos: { at: 10_000_001, seq: 0 }, input: { kind: 'crash', member: 'n1' } },
    { pos: { at: 20_000_001, seq: 0 }, input: { kind: 'restart', member: 'n1' } },
  ],
}
/** Limits that `BUSY` exceeds several times within two minutes. */
export const SMALL: RunLimits = { ...RUN_LIMITS, events: 8000, history: 5_000_000, keyframeBytes: 0 }
