import type { Name } from '../../../model/name.ts'

/**
 * Ordered steps to recover a cluster from its surviving data dirs, using its real names, IDs and URLs.
 * - `start`: enough members survive to form a quorum.
 * - `alone`: the member with the newest log forces a new cluster, and the others rejoin it.
 * - `restore`: only a backup exists, and all members start a new cluster from it.
 */
export interface RecoveryPlan {
  readonly strategy: 'start' | 'alone' | 'restore'
  readonly steps: readonly RecoveryStep[]
  /** The last revision in the backup, or null if the members continue from their own data. */
  readonly backupRevision: number | null
}

export interface RecoveryStep {
  /**
   * The step's action. `again` restarts without --force-new-cluster; `aside` moves the old data dir away before
   * joining.
   */
  readonly action: 'keep' | 'start' | 'alone' | 'again' | 'remove' | 'add' | 'aside' | 'join' | 'restore'
  /** The member that the step concerns. */
  readonly member: Name
  /** The member whose machine runs the command. */
  readonly on: Name
  /** The shell command to run. */
  readonly command: string
  /** Lab script lines that simulate this step's shell command. Empty if the simulated run starts after this step. */
  readonly lab: readonly string[]
}

/** Consecutive recovery steps that run on the same machine. */
export interface MachineRecoverySteps {
  readonly on: Name
  readonly steps: readonly RecoveryStep[]
}

export function groupRecoveryStepsByMachine({ steps }: RecoveryPlan): readonly MachineRecoverySteps[] {
  const blocks: { on: Name; steps: RecoveryStep[] }[] = []
  for (const step of steps) {
    const last = blocks.at(-1)
    if (last?.on === step.on) last.steps.push(step)
    else blocks.push({ on: step.on, steps: [step] })
  }
  return blocks
}

/**
 * Returns whether the plan uses --mark-compacted (newer releases only), so that clients holding a lost revision get an
 * error.
 */
export function usesMarkCompacted({ steps }: RecoveryPlan): boolean {
  return steps.some(({ command }) => command.includes('--mark-compacted'))
}

/** Returns a lab script that simulates a recovery plan, including the waits that etcd requires between changes. */
export function recoveryPlanToScript({ steps }: RecoveryPlan): string {
  const lines = steps.flatMap(({ lab }) => lab)
  return ['wait until leader', 'wait 500ms', ...lines, 'wait until healthy'].join('\n')
}
