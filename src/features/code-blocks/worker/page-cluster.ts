import type { Input } from '../../../model/input/input.ts'
import type { SimMicros } from '../../../model/position.ts'
import { defaultClusterConfig } from '../../../model/recording/config.ts'
import { RECORDING_VERSION, type RecordedInput, type Recording } from '../../../model/recording/recording.ts'
import type { EtcdRelease } from '../../../model/releases/releases.ts'
import { EtcdctlJobRunner } from '../../../sim/script/etcdctl-jobs.ts'
import { inputErrorMessage } from '../../../sim/script/input-error-message.ts'
import { isWaitConditionMet } from '../../../sim/script/wait-goals.ts'
import { Simulation } from '../../../sim/cluster/simulation.ts'

const SEED = 1
/** Client ports of the three members. */
export const CLIENT_PORTS = [2379, 22379, 32379] as const
const HEALTHY_WITHIN: SimMicros = 20_000_000

/**
 * The cluster behind a documentation page: three healthy members on one machine. It matches etcd's Procfile, so its IDs
 * are those in etcd's docs.
 */
export class DocsPageCluster {
  readonly sim: Simulation
  readonly jobs: EtcdctlJobRunner
  private readonly initialConfig: Recording['config']
  private readonly inputs: RecordedInput[] = []

  constructor(release: EtcdRelease) {
    this.sim = Simulation.create(SEED, {
      ...defaultClusterConfig(CLIENT_PORTS.length, release),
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
    this.initialConfig = this.sim.config
    this.jobs = new EtcdctlJobRunner(this.sim, (input) => this.tryApply(input))
    while (!this.isSettled && this.now < HEALTHY_WITHIN) this.step(HEALTHY_WITHIN)
  }

  get now(): SimMicros {
    return this.sim.pos.at
  }

  /** True if the cluster is healthy and all removed members have exited. */
  get isSettled(): boolean {
    const { sim } = this
    return (
      isWaitConditionMet('healthy', sim) &&
      sim.members.every((one) => one.membershipStatus !== 'removed' || one.status === 'down')
    )
  }

  get recording(): Recording {
    return { version: RECORDING_VERSION, seed: SEED, config: this.initialConfig, inputs: [...this.inputs] }
  }

  /** Applies and records an input. Returns the error message if it is invalid, or else null. */
  tryApply(input: Input): string | null {
    const error = inputErrorMessage(this.sim, input)
    if (error !== null) return error
    this.inputs.push({ pos: this.sim.pos, input })
    this.sim.apply(input)
    return null
  }

  /** Runs the next step, or advances the clock to `until` if that is earlier. */
  step(until: SimMicros): void {
    const due = Math.min(until, this.jobs.nextDue() ?? until)
    if ((this.sim.nextAt() ?? Infinity) > due) this.sim.advanceTo(due)
    else this.sim.step()
    this.jobs.settle()
  }
}
