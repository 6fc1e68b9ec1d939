import { together } from '../../../../model/protocol/view/reach.ts'
import type { World } from '../../../../model/protocol/view/world.ts'
import type { Name } from '../../../../model/input/input.ts'
import type { Pip } from '../../kit/QuorumBar.tsx'

/** The voters as pips: who can decide together, who runs apart from them, who is down, and who has never run. */
export function voterPips(world: World): readonly Pip[] {
  const { standings } = world.cluster
  return pipsOf(
    world,
    standings.filter(({ standing }) => standing === 'voter').map(({ name }) => name),
  )
}

/** The same of any names, of members to come as well: those have never run. */
export function pipsOf(world: World, names: readonly Name[]): readonly Pip[] {
  const counted = together(names, world)
  return names.map((name) => {
    const member = world.members.find((one) => one.name === name)
    if (member === undefined || member.unstarted) return { name, state: 'missing' }
    if (counted.includes(name)) return { name, state: 'acked' }
    return { name, state: member.status === 'running' ? 'stored' : 'down' }
  })
}
