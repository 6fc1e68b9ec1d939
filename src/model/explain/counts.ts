import { halvesOf, type Half } from '../protocol/view/halves.ts'
import type { MemberView, World } from '../protocol/view/world.ts'
import type { Count, EntryStands } from '../claims/claim.ts'
import type { Name } from '../input/input.ts'
import type { TraceOf } from '../events/trace.ts'
import type { Around } from './around.ts'

type Pip = Count['pips'][number]

/** One count for each half whose majority decides, as the member knows them whose count it is; none where not all can be shown. */
function countEach(
  world: World,
  facts: Pick<Count, 'of' | 'by' | 'term' | 'index'>,
  state: (name: Name) => Pip['state'],
): readonly Count[] {
  const own = world.members.find(({ name }) => name === facts.by)?.halves ?? []
  if (own.some(({ isPart }: Half) => isPart === true)) return []
  return (own.length > 0 ? own : halvesOf(world)).flatMap(({ names, quorum }: Half): readonly Count[] =>
    names.length === 0
      ? []
      : [{ kind: 'count', ...facts, quorum, pips: names.map((name) => ({ name, state: state(name) })) }],
  )
}

/** The ballots as this candidate's tally saw them. */
export function ballots(
  { member, term, pre, id }: TraceOf<'election'>,
  { world, past }: Around,
): readonly Count[] {
  const said = new Map<Name, boolean>()
  for (let i = id; i >= past.firstHeld; i--) {
    const event = past.at(i)
    if (event.kind === 'campaign' && event.member === member) break
    if (event.kind === 'tally' && event.member === member && event.term === term && event.pre === pre)
      said.set(event.voter, event.granted)
  }
  return countEach(world, { of: 'votes', by: member, term, index: 0 }, (name) => {
    const granted = said.get(name)
    return granted === undefined ? 'missing' : granted ? 'acked' : 'down'
  })
}

/** The ballots that a candidate has now. */
export function ballotsNow({ name, ballots }: MemberView, world: World): readonly Count[] {
  if (ballots === null) return []
  const { term, votes } = ballots
  return countEach(world, { of: 'votes', by: name, term, index: 0 }, (voter) => {
    const vote = votes.find((one) => one.voter === voter)
    return vote === undefined ? 'missing' : vote.granted ? 'acked' : 'down'
  })
}

/** Whose logs reach the entry, as the leader that committed it knows. */
export function matches(
  { member, term, to, voters }: TraceOf<'committed'>,
  { world }: Around,
): readonly Count[] {
  const leader = world.members.find(({ name }) => name === member)
  if (leader?.progress == null || leader.term !== term) return []
  const known = new Map([
    [member, leader.durable],
    ...leader.progress.map(({ peer, match }) => [peer, match] as const),
  ])
  const counts = countEach(world, { of: 'logs', by: member, term, index: to }, (name) =>
    (known.get(name) ?? 0) >= to ? 'acked' : 'missing',
  )
  // Others may have applied a change of the voters already, while the leader still counts the old ones.
  const isNewer = counts.length === 1 && counts[0]?.pips.length !== voters
  return isNewer ? [] : counts
}

/** While a leader counts: counted or only stored. Without one, or once it is settled, stored is what there is to know. */
export function holders(
  { index, term, fate, leader, counted, holders }: EntryStands,
  world: World,
): readonly Count[] {
  const counts = leader !== null && !['committed', 'struck', 'lost'].includes(fate)
  const acked = counts ? counted : holders
  return countEach(world, { of: 'disks', by: counts ? leader : null, term, index }, (name) =>
    acked.includes(name)
      ? 'acked'
      : holders.includes(name)
        ? 'stored'
        : statusOf(world, name) === 'down'
          ? 'down'
          : 'missing',
  )
}

/** Who runs. */
export function processes(world: World): readonly Count[] {
  return countEach(world, { of: 'processes', by: null, term: world.cluster.term, index: 0 }, (name) => {
    const status = statusOf(world, name)
    return status === 'running' ? 'acked' : status === 'unstarted' ? 'missing' : 'down'
  })
}

/** The voters as a refused change would have them: who is connected to the member that was asked; the newcomer last. */
export function connections(event: TraceOf<'member-refused'>, { world }: Around): readonly Count[] {
  const { member, what, subject, connected, missing, quorum } = event
  const leaves = what.verb === 'member-remove' ? subject : null
  const pips = world.cluster.standings
    .filter(({ name }) => name !== leaves && (connected.includes(name) || missing.includes(name)))
    .map(({ name, unstarted }): Pip => ({
      name,
      state: connected.includes(name) ? 'acked' : unstarted ? 'missing' : 'down',
    }))
  const joins = (what.verb === 'member-add' && !what.learner) || what.verb === 'member-promote'
  if (joins && !pips.some(({ name }) => name === subject)) pips.push({ name: subject, state: 'missing' })
  return [{ kind: 'count', of: 'connections', by: member, pips, quorum, term: world.cluster.term, index: 0 }]
}

function statusOf(world: World, name: Name): 'running' | 'paused' | 'down' | 'unstarted' {
  const member = world.members.find((one) => one.name === name)
  return member?.unstarted === true ? 'unstarted' : (member?.status ?? 'down')
}
