import { halvesOf } from '../protocol/view/halves.ts'
import { together } from '../protocol/view/reach.ts'
import type { MemberView, World } from '../protocol/view/world.ts'
import type { Calm } from '../claims/claim.ts'
import type { Name } from '../input/input.ts'

/** What is true while nothing is told: who leads, or why nobody does. */
export function calm(world: World): Calm {
  const running = world.members.filter(({ status }) => status === 'running')
  const down = lacking(world, (names) => running.filter(({ name }) => names.includes(name)).length)
  if (down !== null) {
    const { counted, ...rest } = down
    return { kind: 'calm', state: 'no-quorum', running: counted, ...rest }
  }
  const { leader } = world.cluster
  // Somebody else may have come into a later term.
  const leading = world.members.find(({ name }) => name === leader)
  const term = leading?.term ?? 0
  if (leader !== null) {
    const followers = running.filter((one) => one.lead === leader && one.term === term)
    const alone = lacking(world, (names) => followers.filter(({ name }) => names.includes(name)).length)
    if (alone !== null) {
      const { counted, ...rest } = alone
      return { kind: 'calm', state: 'lonely', leader, term, followers: counted, ...rest }
    }
  }
  const apart = lacking(world, (names) => together(names, world).length)
  if (apart !== null) {
    const { counted, ...rest } = apart
    return { kind: 'calm', state: 'apart', together: counted, ...rest }
  }
  if (leader !== null) {
    if (leading !== undefined && isStuck(leading)) return { kind: 'calm', state: 'stuck', leader, term }
    const believers = world.members.filter((one) => one.believesItLeads && one !== leading)
    return {
      kind: 'calm',
      state: 'led',
      leader,
      term,
      believers: believers.map(({ name }) => name),
    }
  }
  const candidates = running.filter(({ ballots }) => ballots !== null).map(({ name }) => name)
  return candidates.length > 0
    ? { kind: 'calm', state: 'asked', candidates }
    : { kind: 'calm', state: 'waiting', stuck: running.filter(isStuck).map(({ name }) => name) }
}

/** Its loop waits for an fsync for longer than from one tick to the next. */
export function isStuck({ disk: { sync }, tickMicros }: MemberView): boolean {
  return sync !== null && sync.doneAt - sync.startedAt > tickMicros
}

/** The first half of which fewer count than its quorum; null when all have enough. */
function lacking(world: World, count: (names: readonly Name[]) => number) {
  for (const { names, quorum } of halvesOf(world)) {
    const counted = count(names)
    if (counted < quorum) return { counted, voters: names.length, quorum }
  }
  return null
}
