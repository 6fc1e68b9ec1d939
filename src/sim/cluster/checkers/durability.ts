import { quorumSize } from '../../../base/quorum.ts'
import type { ClientRequest } from '../../../model/input/client-request.ts'
import type { Simulation } from '../simulation.ts'
import {
  CHECKED_HISTORY,
  createViolation,
  type InvariantChecker,
  type InvariantDefinition,
  type InvariantViolation,
  hasStoredEntry,
} from './checker.ts'

const NAME = 'durability-of-acknowledged-writes'
const EVENT_KINDS = ['applied', 'client-done', 'crashed', 'truncated'] as const
type ObservedKind = (typeof EVENT_KINDS)[number]

/**
 * Durability invariant: an acknowledged write is on the disks of a quorum and stays there. Checked on every client
 * response, crash and log truncation.
 */
export const durabilityChecker: InvariantDefinition = {
  name: NAME,
  description: 'an acknowledged write is never lost',
  eventKinds: EVENT_KINDS,
  create: () => checker(new Map(), NO_ENTRY),
}

/** Identifies a log entry. */
interface EntryId {
  readonly index: number
  readonly term: number
}

const NO_ENTRY: EntryId = { index: 0, term: 0 }

/**
 * Creates the checker. `applied` maps each revision to the entry that created it; `acknowledged` is the last entry
 * acknowledged to a client.
 */
function checker(applied: Map<number, EntryId>, acknowledged: EntryId): InvariantChecker<ObservedKind> {
  let highest = acknowledged
  return {
    observe(events, sim) {
      const found: InvariantViolation[] = []
      for (const event of events) {
        if (event.kind === 'applied') {
          const { revision, index, term } = event
          if (index < (applied.get(revision)?.index ?? Infinity)) applied.set(revision, { index, term })
          applied.delete(revision - CHECKED_HISTORY)
        } else if (event.kind === 'client-done' && event.status === 'ok' && isWrite(event.what)) {
          const written = applied.get(event.revision) ?? NO_ENTRY
          if (written.index > highest.index) highest = written
        }
        if (event.kind !== 'client-done' && event.kind !== 'crashed' && event.kind !== 'truncated') continue
        if (isOnQuorum(sim, highest)) continue
        const { index, term } = highest
        const detail = `entry ${index} of term ${term} was acknowledged, and fewer than a quorum have it on disk`
        found.push(createViolation(NAME, event, { members: [], index, term, detail }))
        highest = NO_ENTRY
      }
      return found
    },
    clone: () => checker(new Map(applied), highest),
  }
}

function isWrite({ verb }: ClientRequest): boolean {
  return verb === 'put' || verb === 'del'
}

/**
 * Returns true if a quorum has the entry on disk. A disk that the user wiped counts as having it, so only the others
 * are checked.
 */
function isOnQuorum(sim: Simulation, { index, term }: EntryId): boolean {
  if (index === 0) return true
  const holders = sim.members.filter(
    (member) => member.diskTampered || hasStoredEntry(member, index, term),
  ).length
  return holders >= quorumSize(sim.minVoters)
}
