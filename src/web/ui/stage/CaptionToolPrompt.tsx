import { selectArmedTool } from '../../session/machines/modes.ts'
import { useUiModeSelector, useCoarseWorld } from '../../session/session-context.tsx'
import { FaultToolPrompt } from './FaultToolPrompt.tsx'

/** Shows the active tool's prompt in place of the caption. Renders nothing when no tool is active. */
export function CaptionAreaToolPrompt() {
  const world = useCoarseWorld()
  const armed = useUiModeSelector(selectArmedTool)
  return world === null || armed === null ? null : (
    <FaultToolPrompt world={world} armed={armed} placement="hint" />
  )
}
