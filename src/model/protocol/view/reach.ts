import type { Name } from '../../input/input.ts'
import { halvesOf, type Half } from './halves.ts'
import type { LinksView, World } from './world.ts'

/** True when messages from one to the other get through. Who stands in no group reaches everybody. */
export function isOpen(links: LinksView, from: Name, to: Name): boolean {
  if (links.cuts.some((cut) => cut.from === from && cut.to === to)) return false
  const group = (name: Name): number => links.groups?.findIndex((names) => names.includes(name)) ?? -1
  const [here, there] = [group(from), group(to)]
  return here === there || here < 0 || there < 0
}

/** The running voters with whom a member can exchange messages, itself included: a leader can count on no others. */
export function reachedBy(
  name: Name,
  world: World,
  halves: readonly Half[] = halvesOf(world),
): readonly Name[] {
  const { members, links } = world
  const clusterId = members.find((one) => one.name === name)?.clusterId
  const voters = halves.flatMap((half) => half.names)
  const reached = members.filter(
    (other) =>
      voters.includes(other.name) &&
      other.status === 'running' &&
      // Members of different clusters turn each other's messages away.
      other.clusterId === clusterId &&
      (other.name === name || (isOpen(links, name, other.name) && isOpen(links, other.name, name))),
  )
  return reached.map((one) => one.name)
}

/** Those of `names` whom the best placed voter reaches, itself included: no leader can have more votes or answers of them. */
export function together(names: readonly Name[], world: World): readonly Name[] {
  return reaches(world)
    .map((reach) => names.filter((name) => reach.names.includes(name)))
    .reduce((most, reached) => (reached.length > most.length ? reached : most), [])
}

/** How many more voters may stop, whichever they are, before nothing is committed any more; -1 when nothing is already. */
export function canLose(world: World): number {
  const [{ names, quorum }] = halvesOf(world)
  if (names.length === 0) return 0
  // Only single cuts make it matter who stops.
  if (world.links.cuts.length === 0) return Math.max(-1, together(names, world).length - quorum)
  return spare(reaches(world), quorum, 0)
}

interface Reach {
  readonly of: Name
  readonly names: readonly Name[]
}

function reaches(world: World): readonly Reach[] {
  const voters = halvesOf(world).flatMap((half) => half.names)
  return world.members
    .filter(({ name, status }) => status === 'running' && voters.includes(name))
    .map(({ name }) => ({ of: name, names: reachedBy(name, world) }))
}

/** Stops voters in every way there is, each set of them once: those before `from` go on. */
function spare(reached: readonly Reach[], quorum: number, from: number): number {
  if (!reached.some(({ names }) => names.length >= quorum)) return -1
  const after = reached.slice(from).map((gone, i) => {
    const left = reached
      .filter((one) => one !== gone)
      .map(({ of, names }) => ({ of, names: names.filter((name) => name !== gone.of) }))
    return spare(left, quorum, from + i)
  })
  return 1 + Math.min(...after)
}
