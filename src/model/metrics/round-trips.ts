import type { ClusterConfig } from '../recording/config.ts'
import type { Input } from '../input/input.ts'
import type { Name } from '../name.ts'
import type { SimMicros } from '../position.ts'

/** rafthttp looks at the probes of a peer 5 s after it began, then every 30 s. */
const FIRST_MICROS = 5_000_000
const EVERY_MICROS = 30_000_000
/** One for messages, one for snapshots. */
const PROBERS = 2

/** How long the way to a peer and back takes. DIFF(etcd): a probe takes no messages; it has the links' time. */
export class RoundTrips {
  private slow = new Map<string, SimMicros>()
  private jitter: SimMicros
  /** How often a process has looked at a peer's probes, since it started at that time. */
  private looks = new Map<string, { readonly startedAt: SimMicros; readonly count: number }>()

  constructor(private readonly config: ClusterConfig) {
    this.jitter = config.jitterMs * 1000
  }

  clone(): RoundTrips {
    const copy = new RoundTrips(this.config)
    copy.slow = new Map(this.slow)
    copy.jitter = this.jitter
    copy.looks = new Map(this.looks)
    return copy
  }

  changed(input: Input): void {
    if (input.kind === 'latency') this.slow.set(`${input.from}>${input.to}`, input.micros)
    if (input.kind === 'jitter') this.jitter = input.micros
  }

  /** What the looks that were due until `now` have measured. */
  due(from: Name, to: Name, startedAt: SimMicros, now: SimMicros): readonly SimMicros[] {
    const key = `${from}>${to}`
    const before = this.looks.get(key)
    const done = before?.startedAt === startedAt ? before.count : 0
    const count = Math.max(0, Math.floor((now - startedAt - FIRST_MICROS) / EVERY_MICROS) + 1)
    if (count === done) return []
    this.looks.set(key, { startedAt, count })
    const there = this.oneWay(key)
    const back = this.oneWay(`${to}>${from}`)
    return Array.from({ length: (count - done) * PROBERS }, () => there + back + this.jitter)
  }

  private oneWay(key: string): SimMicros {
    return this.slow.get(key) ?? this.config.latencyMs * 1000
  }
}
