import { quorumOf } from '../../../base/quorum.ts'
import type { ClientRequest } from '../../../model/input/client-request.ts'
import type { Simulation } from '../simulation.ts'
import { violation, type Checker, type CheckerKind, type Violation } from './checker.ts'
import { holds } from './log-terms.ts'

const NAME = 'durability-of-acknowledged-writes'
const HEARS = ['applied', 'client-done', 'crashed', 'truncated'] as const
type Heard = (typeof HEARS)[number]

/**
 * What a client was told is done survives any crash: the entry is on the disks of a quorum, and stays there. Looked at
 * when an answer arrives, and again whenever a process dies or strikes entries.
 */
export const durability: CheckerKind = {
  name: NAME,
  claim: 'a write that was acknowledged is never lost',
  hears: HEARS,
  create: () => checker(new Map(), NOTHING),
}

/** An entry of the log. */
interface Written {
  readonly index: number
  readonly term: number
}

const NOTHING: Written = { index: 0, term: 0 }

/** `applied`: the entry that made each revision; `acknowledged`: the last one that a client was told of. */
function checker(applied: Map<number, Written>, acknowledged: Written): Checker<Heard> {
  let highest = acknowledged
  return {
    observe(events, sim) {
      const found: Violation[] = []
      for (const event of events) {
        if (event.kind === 'applied') {
          const { revision, index, term } = event
          if (index < (applied.get(revision)?.index ?? Infinity)) applied.set(revision, { index, term })
        } else if (event.kind === 'client-done' && event.status === 'ok' && isWrite(event.what)) {
          const written = applied.get(event.revision) ?? NOTHING
          if (written.index > highest.index) highest = written
        }
        if (event.kind !== 'client-done' && event.kind !== 'crashed' && event.kind !== 'truncated') continue
        if (isKept(sim, highest)) continue
        const { index, term } = highest
        const detail = `entry ${index} of term ${term} was acknowledged, and fewer than a quorum have it on disk`
        found.push(violation(NAME, event, { members: [], index, term, detail }))
        highest = NOTHING
      }
      return found
    },
    clone: () => checker(new Map(applied), highest),
  }
}

function isWrite({ verb }: ClientRequest): boolean {
  return verb === 'put' || verb === 'del'
}

/** Enough disks hold it. One that somebody emptied counts as one that held it: with its member gone, the others must have it. */
function isKept(sim: Simulation, { index, term }: Written): boolean {
  if (index === 0) return true
  const holders = sim.members.filter((member) => member.untrue || holds(member, index, term)).length
  return holders >= quorumOf(sim.leastVoters)
}
