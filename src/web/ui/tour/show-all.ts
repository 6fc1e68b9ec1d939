import { EVERYTHING, LISTS } from '../../../model/protocol/view/signs.ts'
import { GREETED_AT, GREETING } from '../../../model/recording/opening.ts'
import type { Recording } from '../../../model/recording/recording.ts'
import type { Session } from '../../session/session.ts'
import { remember, remembered } from '../../session/store/stored.ts'

/** Whether the reader has finished or skipped the tour in this browser. */
export function knowsAll(): boolean {
  return remembered('shows') === 'all'
}

/** The whole page, from now on. `over`: its last sentence stays until somebody acts. */
export function showAll(session: Session, over = false): void {
  remember('shows', 'all')
  const { view, run } = session.store.getState()
  const last = view.opening === null ? null : { ...view.opening, over: run.acts.length }
  session.show({ shown: EVERYTHING, opening: over ? last : null, ...(over ? { lens: 'log' as const } : {}) })
  session.setSpeed('director')
}

/** Back to the lists, in the same run; one that they cannot show begins anew. */
export function showLess(session: Session): void {
  remember('shows', 'less')
  const { moment } = session.store.getState()
  const { links, members } = moment?.world ?? { links: null, members: [] }
  const fits = members.length === 5 && links?.groups === null && links.cuts.length === 0
  session.select(null)
  session.show({ shown: LISTS, opening: { told: [], over: null } })
  if (!fits) void session.load(GREETING, GREETED_AT)
  session.play()
}

/** The run that newcomers see. What the opening tells is true of no other one. */
export function isGreeting({ seed, config }: Recording): boolean {
  return seed === GREETING.seed && JSON.stringify(config) === JSON.stringify(GREETING.config)
}
