import type { LogPoint } from '../../../model/pb/raft-state.ts'
import type { Lit } from '../../../model/story/lit.ts'
import type { Part } from '../../i18n/part.ts'
import type { World } from '../../../model/protocol/view/world.ts'
import type { Count } from '../../../model/claims/claim.ts'
import { ballotsNow, holders, processes } from '../../../model/explain/counts.ts'
import { entryStands } from '../../../model/explain/entry-stands.ts'

/** What stands beside a sentence: who is counted, or the ends of logs that are compared. */
export type StoryFigure =
  /** One count for each half whose majority decides. */
  | { readonly kind: 'counts'; readonly counts: readonly Count[]; readonly write: string | null }
  | { readonly kind: 'ends'; readonly ends: readonly LogEnd[] }

export interface LogEnd {
  readonly name: string
  readonly at: LogPoint
}

/** Of a sentence: what it says, where its run's numbers stand in it, and what is lit beside it. */
export interface Spoken {
  readonly say: readonly Part[]
  readonly places: readonly string[]
  readonly lit: readonly Lit[]
}

/** Sentences with one of these speak of how many are left. */
const LEFT = ['how many are up', 'how many are down']

/** null where the sentence speaks of no count. It is taken from the moment that is shown, so it grows while time plays on. */
export function figureOf(
  { say, places, lit }: Spoken,
  world: World,
  nameOf: (entry: LogPoint) => string | null = () => null,
): StoryFigure | null {
  const written = say.find((part) => part.kind === 'write')
  const entry = written ?? lit.find((one) => one.kind === 'entry')
  const stands = entry === undefined ? null : entryStands(world, entry.index, entry.term)
  if (entry !== undefined && stands !== null)
    return countsOf(holders(stands, world), written?.text ?? nameOf(entry))
  const asking = lit.flatMap((one) => (one.kind === 'votes' ? [one.member] : []))
  if (asking.length > 0)
    return countsOf(
      world.members.filter(({ name }) => asking.includes(name)).flatMap((one) => ballotsNow(one, world)),
    )
  const ends = lit.flatMap((one) => (one.kind === 'log-end' ? [one.member] : []))
  if (ends.length === 2)
    return {
      kind: 'ends',
      ends: world.members
        .filter(({ name }) => ends.includes(name))
        .map(({ name, last }) => ({ name, at: last })),
    }
  const isLeft = lit.some(({ kind }) => kind === 'quorum') || places.some((place) => LEFT.includes(place))
  return isLeft ? countsOf(processes(world)) : null
}

/** `write`: whose copies they are. */
function countsOf(counts: readonly Count[], write: string | null = null): StoryFigure | null {
  return counts.length === 0 ? null : { kind: 'counts', counts, write }
}
