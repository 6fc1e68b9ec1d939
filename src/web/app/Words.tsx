import type { ReactNode } from 'react'

import { useApp, useStory } from '../session/session-context.tsx'
import type { StoryState } from '../session/machines/story-machine.ts'
import { mannerOf } from '../session/machines/story-state.ts'
import { lazyComponent } from '../ui/kit/lazy-component.tsx'
import { Narration } from '../ui/captions/Narration.tsx'
import { ArmedSentence } from '../ui/stage/ArmedSentence.tsx'
import { Notices } from './Notices.tsx'
import { useIsCalm } from './story-signs.ts'
import { OwnStrip, useOwn } from './use-own.ts'

const StoryStrip = lazyComponent(async () => (await import('../ui/story/StoryStrip.tsx')).StoryStrip)
const OpeningStrip = lazyComponent(async () => (await import('../ui/tour/OpeningStrip.tsx')).OpeningStrip)

/** What is open: a story tells something, at an exercise the reader needs all of the page. A drill has a page of its own. */
export function kindOfStory({ context }: StoryState): 'story' | 'exercise' | undefined {
  const manner = mannerOf(context)
  return manner === 'story' || manner === 'exercise' ? manner : undefined
}

/** What is said: of what the reader makes, by a story while one is open, else by the run itself. */
export function Words({ armed = true }: { readonly armed?: boolean }) {
  const own = useOwn()
  const usual = <UsualWords armed={armed} />
  if (own === null) return usual
  const around = (strip: ReactNode): ReactNode => (
    <Notices>
      {strip}
      {armed && <ArmedSentence />}
    </Notices>
  )
  return (
    <OwnStrip own={own} around={around}>
      {usual}
    </OwnStrip>
  )
}

function UsualWords({ armed }: { readonly armed: boolean }) {
  const told = useStory(kindOfStory)
  const isLed = useApp(({ view }) => view.opening !== null)
  // The commentary has words that the first lessons have not brought.
  const isCalm = useIsCalm()
  const free = (
    <>
      <Narration />
      {armed && <ArmedSentence />}
    </>
  )
  // An error never covers the task.
  if (told === 'exercise')
    return (
      <StoryStrip>
        <Notices>{!isCalm && free}</Notices>
      </StoryStrip>
    )
  return (
    <Notices>
      {told !== undefined ? (
        <StoryStrip>{free}</StoryStrip>
      ) : isLed ? (
        <OpeningStrip>{free}</OpeningStrip>
      ) : (
        free
      )}
    </Notices>
  )
}
