import type { LogEvent } from './log-event.ts'
import type { LeaderlessPeriod, LogHistory } from './log-history.ts'
import type { LogCause, LogCauseVariant, ServerLogReport } from './log-report.ts'

const MAX_EVIDENCE = 6
/** How far apart a cause and its effect may be logged, in ms. It allows for an election timeout and clock skew. */
const NEAR_MS = 10_000
/** A stall of this many ms exceeds the default election timeout. */
const STALL_MS = 1000
/** Trouble that ended this many ms before a failure began does not explain it. */
const UNRELATED_MS = 3_600_000
/** A kill within this many ms after a signal ends that shutdown. */
const STOP_TIMEOUT_MS = 300_000

interface Finding {
  readonly cause: LogCause
  readonly variant?: LogCauseVariant | null
  /** The proof, most important first. The first event gives the time and the member unless they are set. */
  readonly events: readonly (LogEvent | null | undefined)[]
  readonly at?: number
  readonly member?: string | null
  readonly peer?: string | null
  readonly duration?: number
}

type Rule = (history: LogHistory) => Finding | null

/** The first rule that applies wins: causes come before their symptoms, and outages before lesser trouble. */
const RULES: readonly Rule[] = [
  findStatedCause,
  findHastyRestart,
  findDisruptiveMember,
  findOutage,
  (history) => findStall(history, true),
  findUpgrade,
  findUnexplainedFailure,
  findDeath,
  findCutLink,
  findDefragmentation,
  (history) => findStall(history, false),
  findSignal,
  findSymptoms,
]

/** Picks the one cause that the events prove, with its evidence. `minor` is 5 for etcd 3.5, or 0 if unknown. */
export function diagnoseLog(
  history: LogHistory,
  minor: number,
): Pick<ServerLogReport, 'diagnosis' | 'evidence'> {
  let finding: Finding | null = null
  for (const rule of RULES) finding ??= rule(history)
  // From 3.6 on, a full quota can leave no line, so silence does not clear a cluster with a very small one.
  const [quota] = finding === null && minor >= 6 ? history.all('quota') : []
  if (quota !== undefined)
    finding = { cause: 'unknown', variant: 'small-quota', events: [quota], at: 0, member: null }
  finding ??= { cause: 'none', events: history.all('leader').slice(-1), member: null }
  const events = [...new Set(finding.events.filter((event) => event != null))].slice(0, MAX_EVIDENCE)
  const { cause, at = events[0]?.at, member = events[0]?.member ?? null, peer = null, duration } = finding
  return {
    diagnosis: {
      cause,
      at: at || null,
      member,
      peer,
      duration: duration || null,
      variant: finding.variant ?? null,
    },
    evidence: events
      .toSorted((a, b) => a.at - b.at || a.line - b.line)
      .map((event) => ({
        file: event.file,
        line: event.line,
        text: event.text,
        at: event.at || null,
        member: event.member,
      })),
  }
}

/** Finds a cause that etcd names itself. */
function findStatedCause(history: LogHistory): Finding | null {
  for (const kind of [
    'disk-full',
    'log-lost',
    'files-damaged',
    'member-removed',
    'other-cluster',
    'quota-full',
    'peer-certificate',
  ] as const) {
    const events = history.all(kind)
    const last = events.at(-1)
    if (last === undefined || isStrayConnection(history, events)) continue
    // A member that cannot start logs nothing more, so its silence is not a recovery.
    const isStillDown =
      !['quota-full', 'peer-certificate', 'other-cluster'].includes(kind) &&
      !history.between(last.until, Infinity, 'ready').some(({ member }) => member === last.member)
    if (!isStillDown && failedLater(history, last)) continue
    const isTorn = events.every(({ text }) => text.includes('max entry size limit exceeded, recBytes'))
    const cause = kind === 'peer-certificate' ? 'certificates' : kind
    return { cause, variant: isTorn ? 'torn-record' : null, events: events.slice(0, 3) }
  }
  return null
}

/** Returns whether an outage or a fatal error began long after an event, which therefore must not hide it. */
function failedLater(history: LogHistory, { until }: LogEvent): boolean {
  const later = until + UNRELATED_MS
  return (
    history.all('fatal').some(({ at }) => at > later) ||
    history.leaderless.some((period) => period.at > later && isOutage(history, period))
  )
}

