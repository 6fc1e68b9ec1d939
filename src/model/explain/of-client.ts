import type { Card } from '../claims/card.ts'
import type { Fact, WriteStands } from '../claims/claim.ts'
import type { TraceOf } from '../events/trace.ts'
import { card, findBack, type Around } from './around.ts'
import { lostAt, runAt } from './outcomes.ts'
import { termAt } from './term-at.ts'

type Done = TraceOf<'client-done'>

/** A client that has no answer, or another one than it wished. */
export function ofClient(event: Done, around: Around): Card {
  if (event.status === 'error' || event.status === 'unavailable')
    return card(event, 'an-error', [writtenAnyway(event, around), dropped(event, around)])
  return card(event, 'no-answer', [waited(event, around), ...ofWrite(event, around)])
}

/** A put that finds the database full is done before the error is made. */
function writtenAnyway({ request }: Done, around: Around): Fact | null {
  const came = around.came(request)
  return came === null || came.revision === 0 ? null : came
}

/** Who let the write fall, so that it came into no log. */
function dropped({ request }: Pick<Done, 'request'>, { past }: Around): Fact | null {
  const event = findBack(past, 'proposal-dropped', (one) => one.request === request)
  return event === null
    ? null
    : { kind: 'dropped-write', request, member: event.member, why: event.why, to: event.to }
}

function waited({ request, client, status, at }: Done, { past }: Around): Fact | null {
  // It may be another member than the first one that was asked.
  if (status === 'lost') return null
  const sent = findBack(past, 'client-sent', (event) => event.request === request)
  return sent === null ? null : { kind: 'waited', request, client, to: sent.to, micros: at - sent.at }
}

/** How a write that came into no log had left its member, if at all. */
function passedOn(request: number, { past }: Around): Fact | null {
  const last = findBack(past, 'proposed', (one) => one.request === request)
  if (last === null || last.outcome === 'appended') return null
  const sent = findBack(past, 'sent', (one) => one.type === 'MsgProp' && one.request === request, last.id)
  const lost = sent !== null && findBack(past, 'dropped', ({ msg }) => msg === sent.msg, sent.id) !== null
  return {
    kind: 'passed-on',
    request,
    member: last.member,
    to: last.outcome === 'forwarded' ? last.lead : null,
    lost,
  }
}

/** What never goes through the log. */
const NO_WRITES: ReadonlySet<string> = new Set([
  'get',
  'lease-list',
  'lease-timetolive',
  'member-list',
  'status',
  'hash-kv',
  'snapshot',
  'watch',
  'watch-progress',
  'lease-keep-alive',
  'defragment',
  'move-leader',
])

/** Where the write stood at that moment, and what became of it. */
function ofWrite({ request, what }: Done, around: Around): readonly (Fact | null)[] {
  if (NO_WRITES.has(what.verb)) return []
  const { world } = around
  const entry = around.entryOf(request)
  const came = around.came(request)
  if (entry === null)
    return [
      { kind: 'write', request, stands: 'nowhere', index: 0, term: 0, members: [] },
      dropped({ request }, around) ?? passedOn(request, around),
      came,
    ]
  const { index, term } = entry
  const isCommitted = runAt(world.cluster.committed, index)?.term === term
  // It was committed, and another leader committed without it: in whose state it lives on, no log tells.
  if (!isCommitted && lostAt(world.cluster.committed, index, term) !== null) return [came]
  const members = isCommitted
    ? []
    : world.members.filter((one) => termAt(one, index) === term).map(({ name }) => name)
  const stands: WriteStands['stands'] = isCommitted
    ? 'committed'
    : members.length === 0
      ? 'nowhere'
      : 'uncommitted'
  return [{ kind: 'write', request, stands, index, term, members }, came]
}
