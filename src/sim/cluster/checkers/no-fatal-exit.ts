import { hasWal } from '../../../etcd/server/start/recover.ts'
import type { TraceEventOf } from '../../../model/events/trace.ts'
import { isDiskFullError } from '../../../etcd/server/storage/no-space.ts'
import { TOO_MANY_LEARNERS } from '../../../etcd/server/start/read-boot-state.ts'
import { MEMBER_REMOVED_ERROR } from '../../../etcd/server/server-log.ts'
import type { Simulation } from '../simulation.ts'
import {
  createViolation,
  type InvariantChecker,
  type InvariantDefinition,
  type InvariantViolation,
} from './checker.ts'

const NAME = 'no-fatal-exit'
const EVENT_KINDS = ['stopped'] as const
type ObservedKind = (typeof EVENT_KINDS)[number]

/**
 * Invariant: no process exits with a fatal error. A Raft panic or an unreadable WAL means another invariant was
 * violated earlier. Expected causes are ignored, such as a full disk or a removed member's data dir under a reused
 * name.
 */
export const noFatalExitChecker: InvariantDefinition = {
  name: NAME,
  eventKinds: EVENT_KINDS,
  create: checker,
}

function checker(): InvariantChecker<ObservedKind> {
  return {
    observe(events, sim) {
      const found: InvariantViolation[] = []
      for (const event of events) {
        if (event.kind !== 'stopped' || event.why !== 'fatal') continue
        const { member, text } = event
        const isExpected =
          isDiskFullError(text) ||
          text === MEMBER_REMOVED_ERROR ||
          text.endsWith(TOO_MANY_LEARNERS) ||
          isCausedByFlags(event, sim)
        if (!isExpected)
          found.push(
            createViolation(NAME, event, { members: [member], damage: { kind: 'fatal-exit', member, text } }),
          )
      }
      return found
    },
    clone: checker,
  }
}

/** Matches the errors with which a command line can stop a member before it reads its WAL. */
const FLAG_ERROR = /address already in use|flag provided but not defined/

/**
 * Returns true if the exit was caused by the user launching the member with flags that do not match the cluster. A member
 * with a WAL ignores the flags that describe the cluster, so they do not excuse a failure to recover.
 */
function isCausedByFlags({ cause, member, text }: TraceEventOf<'stopped'>, sim: Simulation): boolean {
  const by = sim.trace.get(cause)
  const isLaunch = by?.kind === 'input' && by.input.kind === 'launch'
  return isLaunch && (!hasWal(sim.member(member).disk) || FLAG_ERROR.test(text))
}