/** Returns whether the events are a single rejected connection to a working cluster, such as a port scan causes. */
function isStrayConnection(history: LogHistory, [first, second]: readonly LogEvent[]): boolean {
  const isSingle = first?.count === 1 && second === undefined
  return isSingle && first.text.startsWith('rejected connection') && history.all('ready', 'leader').length > 0
}

/** Finds the stop in a rolling restart that left two members out for the longest time. */
function findHastyRestart(history: LogHistory): Finding | null {
  const restarts = history.downtimes.filter(
    ({ member, proof }) => member !== null && ['stop', 'peer-down'].includes(proof.kind),
  )
  let worst: Finding | null = null
  for (const first of restarts) {
    const { restart } = first
    if (restart === null) continue
    const back = history
      .between(restart.at, restart.at + 60_000, 'ready', 'leader')
      .find(({ member }) => member === first.member)
    const second = restarts.find(
      ({ member, at, proof, restart: again }) =>
        member !== first.member &&
        again !== null &&
        // Members that go down together are not a rolling restart.
        at > first.at + STALL_MS &&
        at < (back ?? restart).at &&
        // Without a signal, only the timing shows that the two are steps of one procedure.
        restart.at - at < (proof.kind === 'stop' ? 60_000 : 2000),
    )
    if (second === undefined) continue
    const duration = (back ?? restart).at - second.at
    if (duration > (worst?.duration ?? 0))
      worst = {
        cause: 'restarted-too-fast',
        events: [second.proof, first.proof, restart, back, second.restart],
        member: second.member,
        peer: first.member,
        duration,
      }
  }
  return worst
}

/** Returns by how many terms a member's elections have outrun its log. */
function termsAhead({ events }: LeaderlessPeriod): number {
  return Math.max(0, ...events.map(({ term, base }) => (term === null || base === null ? 0 : term - base)))
}

/** Returns whether a period is more than an ordinary election, or than waiting for the peers to start. */
function isOutage(history: LogHistory, period: LeaderlessPeriod): boolean {
  const { member, at, until, rounds, events, end, before } = period
  const own = (event: LogEvent): boolean => event.member === member
  const steppedDown = events.some(({ kind }) => kind === 'stepped-down')
  if (end !== null && before?.kind === 'start') return until - at >= 60_000
  if (end !== null) return (rounds >= 3 || steppedDown) && until - at >= 4000
  if (rounds >= 2 || steppedDown || termsAhead(period) >= 3) return true
  // An excerpt may show only one election, and that the member was already without a leader before it.
  if (history.between(at - NEAR_MS, at - 1, 'no-leader').some(own)) return true
  const lost = history.between(at - NEAR_MS, until + NEAR_MS, 'unreachable', 'peer-down').filter(own)
  return new Set(lost.map(({ peer }) => peer)).size >= (termsAhead(period) >= 2 ? 1 : 2)
}

function findDisruptiveMember(history: LogHistory): Finding | null {
  // Only a member that campaigned alone answers its leader from several terms ahead.
  const reply = history.all('higher-term-reply').find(({ term, base, at, member, peer }) => {
    const ownOutage = history.leaderless.some(
      (one) => one.member === member && one.at < at - STALL_MS && one.until >= at,
    )
    const wasAway = history
      .between(at - NEAR_MS, at + STALL_MS, 'late-heartbeat', 'slow-fsync')
      .some((one) => one.member === member && one.took >= STALL_MS)
    // A smaller gap is enough if this member ignored the peer's elections well before, and no disk explains them.
    const wasIgnored =
      history
        .between(at - NEAR_MS, at - STALL_MS, 'vote-ignored')
        .some((one) => one.member === member && one.peer === peer) &&
      history.between(at - NEAR_MS, at + NEAR_MS, 'slow-fsync').length === 0
    return (term ?? 0) - (base ?? 0) >= (wasIgnored ? 2 : 3) && !ownOutage && !wasAway
  })
  if (reply !== undefined) {
    const campaign = history
      .all('campaign')
      .findLast(({ member, at }) => member === reply.peer && at <= reply.at)
    const elected = history.all('leader').find(({ term }) => (term ?? 0) > (reply.term ?? 0))
    return { cause: 'disruptive-member', events: [reply, campaign, elected], member: reply.peer }
  }
  const inflated = history.leaderless.filter((period) => termsAhead(period) >= 3)
  for (const alone of inflated.filter(({ rounds }) => rounds >= 2)) {
    // The winner is as many terms ahead of its log, although it did not campaign through them.
    const forced = inflated.find(
      ({ member, at, rounds, end }) =>
        member !== alone.member &&
        at > alone.at + NEAR_MS &&
        rounds <= 2 &&
        end?.peer === member &&
        at < alone.until + 300_000,
    )
    const peersWereDown = history
      .between(alone.at, forced?.at ?? 0, 'start')
      .some(({ member }) => member !== alone.member)
    if (forced !== undefined && !peersWereDown)
      return {
        cause: 'disruptive-member',
        events: [...alone.events.slice(0, 2), forced.events[0], forced.end],
      }
  }
  return null
}

