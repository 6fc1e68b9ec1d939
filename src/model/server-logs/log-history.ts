import type { LogEvent, LogEventKind } from './log-event.ts'
import type { LogMark, LogTerm } from './log-report.ts'

export interface MemberLog {
  readonly id: string
  name: string | null
  /** The time of the member's last line, or null if only others mention it. */
  last: number | null
}

/** A term's leader, with the first and last time that a member reported its election. */
export interface TermSighting {
  readonly term: number
  readonly leader: string
  first: number | null
  last: number
}

/** A time during which a member's process was not running. */
export interface Downtime {
  readonly member: string | null
  readonly at: number
  /** The signal, or else a peer's report of the lost connection, or else the member's last event. */
  readonly proof: LogEvent
  readonly restart: LogEvent | null
}

/** A time during which a member knew no leader. */
export interface LeaderlessPeriod {
  readonly member: string
  readonly at: number
  until: number
  /** The number of elections that the member started. */
  rounds: number
  readonly events: LogEvent[]
  /** The next leader, stop or start that the member logged. */
  end: LogEvent | null
  /** The last leader or start that the member logged before. */
  readonly before: LogEvent | null
}

/** The events of all logs in order of time, and the periods that follow from them. */
export class LogHistory {
  readonly events: readonly LogEvent[]
  readonly members: ReadonlyMap<string, MemberLog>
  readonly downtimes: readonly Downtime[]
  readonly leaderless: readonly LeaderlessPeriod[]
  private readonly byKinds = new Map<string, readonly LogEvent[]>()

  constructor(events: readonly LogEvent[], members: ReadonlyMap<string, MemberLog>) {
    this.events = events
    this.members = members
    this.downtimes = this.findDowntimes()
    this.leaderless = this.findLeaderlessPeriods()
  }

  all(...kinds: readonly LogEventKind[]): readonly LogEvent[] {
    const key = kinds.join()
    const events = this.byKinds.get(key) ?? this.events.filter(({ kind }) => kinds.includes(kind))
    this.byKinds.set(key, events)
    return events
  }

  /** Returns the events of the given kinds that overlap a time span. */
  between(from: number, to: number, ...kinds: readonly LogEventKind[]): readonly LogEvent[] {
    return this.all(...kinds).filter(({ at, until }) => until >= from && at <= to)
  }

  private findDowntimes(): readonly Downtime[] {
    const downtimes = this.all('stop').map((proof): Downtime => {
      const restart = this.all('start').find(({ member, at }) => member === proof.member && at > proof.at)
      return { member: proof.member, at: proof.at, proof, restart: restart ?? null }
    })
    for (const { id, last } of this.members.values()) {
      const links = this.all('peer-down', 'peer-up').filter(({ peer }) => peer === id)
      const lostAfter = (from: number, to: number): LogEvent | undefined => {
        const span = links.filter(({ at }) => at >= from && at <= to)
        return span[span.findLastIndex(({ kind }) => kind === 'peer-up') + 1]
      }
      // The latest proof that the process ran, or null after a shutdown.
      let alive: LogEvent | null = null
      let isStopping = false
      let hasStart = false
      for (const event of this.events.filter(({ member }) => member === id)) {
        if (event.kind === 'start') {
          // Peers reconnect shortly before the member logs its start.
          const proof = alive === null ? null : (lostAfter(alive.at - 1000, event.at - 200) ?? alive)
          if (proof !== null) downtimes.push({ member: id, at: proof.at, proof, restart: event })
          alive = null
          isStopping = false
          hasStart = true
        } else if (event.kind === 'stop' || event.kind === 'closed') {
          alive = null
          isStopping = true
        } else if (!isStopping && ['leader', 'ready', 'campaign'].includes(event.kind)) alive = event
      }
      // The log of a member that died ends at the moment that its peers lose it. So may an excerpt, hence `hasStart`.
      const proof = alive !== null && hasStart && last !== null ? lostAfter(last - 1000, Infinity) : undefined
      if (proof !== undefined && /EOF|reset|refused/.test(proof.text))
        downtimes.push({ member: id, at: proof.at, proof, restart: null })
    }
    return downtimes.toSorted((a, b) => a.at - b.at)
  }

