import type { Input } from '../../model/input/input.ts'
import type { SimMicros } from '../../model/position.ts'
import { defaultConfig } from '../../model/recording/config.ts'
import { RECORDING_VERSION, type RecordedInput, type Recording } from '../../model/recording/recording.ts'
import type { Release } from '../../model/releases/releases.ts'
import { EtcdctlJobs } from '../script/etcdctl-jobs.ts'
import { refusesInWords } from '../script/refuses-in-words.ts'
import { goalReached } from '../script/wait-goals.ts'
import { Simulation } from '../cluster/simulation.ts'

const SEED = 1
/** Where the members take their clients. */
export const CLIENT_PORTS = [2379, 22379, 32379] as const
const HEALTHY_WITHIN: SimMicros = 20_000_000

/** The cluster of etcd's own Procfile, so with the ids that its documentation prints: three members on one machine, healthy. */
export class PageCluster {
  readonly sim: Simulation
  readonly jobs: EtcdctlJobs
  private readonly inputs: RecordedInput[] = []

  constructor(release: Release) {
    this.sim = Simulation.create(SEED, {
      ...defaultConfig(CLIENT_PORTS.length, release),
      initialCluster: CLIENT_PORTS.map((port, i) => ({
        name: `infra${i + 1}`,
        peerURLs: [`http://127.0.0.1:${i + 1}2380`],
        clientURLs: [`http://127.0.0.1:${port}`],
      })),
      token: 'etcd-cluster-1',
      latencyMs: 1,
      jitterMs: 0,
      fsyncMs: 1,
    })
    this.jobs = new EtcdctlJobs(this.sim, (input) => this.attempt(input))
    while (!this.isSettled && this.now < HEALTHY_WITHIN) this.step(HEALTHY_WITHIN)
  }

  get now(): SimMicros {
    return this.sim.pos.at
  }

  /** It is healthy, and whoever was removed has ended. */
  get isSettled(): boolean {
    const { sim } = this
    return (
      goalReached('healthy', sim) &&
      sim.members.every((one) => one.standing !== 'removed' || one.status === 'down')
    )
  }

  get recording(): Recording {
    return { version: RECORDING_VERSION, seed: SEED, config: this.sim.config, inputs: [...this.inputs] }
  }

  /** Makes an Input now, or says why it makes no sense. */
  attempt(input: Input): string | null {
    const refusal = refusesInWords(this.sim, input)
    if (refusal !== null) return refusal
    this.inputs.push({ pos: this.sim.pos, input })
    this.sim.apply(input)
    return null
  }

  /** To the next thing that happens, or to `until` if that is earlier. */
  step(until: SimMicros): void {
    const due = Math.min(until, this.jobs.nextDue() ?? until)
    if ((this.sim.nextAt() ?? Infinity) > due) this.sim.advanceTo(due)
    else this.sim.step()
    this.jobs.settle()
  }
}