/** Explains the longest time that a member could not find a leader. */
function findOutage(history: LogHistory): Finding | null {
  const outages = history.leaderless.filter((period) => isOutage(history, period))
  const outage = outages.toSorted((a, b) => b.until - b.at - (a.until - a.at))[0]
  if (outage === undefined) return null
  const { member, at, until, end, before } = outage
  const lostPeers = history
    .between(at - NEAR_MS, until + NEAR_MS, 'peer-down', 'unreachable')
    .filter((one) => one.member === member)
  const isStalled = history.between(at - NEAR_MS, until, 'slow-fsync').length > 0
  if (isStalled && lostPeers.length === 0) return null
  const proof = {
    events: [...outage.events.slice(0, 2), end, ...lostPeers.slice(0, 2)],
    duration: end?.kind === 'leader' ? until - at : 0,
  }

  const othersFailed =
    outages.some((other) => other.member !== member && other.at < until && other.until > at) ||
    history.downtimes.some(
      (down) => down.member !== member && down.at < until && (down.restart?.at ?? Infinity) > at,
    )
  if (!othersFailed) {
    // A peer that ignores the votes hears both this member and the leader. Votes that arrive late were only queued.
    const ignored = history.between(at, until, 'vote-ignored').filter(({ peer }) => peer === member)
    const leader = outage.events.find(({ kind }) => kind === 'lost-leader')?.peer ?? null
    const third = ignored.find(
      (one) => one.member !== leader && one.at < at + 3000 && one.until > one.at + STALL_MS,
    )
    if (
      third !== undefined &&
      leader !== null &&
      ignored.every((one) => one.member !== leader || one.at > until - 3000)
    )
      return { ...proof, cause: 'link-cut', events: [...proof.events, third], peer: leader }
    const witness = history
      .between(at - NEAR_MS, until + STALL_MS, 'peer-down', 'vote-ignored', 'leader')
      .find(
        (one) =>
          one.member !== null &&
          one.member !== member &&
          (one.kind === 'leader' ? one.at > at - 3000 && one.at < until - 2000 : one.peer === member),
      )
    const keptLeader = end?.kind === 'leader' && end.term === before?.term
    const othersHadLeader =
      keptLeader ||
      witness?.kind !== 'peer-down' ||
      history.members.get(witness.member ?? '')?.last !== witness.at
    if (witness !== undefined && third === undefined && othersHadLeader)
      return { ...proof, cause: 'cut-off', events: [...proof.events, witness] }
    if (
      keptLeader &&
      new Set(lostPeers.map(({ peer }) => peer)).size >= Math.max(2, history.members.size - 1)
    )
      return { ...proof, cause: 'cut-off' }
  }
  const stopped = history.downtimes.filter(
    (down) =>
      down.member !== member &&
      ['stop', 'peer-down'].includes(down.proof.kind) &&
      down.at < at + STALL_MS &&
      (down.restart?.at ?? 0) > at,
  )
  if (new Set(stopped.map((down) => down.member)).size >= Math.max(2, history.members.size / 2)) {
    const events = [outage.events[0], ...stopped.flatMap((down) => [down.proof, down.restart]), end]
    return { ...proof, cause: 'no-quorum', variant: 'peers-down', events }
  }
  // A rejection is an answer, so the member did reach its peers.
  const isRejected = history
    .between(at, until, 'vote-rejected')
    .some((one) => one.member === member && one.count >= outage.rounds)
  return { ...proof, cause: isRejected && lostPeers.length === 0 ? 'unknown' : 'no-quorum' }
}

function defragmentationAt(history: LogHistory, { at, member }: LogEvent): LogEvent | undefined {
  const start = history.all('defrag').findLast((one) => one.at <= at && one.member === member)
  if (start === undefined) return undefined
  const end = history.all('defrag-end').find((one) => one.at >= start.at && one.member === member)
  return at <= (end?.at ?? start.at + 60_000) + STALL_MS ? start : undefined
}

