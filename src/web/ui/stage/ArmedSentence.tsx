import { armedTool } from '../../session/machines/modes.ts'
import { useMode, useStillWorld } from '../../session/session-context.tsx'
import { ArmedBar } from './ArmedBar.tsx'

/** The question of the tool that is armed, in the place of the sentence; nothing while none is. */
export function ArmedSentence() {
  const world = useStillWorld()
  const armed = useMode(armedTool)
  return world === null || armed === null ? null : <ArmedBar world={world} armed={armed} place="says" />
}
