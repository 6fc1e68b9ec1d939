import type { Name } from '../../name.ts'
import { type Minor, minorNameOf, MINORS, type Release } from '../../releases/releases.ts'
import type { StandingView, World } from './world.ts'

/** One member after the other goes to the next etcd, as the book has it. */
export interface NextUpgrade {
  readonly to: Minor
  /** Whoever leads comes last. */
  readonly order: readonly StandingView[]
  /** Who runs it already. */
  readonly done: readonly Name[]
  /** The cluster agreed on the release that it comes from. */
  readonly isRaised: boolean
  /** Another member may follow now. While somebody is away the next one waits: two of three would be none. */
  readonly mayGoOn: boolean
}

/** null where all run the newest. */
export function nextUpgrade({ cluster, members }: World): NextUpgrade | null {
  const { standings, leader, version } = cluster
  const present = standings.filter(({ standing }) => standing !== 'removed')
  const placeOf = (release: Release): number => MINORS.indexOf(minorNameOf(release))
  const oldest = Math.min(...present.map(({ release }) => placeOf(release)))
  const to = MINORS[oldest + 1]
  if (to === undefined || present.length === 0) return null
  const isRaised = version?.startsWith(`${MINORS[oldest] ?? ''}.`) === true
  const isWhole = present.every(
    ({ name, unstarted }) =>
      unstarted || members.some((one) => one.name === name && one.status === 'running'),
  )
  return {
    to,
    order: present.toSorted((a, b) => Number(a.name === leader) - Number(b.name === leader)),
    done: present.filter(({ release }) => placeOf(release) > oldest).map(({ name }) => name),
    isRaised,
    mayGoOn: isWhole && isRaised,
  }
}
