import type { Name } from '../../model/name.ts'
import { comparePos } from '../../model/position.ts'
import { selectHasCluster } from './pages/pages.ts'
import type { Session } from './session.ts'
import { isClusterHiddenByQuiz, isStoryLoading } from './story/story-state.ts'

export interface ElectionWinner {
  readonly name: Name
  readonly term: number
}

/**
 * Calls `listener` with each new leader as the playhead moves forward, and with null when it moves back or the page
 * changes. It compares the members, so it does not depend on the speed or the caption.
 * Returns a function that stops watching.
 */
export function watchElectionWinners(
  { store, story }: Session,
  listener: (winner: ElectionWinner | null) => void,
): () => void {
  return store.subscribe((state, { moment: before, route }) => {
    const { moment, isOpeningUrl } = state
    if (state.route.page !== route.page || !selectHasCluster(state)) return listener(null)
    if (moment === null || before === null || moment === before) return
    const now = story.getSnapshot()
    // A quiz may ask who leads.
    const isHidden = isClusterHiddenByQuiz(now)
    const isLoading = isOpeningUrl || isStoryLoading(now)
    if (isHidden || isLoading || comparePos(moment.pos, before.pos) < 0) return listener(null)
    const [winner] = moment.world.members
      .filter(
        ({ name, role, term }) =>
          role === 'leader' &&
          !before.world.members.some((old) => old.name === name && old.role === role && old.term === term),
      )
      .sort((a, b) => b.term - a.term)
    if (winner !== undefined) listener({ name: winner.name, term: winner.term })
  })
}
