import type { InvariantChecker, InvariantDefinition } from './checker.ts'

/**
 * Wraps a checker so that it stops once a process has started on deleted, corrupted or rolled-back files. Raft's
 * invariants assume that disks keep what was written to them.
 */
export function skipCheckerIfDisksTampered(kind: InvariantDefinition): InvariantDefinition {
  return { ...kind, create: () => skipWhenTampered(kind.create()) }
}

function skipWhenTampered(checker: InvariantChecker): InvariantChecker {
  return {
    observe: (events, sim) => (sim.tampered ? [] : checker.observe(events, sim)),
    clone: () => skipWhenTampered(checker.clone()),
  }
}
