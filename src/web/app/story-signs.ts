import { EVERYTHING, type Explained, type Shown } from '../../model/protocol/view/signs.ts'
import { detailsOf } from '../scene/meanings.ts'
import { mannerOf, type StoryContext } from '../session/machines/story-state.ts'
import { useApp, useStory } from '../session/session-context.tsx'
import type { Session } from '../session/session.ts'
import { pageName } from '../../model/story/source.ts'
import type { PlayedStop } from '../../model/story/story.ts'
import { metSigns } from '../ui/kit/met-signs.ts'
import { calmAt, explainedAt } from '../ui/kit/sign-table.ts'

/** The picture of a story has the signs that `sign-table.ts` gives it. In somebody's page the sentence decides (`use-few-signs.ts`). */
export function followSigns(session: Session): void {
  const { store, story: teller } = session
  if (store.getState().view.embed !== null) return
  /** What was explained at a stop is so again for whoever goes back. */
  let chosen = new WeakMap<PlayedStop, Explained | undefined>()
  let wasOpen = false
  const explainedIn = (stop: PlayedStop | undefined): Explained | undefined => {
    const { view, moment, run } = store.getState()
    if (stop === undefined || moment === null) return undefined
    if (!chosen.has(stop))
      chosen.set(
        stop,
        explainedAt(stop, detailsOf(moment.world, stop.pos.at, run.flights.values()), metSigns(view.present)),
      )
    return chosen.get(stop)
  }
  const look = (): void => {
    const now = teller.getSnapshot()
    const { source, story, said, step } = now.context
    const { view } = store.getState()
    if (source === null && !wasOpen) return
    wasOpen = source !== null
    // A sign comes with its sentence, and what it means is said while that sentence stands.
    const at = said?.step ?? step
    const calm = view.plainLessons ? calmOf(now.context, at) : null
    const { explains: brought, ...signs } = calm ?? EVERYTHING
    const isSaid = now.matches('here') && said?.answer === null
    const explains = !isSaid
      ? undefined
      : calm === null && story?.task === null
        ? explainedIn(story.stops[at])
        : brought
    const shown = explains === undefined ? signs : { ...signs, explains }
    if (JSON.stringify(shown) !== JSON.stringify(view.shown)) session.show({ shown })
  }
  teller.subscribe(look)
  store.subscribe(({ view }, before) => {
    if (view.present !== before.view.present) chosen = new WeakMap()
    if (view.plainLessons !== before.view.plainLessons || view.present !== before.view.present) look()
  })
}

/** A question that is drawn by lot is of any cluster, and has the whole dial. */
function calmOf({ source, drawn }: StoryContext, step: number): Shown | null {
  return source === null || drawn !== null ? null : calmAt(pageName(source), step)
}

/** Whether the story that is open can be told calmly. */
export function useMayBeCalm(): boolean {
  return useStory(({ context }) => calmOf(context, 0) !== null)
}

/** Whether it is: then the page has a picture, a sentence and the way on. */
export function useIsCalm(): boolean {
  const isTold = useStory(({ context }) => ['story', 'exercise'].includes(mannerOf(context) ?? ''))
  return useApp(({ view }) => view.shown.stand !== undefined) && isTold
}
