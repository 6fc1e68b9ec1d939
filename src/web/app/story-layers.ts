import {
  FULL_DETAIL_LEVEL,
  type CalloutTarget,
  type StageDetailLevel,
} from '../../model/protocol/view/layers.ts'
import { findVisibleGlyphDetails } from '../scene/layers/annotation.ts'
import { getStoryMode, type StoryMachineContext } from '../session/machines/story-state.ts'
import { useApp, useStorySelector } from '../session/session-context.tsx'
import type { Session } from '../session/session.ts'
import { storyRefToPageName } from '../../model/story/source.ts'
import type { StoryStep } from '../../model/story/story.ts'
import { getSeenCallouts } from '../ui/kit/seen-callouts.ts'
import { getLessonDetailLevel, chooseCallout } from '../ui/kit/lesson-layers.ts'

/**
 * Keeps the stage's visible layers in sync with the open story step, as listed in `lesson-layers.ts`. Embeds use
 * `useMinimalEmbedLayers` instead.
 */
export function syncStageLayersToStory(session: Session): void {
  const { store, story: storyActor } = session
  if (store.getState().view.embed !== null) return
  /** The callout chosen for each step, cached so that going back shows the same one. */
  let calloutByStep = new WeakMap<StoryStep, CalloutTarget | undefined>()
  let wasOpen = false
  const calloutForStep = (stop: StoryStep | undefined): CalloutTarget | undefined => {
    const { view, moment } = store.getState()
    if (stop === undefined || moment === null) return undefined
    if (!calloutByStep.has(stop))
      calloutByStep.set(
        stop,
        chooseCallout(
          stop,
          findVisibleGlyphDetails(moment.world, stop.pos.at),
          getSeenCallouts(view.present),
        ),
      )
    return calloutByStep.get(stop)
  }
  const sync = (): void => {
    const now = storyActor.getSnapshot()
    const { source, story, captionAt, step } = now.context
    const { view } = store.getState()
    if (source === null && !wasOpen) return
    wasOpen = source !== null
    // A layer appears with its caption, and its callout stays as long as that caption is shown.
    const at = captionAt?.step ?? step
    const simpleDetail = view.simplifiesLessons ? simpleDetailOf(now.context, at) : null
    const { explains: introduced, ...layers } = simpleDetail ?? FULL_DETAIL_LEVEL
    const isCaptionShown = now.matches('here') && captionAt?.answer === null
    const explains = !isCaptionShown
      ? undefined
      : simpleDetail === null && story?.task === null
        ? calloutForStep(story.steps[at])
        : introduced
    const detail = explains === undefined ? layers : { ...layers, explains }
    if (JSON.stringify(detail) !== JSON.stringify(view.detail)) session.setView({ detail })
  }
  storyActor.subscribe(sync)
  store.subscribe(({ view }, before) => {
    if (view.present !== before.view.present) calloutByStep = new WeakMap()
    if (view.simplifiesLessons !== before.view.simplifiesLessons || view.present !== before.view.present)
      sync()
  })
}

/**
 * Returns the simplified detail level of a story step, or null for full detail. Random quiz questions always get full
 * detail.
 */
function simpleDetailOf(
  { source, randomQuestion }: StoryMachineContext,
  step: number,
): StageDetailLevel | null {
  return source === null || randomQuestion !== null
    ? null
    : getLessonDetailLevel(storyRefToPageName(source), step)
}

/** Returns whether the open story supports the simplified layout. */
export function useSupportsSimpleLayout(): boolean {
  return useStorySelector(({ context }) => simpleDetailOf(context, 0) !== null)
}

/** Returns whether the simplified layout (stage, caption and step navigation only) is active. */
export function useIsSimpleLayout(): boolean {
  const isStoryOpen = useStorySelector(({ context }) =>
    ['story', 'exercise'].includes(getStoryMode(context) ?? ''),
  )
  return useApp(({ view }) => view.detail.arrangement !== undefined) && isStoryOpen
}
