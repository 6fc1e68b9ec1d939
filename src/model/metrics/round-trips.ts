import type { ClusterConfig } from '../recording/config.ts'
import type { Input } from '../input/input.ts'
import type { Name } from '../name.ts'
import type { SimMicros } from '../position.ts'

/** rafthttp first checks a peer's probes 5 s after startup, then every 30 s. */
const FIRST_CHECK_MICROS = 5_000_000
const CHECK_INTERVAL_MICROS = 30_000_000
/** rafthttp has two probers per peer: one for Raft messages and one for snapshots. */
const PROBERS = 2

/**
 * Models the round-trip probes between peers. DIFF(etcd): probes send no messages; their time is computed from link
 * latency.
 */
export class RoundTripProber {
  private latencies = new Map<string, SimMicros>()
  private jitter: SimMicros
  /** Per link, the number of probe checks made by the process that started at `startedAt`. */
  private checks = new Map<string, { readonly startedAt: SimMicros; readonly count: number }>()

  constructor(private readonly config: ClusterConfig) {
    this.jitter = config.jitterMs * 1000
  }

  clone(): RoundTripProber {
    const copy = new RoundTripProber(this.config)
    copy.latencies = new Map(this.latencies)
    copy.jitter = this.jitter
    copy.checks = new Map(this.checks)
    return copy
  }

  observeInput(input: Input): void {
    if (input.kind === 'latency') this.latencies.set(`${input.from}>${input.to}`, input.micros)
    if (input.kind === 'jitter') this.jitter = input.micros
  }

  /** Returns the round-trip times measured by the checks that came due since the last call, up to `now`. */
  due(from: Name, to: Name, startedAt: SimMicros, now: SimMicros): readonly SimMicros[] {
    const key = `${from}>${to}`
    const before = this.checks.get(key)
    const done = before?.startedAt === startedAt ? before.count : 0
    const count = Math.max(0, Math.floor((now - startedAt - FIRST_CHECK_MICROS) / CHECK_INTERVAL_MICROS) + 1)
    if (count === done) return []
    this.checks.set(key, { startedAt, count })
    const there = this.oneWay(key)
    const back = this.oneWay(`${to}>${from}`)
    return Array.from({ length: (count - done) * PROBERS }, () => there + back + this.jitter)
  }

  private oneWay(key: string): SimMicros {
    return this.latencies.get(key) ?? this.config.latencyMs * 1000
  }
}
