import type { Checker, CheckerDefinition } from './checker.ts'

/**
 * Wraps a checker so that it stops once a process has started on deleted, corrupted or rolled-back files. Raft's
 * invariants assume that disks keep what was written to them.
 */
export function unlessDisksTampered(kind: CheckerDefinition): CheckerDefinition {
  return { ...kind, create: () => skipWhenTampered(kind.create()) }
}

function skipWhenTampered(checker: Checker): Checker {
  return {
    observe: (events, sim) => (sim.tampered ? [] : checker.observe(events, sim)),
    clone: () => skipWhenTampered(checker.clone()),
  }
}
