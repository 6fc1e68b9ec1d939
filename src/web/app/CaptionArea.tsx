import type { ReactNode } from 'react'

import { useApp, useStorySelector } from '../session/session-context.tsx'
import type { StoryMachineState } from '../session/machines/story-machine.ts'
import { getStoryMode } from '../session/machines/story-state.ts'
import { lazyComponent } from '../ui/kit/lazy-component.tsx'
import { CaptionBar } from '../ui/captions/CaptionBar.tsx'
import { CaptionAreaToolPrompt } from '../ui/stage/CaptionToolPrompt.tsx'
import { Notices } from './Notices.tsx'
import { useIsSimpleLayout } from './story-layers.ts'
import { LazyAuthoringStrip, useAuthoringMode } from './use-authoring-mode.ts'
import { LinePrompt } from '../ui/stage/LinePrompt.tsx'

const StoryStrip = lazyComponent(async () => (await import('../ui/story/StoryStrip.tsx')).StoryStrip)
const TourStrip = lazyComponent(async () => (await import('../ui/tour/TourStrip.tsx')).TourStrip)

/**
 * Returns whether a story or an exercise is open, which selects the layout. Undefined for neither, and for drills,
 * which have their own screen.
 */
export function selectOpenStoryKind({ context }: StoryMachineState): 'story' | 'exercise' | undefined {
  const manner = getStoryMode(context)
  return manner === 'story' || manner === 'exercise' ? manner : undefined
}

/** Area below the stage that shows the authoring strip, the open story's caption or the run's live narration. */
export function CaptionArea({ armed = true }: { readonly armed?: boolean }) {
  const mode = useAuthoringMode()
  const defaultCaption = <DefaultCaption armed={armed} />
  if (mode === null) return defaultCaption
  const around = (strip: ReactNode): ReactNode => (
    <Notices>
      {strip}
      {armed && <CaptionAreaToolPrompt />}
    </Notices>
  )
  return (
    <LazyAuthoringStrip mode={mode} withNotices={around}>
      {defaultCaption}
    </LazyAuthoringStrip>
  )
}

function DefaultCaption({ armed }: { readonly armed: boolean }) {
  const storyKind = useStorySelector(selectOpenStoryKind)
  const isInTour = useApp(({ view }) => view.tour !== null)
  // Live narration uses terms that the introductory lessons have not taught yet.
  const isSimple = useIsSimpleLayout()
  const liveNarration = (
    <>
      <CaptionBar />
      {armed && <CaptionAreaToolPrompt />}
      <LinePrompt />
    </>
  )
  // Nest the notices inside the strip so that an error never covers the instructions.
  if (storyKind === 'exercise')
    return (
      <StoryStrip>
        <Notices>{!isSimple && liveNarration}</Notices>
      </StoryStrip>
    )
  return (
    <Notices>
      {storyKind !== undefined ? (
        <StoryStrip>{liveNarration}</StoryStrip>
      ) : isInTour ? (
        <TourStrip>{liveNarration}</TourStrip>
      ) : (
        liveNarration
      )}
    </Notices>
  )
}
