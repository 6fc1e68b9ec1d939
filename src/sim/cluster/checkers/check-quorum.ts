import { quorumOf } from '../../../base/quorum.ts'
import { defined } from '../../../base/assert.ts'
import type { Name } from '../../../model/input/input.ts'
import type { SimMicros } from '../../../model/position.ts'
import type { TraceOf } from '../../../model/events/trace.ts'
import type { Simulation } from '../simulation.ts'
import { violation, type Checker, type CheckerKind, type Violation } from './checker.ts'

const NAME = 'check-quorum'
const HEARS = [
  'role',
  'crashed',
  'stopped',
  'written',
  'resumed',
  'configured',
  'applied',
  'transfer',
  'input',
  'received',
  'sent',
] as const
type Heard = (typeof HEARS)[number]
/** While an fsync of a larger part of a tick is under way ticks are lost, and with them the leader's sense of time. */
const PROMPT_PART = 1 / 5
/** The two time-outs may begin and end within a tick, and a busy disk may hold one up. */
const SPARE_TICKS = 5

/**
 * What check-quorum is for: a leader that no majority answers gives up its office within two election time-outs. Judged
 * while its process runs on a fast disk, from its election, its last transfer or its last change of members on.
 */
export const checkQuorum: CheckerKind = {
  name: NAME,
  claim: 'a leader that no majority answers stops leading within two election time-outs',
  hears: HEARS,
  create: () => checker(new Map()),
}

interface Office {
  readonly term: number
  /** When it was last given new time: election, transfer, other members, another clock, a slow disk or a pause. */
  readonly since: SimMicros
  /** Who answered, and when last. */
  readonly answers: Map<Name, SimMicros>
}

function checker(start: ReadonlyMap<Name, Office>): Checker<Heard> {
  const offices = new Map([...start].map(([name, one]) => [name, { ...one, answers: new Map(one.answers) }]))
  return {
    observe(events, sim) {
      const found: Violation[] = []
      if (!sim.config.checkQuorum) return found
      // A step may change who votes after it has sent something.
      for (const event of events) follow(offices, event, sim)
      let asked = ''
      for (const event of events) {
        // It sends one to each of the others: the first tells as much as all.
        if (event.kind !== 'sent' || event.type !== 'MsgHeartbeat' || event.from === asked) continue
        asked = event.from
        // Of a process that stands still only the network sends something once more.
        if (sim.member(event.from).status !== 'running') continue
        const office = offices.get(event.from)
        if (office === undefined || event.term !== office.term) continue
        const heardAt = lastHeard(event.from, office, sim)
        if (event.at - heardAt > leaveOf(event.from, sim)) {
          offices.delete(event.from)
          const seconds = ((event.at - heardAt) / 1_000_000).toFixed(1)
          const detail = `${event.from} leads term ${office.term}, and no majority has answered it for ${seconds} s`
          found.push(violation(NAME, event, { members: [event.from], term: office.term, detail }))
        }
      }
      return found
    },
    clone: () => checker(offices),
  }
}

/** Two time-outs by the leader's own clock. */
function leaveOf(leader: Name, sim: Simulation): SimMicros {
  const { electionMs, heartbeatMs } = sim.config
  return (2 * (electionMs / heartbeatMs) + SPARE_TICKS) * sim.member(leader).tickMicros
}

function follow(offices: Map<Name, Office>, event: TraceOf<Heard>, sim: Simulation): void {
  switch (event.kind) {
    case 'role':
      if (event.to === 'leader')
        offices.set(event.member, { term: event.term, since: event.at, answers: new Map() })
      else offices.delete(event.member)
      return
    case 'crashed':
    case 'stopped':
      offices.delete(event.member)
      return
    case 'written': {
      const { sync, tickMicros } = sim.member(event.member)
      if (sync !== null && sync.doneAt - sync.startedAt > tickMicros * PROMPT_PART)
        renew(offices, [event.member], sync.doneAt)
      return
    }
    case 'resumed':
      renew(offices, [event.member], event.at)
      return
    case 'configured':
      renew(offices, [...offices.keys()], event.at)
      return
    case 'applied':
      // A joint configuration is entered and left without a change that `configured` tells, and other voters decide.
      if (event.entry === 'conf-change') renew(offices, [event.member], event.at)
      return
    case 'transfer':
      // Raft gives a handover an election time-out of its own, also when a stop begins it.
      renew(offices, [event.member], event.at)
      return
    case 'input':
      if (event.input.kind === 'clock') renew(offices, [event.input.member], event.at)
      return
    case 'received': {
      const office = offices.get(event.to)
      if (office === undefined || (event.type !== 'MsgAppResp' && event.type !== 'MsgHeartbeatResp')) return
      office.answers.set(event.from, event.at)
      return
    }
    default:
  }
}

function renew(offices: Map<Name, Office>, names: readonly Name[], at: SimMicros): void {
  for (const name of names) {
    const office = offices.get(name)
    if (office !== undefined) offices.set(name, { ...office, since: Math.max(office.since, at) })
  }
}

/** Since when at the latest fewer than a majority of its voters, itself among them, have answered. */
function lastHeard(name: Name, { since, answers }: Office, sim: Simulation): SimMicros {
  const { server, id } = sim.member(name)
  const { voters } = defined(server, 'who sends has a process').node.status()
  const times = voters.map((voter) =>
    voter === id ? Infinity : (answers.get(sim.memberById(voter)?.name ?? '') ?? 0),
  )
  times.sort((a, b) => b - a)
  return Math.max(since, times[quorumOf(voters.length) - 1] ?? 0)
}
