import type { Part } from '../../i18n/part.ts'
import {
  EVERYTHING,
  isWhole,
  LISTS,
  SIGNS,
  type Shown,
  type Sign,
} from '../../../model/protocol/view/signs.ts'
import type { World } from '../../../model/protocol/view/world.ts'
import { BACKGROUND_CLIENT } from '../../../model/input/client-name.ts'
import { shownFor, type SpokenOf } from './shown-for.ts'

const RINGS: readonly Sign[] = ['log', 'term']

/**
 * The signs of a small picture of a run that no story tells. Nobody wants a sign to go while he reads of the next one, nor his list for a
 * ring of entries. Where nobody wrote a word the lists are empty, and the whole dial has more to say.
 */
export function shownInRun(before: Shown, say: readonly Part[], moment: SpokenOf): Shown {
  if (!isWritten(moment.world)) return EVERYTHING
  const now = shownFor(
    [],
    say.map((part) => ({ ...part, about: null })),
    moment,
  )
  const kept = isWhole(before) ? LISTS.signs : before.signs
  return {
    signs: SIGNS.filter((sign) => kept.includes(sign) || (now.signs.includes(sign) && !RINGS.includes(sign))),
    named: null,
  }
}

/** Somebody wrote something that is worth reading: what the background writes is only there to keep the cluster busy. */
function isWritten({ clients }: World): boolean {
  return clients.some(
    ({ name, requests }) => name !== BACKGROUND_CLIENT && requests.some(({ what }) => what.verb === 'put'),
  )
}
