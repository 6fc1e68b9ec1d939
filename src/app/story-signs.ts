import { EVERYTHING, type Shown, type Sign } from '../protocol/view/signs.ts'
import { mannerOf, type StoryContext } from '../session/machines/story-state.ts'
import { useApp, useStory } from '../session/session-context.tsx'
import type { Session } from '../session/session.ts'
import { remember, remembered } from '../session/store/stored.ts'
import { pageName } from '../story/source.ts'
import type { PlayedStory } from '../story/story.ts'
import { calmAt, wholeAt } from '../ui/kit/sign-table.ts'
import { PHONE } from '../ui/kit/use-media.ts'

/** The picture of a story has the signs that `sign-table.ts` gives it. In somebody's page the sentence decides (`use-few-signs.ts`). */
export function followSigns(session: Session): void {
  const { store, story: teller } = session
  if (store.getState().view.embed !== null) return
  let whole: { readonly of: PlayedStory | null; readonly stops: readonly Shown[] } = { of: null, stops: [] }
  let wasOpen = false
  const look = (): void => {
    const now = teller.getSnapshot()
    const { source, story, said, step } = now.context
    const { view } = store.getState()
    if (source === null && !wasOpen) return
    wasOpen = source !== null
    if (story !== whole.of)
      whole = {
        of: story,
        stops:
          story?.task === null
            ? wholeAt(story.stops, knownSigns(view.present), matchMedia(PHONE).matches)
            : [],
      }
    // A sign comes with its sentence, and what it means is said while that sentence stands.
    const at = said?.step ?? step
    const calm = view.plainLessons ? calmOf(now.context, at) : null
    const { explains, ...signs } = calm ?? whole.stops[at] ?? EVERYTHING
    const isSaid = explains !== undefined && now.matches('here') && said?.answer === null
    const shown = isSaid ? { ...signs, explains } : signs
    if (JSON.stringify(shown) !== JSON.stringify(view.shown)) session.show({ shown })
    if (isSaid) learn(explains, view.present)
  }
  teller.subscribe(look)
  store.subscribe(({ view }, before) => {
    if (view.present !== before.view.present) whole = { of: null, stops: [] }
    if (view.plainLessons !== before.view.plainLessons || view.present !== before.view.present) look()
  })
}

/** What a class has met is known for this one tab: the lecturer's browser has seen it all before. */
function knownSigns(inHall: boolean): readonly string[] {
  return remembered('signs', inHall ? 'tab' : 'browser')?.split(' ') ?? []
}

function learn(sign: Sign, inHall: boolean): void {
  remember('signs', [...new Set([...knownSigns(inHall), sign])].join(' '), inHall ? 'tab' : 'browser')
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