/** Finds a slow disk or a frozen process. With `needsElection`, only one that was followed by a change of leader. */
function findStall(history: LogHistory, needsElection: boolean): Finding | null {
  const isFreeze = ({ at, took, member }: LogEvent): boolean =>
    took >= STALL_MS &&
    !history
      .between(at - took - NEAR_MS, at + NEAR_MS, 'slow-fsync')
      .some((one) => (one.member ?? member) === (member ?? one.member)) &&
    // etcd measures the gap between heartbeats to one peer, so it also warns when it was elected or the peer was away.
    !history
      .between(at - took + 200, at - 200, 'leader', 'peer-up', 'peer-down', 'ready')
      .some((one) => one.member === member)
  const stalls = [...history.all('slow-fsync'), ...history.all('late-heartbeat').filter(isFreeze)]
    .filter((stall) => defragmentationAt(history, stall) === undefined)
    .toSorted((a, b) => b.took - a.took)
  for (const stall of stalls) {
    const elections = history.between(
      stall.at - stall.took - STALL_MS,
      stall.until + NEAR_MS,
      'lost-leader',
      'leader',
    )
    if (needsElection && (elections.length === 0 || failedLater(history, stall))) continue
    const same = stalls.filter(({ kind, member }) => kind === stall.kind && member === stall.member)
    if (stall.kind === 'late-heartbeat')
      return {
        cause: 'process-frozen',
        events: [stall, ...elections.slice(0, 2), elections.at(-1)],
        at: stall.at && stall.at - stall.took,
        duration: stall.took,
      }
    const first = same.toSorted((a, b) => a.at - b.at).slice(0, 3)
    return { cause: 'slow-disk', events: [...first, stall, ...elections.slice(0, 2)], duration: stall.took }
  }
  return null
}

function findUpgrade(history: LogHistory): Finding | null {
  const starts = history.all('start').filter(({ member, version }) => member !== null && version !== null)
  const rank = ({ version }: LogEvent): number =>
    (version ?? '').split('.').reduce((sum, part) => sum * 1000 + Number(part), 0)
  const newer = starts.filter((start, i) => {
    const old = starts.findLast(({ member }, j) => j < i && member === start.member)
    return old !== undefined && rank(start) > rank(old)
  })
  const last = newer.at(-1)
  // An upgrade does not explain a failure.
  if (last === undefined || history.all('fatal').length > 0 || findUnexplainedLoss(history) !== undefined)
    return null
  return { cause: 'upgrade', events: [...newer, ...history.between(last.at, Infinity, 'upgraded')] }
}

/** Returns a loss of the leader that no stop or restart accounts for. */
function findUnexplainedLoss(history: LogHistory): LogEvent | undefined {
  return history
    .all('lost-leader')
    .find(
      ({ at }) =>
        !history.downtimes.some(
          (down) => at > down.at - 300_000 && at < (down.restart?.at ?? down.at) + 300_000,
        ) && history.between(at - 60_000, at + 60_000, 'start').length === 0,
    )
}

function findUnexplainedFailure(history: LogHistory): Finding | null {
  const events = history.all('fatal').slice(0, 3)
  return events.length === 0 ? null : { cause: 'unknown', events }
}

function findDeath(history: LogHistory): Finding | null {
  const death = history.downtimes.find(({ proof }) => proof.kind !== 'stop')
  // A supervisor also kills a process that takes too long to shut down.
  const killed = history
    .all('killed')
    .find(({ at }) => history.between(at - STOP_TIMEOUT_MS, at, 'stop', 'start').at(-1)?.kind !== 'stop')
  if (death === undefined) return killed === undefined ? null : { cause: 'process-died', events: [killed] }
  const { member, at, proof, restart } = death
  // The time is unknown if no peer saw the member go.
  if (proof.kind !== 'peer-down') return { cause: 'process-died', events: [restart, proof], member, at: 0 }
  const elected = history.between(at, at + NEAR_MS, 'leader').find((one) => one.member !== member)
  return {
    cause: 'process-died',
    events: [proof, elected, restart],
    member,
    duration: restart === null ? 0 : restart.at - at,
  }
}

