import { useMemo } from 'react'

import { useApp, useStory } from '../../session/session-context.tsx'
import type { StoryState } from '../../session/machines/story-machine.ts'
import { litEntries, type Light } from '../../scene/light.ts'
import { lightOf } from './light-of.ts'
import { saidNow } from './said-now.ts'

/** What the sentence of a story speaks of; null while none is told. */
export function useLight(): Light | null {
  const context = useStory(toldContext)
  const light = useMemo(() => {
    const said = context === null ? null : saidNow(context)
    return said === null ? null : lightOf(said.said.lit, said.say)
  }, [context])
  const holders = useApp(({ moment }) =>
    light === null || moment === null || light.named.length === 0
      ? ''
      : litEntries(light, moment.world)
          .map(({ member }) => member)
          .join(),
  )
  return useMemo(
    () =>
      light === null || holders === ''
        ? light
        : { ...light, named: [...new Set([...light.named, ...holders.split(',')])] },
    [light, holders],
  )
}

/** While time plays on to a step, nothing is said. */
export function toldContext(now: StoryState): StoryState['context'] | null {
  return now.matches('here') ? now.context : null
}
