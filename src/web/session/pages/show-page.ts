import { FULL_DETAIL_LEVEL } from '../../../model/frames/layers.ts'
import { CLUSTER_VIEW } from '../../../model/view.ts'
import type { SessionParts } from '../session-parts.ts'
import type { UiViewState } from '../store/app-state.ts'
import type { StoryMachineEvent } from '../story/story-machine.ts'
import { getPage } from './pages.ts'
import type { Route } from './route.ts'

/** How a story opens, beyond what its route says. */
export type StoryEntry = Pick<Extract<StoryMachineEvent, { type: 'OPEN' }>, 'lookup' | 'previousLayers'>

/** Sets the page of a session, and opens or closes its story to match. The run stays until a story loads its own. */
export function showPage({ store, story }: SessionParts, route: Route, entry: StoryEntry = {}): void {
  const storyDialog = entry.lookup?.dialog ?? null
  store.setState(({ view }) => ({ route, view: { ...view, storyDialog, ...getEntryView(route) } }))
  if (route.page === 'story') {
    const { source, step, resumes, author } = route
    story.send({ type: 'OPEN', source, step, resumes, student: author, ...entry })
  } else if (route.page === 'playground' && route.demo !== undefined)
    story.send({ type: 'OPEN', ...route.demo, ...entry })
  else story.send({ type: 'LEAVE' })
}

/** Returns the view settings that a page needs when it opens. */
function getEntryView({ page }: Route): Partial<UiViewState> {
  const any = { line: null, logsEnd: null, storyKey: null }
  if (page === 'playground') return any
  const cluster = { ...any, stage: CLUSTER_VIEW, stretch: null }
  return getPage(page).opensTaskPanel ? { ...cluster, panel: 'task', detail: FULL_DETAIL_LEVEL } : cluster
}