/** Finds two members that lost each other while a third kept both. */
function findCutLink(history: LogHistory): Finding | null {
  for (const loss of history.all('peer-down')) {
    const { member, peer, at } = loss
    const near = history.between(at - NEAR_MS, at + NEAR_MS, 'peer-down', 'stop', 'start')
    const mutual = near.find((one) => one.member === peer && one.peer === member)
    const pair = new Set([member, peer])
    const hasThird = [...history.members.values()].some(({ id, last }) => !pair.has(id) && last !== null)
    const isOnlyLoss = near.every(
      (one) => one.kind === 'peer-down' && pair.has(one.member) && pair.has(one.peer),
    )
    if (member !== null && mutual !== undefined && hasThird && isOnlyLoss)
      return { cause: 'link-cut', events: [loss, mutual], peer }
  }
  return null
}

function findDefragmentation(history: LogHistory): Finding | null {
  for (const slow of history.all('slow-request', 'timeout', 'late-heartbeat', 'defrag-end')) {
    const start =
      slow.kind === 'defrag-end' && slow.took < STALL_MS ? undefined : defragmentationAt(history, slow)
    // The end of a defragmentation says how long it took, even if the excerpt lacks its start.
    if (start === undefined && slow.kind === 'defrag-end' && slow.took >= STALL_MS)
      return {
        cause: 'defragmenting',
        events: [slow],
        at: slow.at && slow.at - slow.took,
        duration: slow.took,
      }
    if (start === undefined) continue
    const end = history.all('defrag-end').find(({ at, member }) => at >= start.at && member === start.member)
    const waiting = history.between(start.at, (end ?? slow).at + STALL_MS, 'slow-request', 'timeout')
    return {
      cause: 'defragmenting',
      events: [start, end, slow, ...waiting.slice(0, 2)],
      duration: end === undefined ? 0 : end.at - start.at,
    }
  }
  return null
}

function findSignal(history: LogHistory): Finding | null {
  const stop = history.downtimes.find(({ proof }) => proof.kind === 'stop')
  if (stop === undefined || findUnexplainedLoss(history) !== undefined) return null
  return { cause: 'stopped-from-outside', events: [stop.proof, stop.restart] }
}

/**
 * Returns the slow requests, unless they are as few and as short as those of a healthy cluster. One whose duration was
 * cut off could be of any length.
 */
function findUnusualSlowRequests(history: LogHistory): readonly LogEvent[] {
  const slow = history.all('slow-request')
  const count = slow.reduce((sum, one) => sum + one.count, 0)
  const longest = Math.max(0, ...slow.map(({ took }) => took || Infinity))
  const isUnusual =
    longest >= 2 * STALL_MS ||
    (count > 1 && longest >= STALL_MS) ||
    (count >= 5 && longest >= STALL_MS / 2) ||
    slow.some((one) => one.count >= 10)
  return isUnusual ? slow : []
}

/** Reports trouble whose cause the lines do not show. */
function findSymptoms(history: LogHistory): Finding | null {
  // Peers are unreachable, and requests wait, while a cluster starts.
  const startups = history.all('ready').flatMap((ready) => {
    const start = history
      .between(ready.at - 60_000, ready.at, 'start')
      .find(({ member }) => member === ready.member)
    return start === undefined ? [] : [{ from: start.at, to: ready.at }]
  })
  const transfers = history.all('transfer').map(({ at, until }) => ({ from: at, to: until + STALL_MS }))
  const expected = [...startups, ...transfers]
  const symptoms = [
    ...history.all('lost-leader', 'stepped-down', 'higher-term-reply'),
    ...history.all('leader').filter(({ text }) => text.includes('changed leader')),
    ...history.leaderless.flatMap(({ end, events }) => (end === null ? events : [])),
    ...history.all('peer-down', 'unreachable', 'timeout', 'late-heartbeat', 'vote-ignored'),
    ...findUnusualSlowRequests(history),
    ...history.all('no-leader', 'trouble', 'client-timeout'),
  ].filter(({ at, until }) => !expected.some(({ from, to }) => at >= from && until <= to))
  const certificates = history.all('certificate').slice(0, 3)
  const hasElection = symptoms.some(({ kind }) => kind === 'lost-leader' || kind === 'leader')
  if (certificates.length > 0 && !hasElection && !isStrayConnection(history, certificates))
    return { cause: 'certificates', events: certificates }
  return symptoms.length === 0 ? null : { cause: 'unknown', events: symptoms }
}
