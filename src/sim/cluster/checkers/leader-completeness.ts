import {
  createViolation,
  type InvariantChecker,
  type InvariantDefinition,
  type InvariantViolation,
} from './checker.ts'
import { CommittedLog } from './committed-log.ts'
import { hasStoredEntry } from './stored-log.ts'

const NAME = 'leader-completeness'
const EVENT_KINDS = ['applied', 'committed', 'role'] as const
type ObservedKind = (typeof EVENT_KINDS)[number]

/**
 * Leader Completeness (Raft paper, figure 3), checked at each election. It compares the term in which an entry was
 * committed, not the entry's own term, because a paused process may learn late that it won an older term.
 */
export const leaderCompletenessChecker: InvariantDefinition = {
  name: NAME,
  description: 'an entry that is committed in a term is in the log of every leader of a later term',
  eventKinds: EVENT_KINDS,
  create: () => checker(new CommittedLog()),
}

function checker(log: CommittedLog): InvariantChecker<ObservedKind> {
  return {
    observe(events, sim) {
      const found: InvariantViolation[] = []
      for (const event of events) {
        log.record(event, sim)
        if (event.kind !== 'role' || event.to !== 'leader') continue
        const member = sim.member(event.member)
        if (member.server === null) continue
        for (let index = member.server.node.storage.firstIndex(); index <= log.lastIndex; index++) {
          const term = log.term(index)
          if (term === 0 || log.committedIn(index) >= event.term || hasStoredEntry(member, index, term))
            continue
          const detail = `${event.member} leads term ${event.term} without entry ${index} of term ${term}, which was committed`
          found.push(createViolation(NAME, event, { members: [event.member], index, term, detail }))
          break
        }
      }
      return found
    },
    clone: () => checker(log.clone()),
  }
}