  private findLeaderlessPeriods(): readonly LeaderlessPeriod[] {
    const periods: LeaderlessPeriod[] = []
    const open = new Map<string, LeaderlessPeriod>()
    const previous = new Map<string, LogEvent>()
    for (const event of this.all('campaign', 'lost-leader', 'stepped-down', 'leader', 'stop', 'start')) {
      const { member, kind, at, until } = event
      if (member === null) continue
      let period = open.get(member)
      if (kind === 'leader' || kind === 'stop' || kind === 'start') {
        if (period !== undefined) period.end = event
        if (period !== undefined && kind !== 'start') period.until = at
        open.delete(member)
        previous.set(member, event)
        continue
      }
      // A member without a leader campaigns every few seconds, so a long silence is a gap in the log.
      if (period === undefined || at - period.until > 300_000) {
        period = { member, at, until, rounds: 0, events: [], end: null, before: previous.get(member) ?? null }
        open.set(member, period)
        periods.push(period)
      }
      period.events.push(event)
      period.until = Math.max(until, period.until)
      if (kind === 'campaign') period.rounds += event.count
    }
    return periods
  }
}

/** Works out when each leader's term ended. */
export function buildTerms(history: LogHistory, sightings: readonly TermSighting[]): readonly LogTerm[] {
  const sorted = sightings.toSorted((a, b) => a.term - b.term)
  const logs = [...history.members.values()].filter(({ last }) => last !== null).length
  return sorted.map(({ term, leader, first, last }, i) => {
    const next = sorted[i + 1]?.first ?? Infinity
    const losses = history.between(last, next, 'lost-leader').filter(({ peer }) => peer === leader)
    // One follower that loses the leader proves nothing while other members' logs do not.
    const isLost = next < Infinity || new Set(losses.map(({ member }) => member)).size >= logs
    const to = Math.min(
      next,
      (losses.find(({ member }) => member === leader) ?? (isLost ? losses.at(-1) : undefined))?.at ??
        Infinity,
      history.downtimes.find(({ member, at }) => member === leader && at > last)?.at ?? Infinity,
    )
    return {
      term,
      leader,
      from: first || null,
      to: to === Infinity || to === 0 ? null : Math.max(to, first ?? 0),
    }
  })
}

const WARNINGS: readonly LogEventKind[] = [
  'slow-fsync',
  'late-heartbeat',
  'slow-request',
  'timeout',
  'peer-down',
  'unreachable',
  'quota-full',
  'disk-full',
  'files-damaged',
  'log-lost',
  'member-removed',
  'other-cluster',
  'peer-certificate',
  'certificate',
  'fatal',
  'trouble',
  'no-leader',
  'killed',
]
const MAX_WARNING_MARKS = 2000

export function buildMarks(history: LogHistory): readonly LogMark[] {
  const marksOf = (
    kind: LogMark['kind'],
    list: readonly { member: string | null; at: number }[],
  ): LogMark[] => list.filter(({ at }) => at > 0).map(({ member, at }) => ({ kind, member, at }))
  const warnings = history.all(...WARNINGS)
  const step = Math.ceil(warnings.length / MAX_WARNING_MARKS)
  return [
    ...marksOf('start', history.all('start')),
    // Without a signal or a peer's report, the time of a stop is unknown.
    ...marksOf(
      'stop',
      history.downtimes.filter(({ proof }) => proof.kind === 'stop' || proof.kind === 'peer-down'),
    ),
    ...marksOf('no-leader', history.all('lost-leader')),
    ...marksOf(
      'warning',
      warnings.filter((_, i) => i % step === 0),
    ),
  ].toSorted((a, b) => a.at - b.at)
}
