import type { TraceEvent } from '../../../model/events/trace.ts'
import { isNoSpace } from '../../../etcd/server/storage/no-space.ts'
import { isOfRelease } from '../../../etcd/server/start/find-state.ts'
import { REMOVED } from '../../../etcd/server/server-log.ts'
import type { Simulation } from '../simulation.ts'
import { violation, type Checker, type CheckerKind, type Violation } from './checker.ts'

const NAME = 'no-process-dies-by-itself'
const HEARS = ['stopped'] as const
type Heard = (typeof HEARS)[number]

/**
 * A panic of the library or a log that cannot be read means that some other promise was broken before. A full disk is no surprise,
 * nor is a data dir of a member that was removed, under a name that was given again.
 */
export const neverDies: CheckerKind = {
  name: NAME,
  claim: 'no process dies by itself as long as its disk keeps what it was told',
  hears: HEARS,
  create: checker,
}

function checker(): Checker<Heard> {
  return {
    observe(events, sim) {
      const found: Violation[] = []
      for (const event of events) {
        if (event.kind !== 'stopped' || event.why !== 'fatal') continue
        const { member, text } = event
        const isKnown = isNoSpace(text) || text === REMOVED || isOfRelease(text) || isByFlags(event, sim)
        if (!isKnown)
          found.push(violation(NAME, event, { members: [member], detail: `${member} died: ${text}` }))
      }
      return found
    },
    clone: checker,
  }
}

/** Somebody gave it flags that do not fit the cluster. */
function isByFlags({ cause }: TraceEvent, { trace }: Simulation): boolean {
  const by = cause < 0 ? null : trace.at(cause)
  return by?.kind === 'input' && by.input.kind === 'launch'
}
