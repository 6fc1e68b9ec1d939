import type { Name } from '../name.ts'

/**
 * How a cluster comes back from the data dirs that are left: in the order of the steps, with its own names, ids and URLs.
 * `start`: enough are there to agree. `alone`: the member with the newest log goes on by itself, and the others join it anew.
 * `restore`: there is only a backup, and all begin a new cluster with it.
 */
export interface RecoveryPlan {
  readonly way: 'start' | 'alone' | 'restore'
  readonly steps: readonly RecoveryStep[]
  /** The revision that the backup ends with; null where members go on with what they have. */
  readonly upTo: number | null
}

export interface RecoveryStep {
  /** `again`: without --force-new-cluster. `aside`: its old data dir must not be there when it joins. */
  readonly does: 'keep' | 'start' | 'alone' | 'again' | 'remove' | 'add' | 'aside' | 'join' | 'restore'
  /** Whom it is about. */
  readonly member: Name
  /** Whose machine the command is for. */
  readonly on: Name
  /** For a shell. */
  readonly command: string
  /** The same on the run that `planConfig` makes, as lines of lab script; none where the run begins so. */
  readonly lab: readonly string[]
}

/** What is to be done on one machine before anything is to be done on another. */
export interface MachineSteps {
  readonly on: Name
  readonly steps: readonly RecoveryStep[]
}

export function byMachine({ steps }: RecoveryPlan): readonly MachineSteps[] {
  const blocks: { on: Name; steps: RecoveryStep[] }[] = []
  for (const step of steps) {
    const last = blocks.at(-1)
    if (last?.on === step.on) last.steps.push(step)
    else blocks.push({ on: step.on, steps: [step] })
  }
  return blocks
}

/** Clients that remember a lost revision are told so: only newer releases can. */
export function tellsOfLoss({ steps }: RecoveryPlan): boolean {
  return steps.some(({ command }) => command.includes('--mark-compacted'))
}

/** The lines that play a plan, each change given the time that etcd asks for. */
export function planScript({ steps }: RecoveryPlan): string {
  const lines = steps.flatMap(({ lab }) => lab)
  return ['wait until leader', 'wait 500ms', ...lines, 'wait until healthy'].join('\n')
}
