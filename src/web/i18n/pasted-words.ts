import { calledOf, clusterOf, type Pasted } from '../../model/diagnose/reading.ts'
import type { AreaT } from './catalogue.ts'
import type { pasted } from './en/pasted.ts'

export type PastedT = AreaT<typeof pasted>

/** So full a db is worth a word. */
const NEARLY_FULL = 0.8

/** Who leads, and how many more may fail: what there is to know of the members, the first sentence first. */
export function clusterWords(reading: Pasted, t: PastedT): readonly string[] {
  const { members } = reading
  if (members.length === 0) return []
  const { voters, quorum, up, leader, deposed, knowsLeader, isOne, releases } = clusterOf(reading)
  const spare = up - quorum
  const asked = members.some(({ answers }) => answers === true)
  const [only] = isOne ? members : []
  const first =
    only !== undefined && only.answers !== false
      ? t('one', { name: calledOf(only), leads: only.leads })
      : spare < 0
        ? t('noMajority', { up, voters, quorum })
        : !asked
          ? t('listed', { voters, spare })
          : knowsLeader && leader === null
            ? t('noLeader', { up, voters })
            : t('lives', { spare, leader: leader === null ? null : calledOf(leader) })
  const full = members.flatMap((member) => {
    const share = (member.dbSize ?? 0) / (member.quota ?? Infinity)
    return share < NEARLY_FULL
      ? []
      : [t('nearlyFull', { name: calledOf(member), percent: Math.round(100 * share) })]
  })
  const refuses = reading.sayings.some(({ id }) => id === 'no-space') ? [t('full')] : []
  const stuck = deposed.map((member) => t('deposed', { name: calledOf(member) }))
  // Whoever leads the newer term is missing from the text, so nobody can be counted.
  const isPart = leader === null && deposed.length > 0 && members.every(({ answers }) => answers !== false)
  return [
    ...refuses,
    ...(isPart ? [] : [first]),
    ...stuck,
    ...(releases.length > 1 ? [t('mixed', { releases })] : []),
    ...full,
  ]
}
