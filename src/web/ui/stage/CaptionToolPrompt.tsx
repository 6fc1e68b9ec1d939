import { selectArmedTool } from '../../session/machines/modes.ts'
import { useMode, useWorldWithoutTimers } from '../../session/session-context.tsx'
import { ToolPrompt } from './ToolPrompt.tsx'

/** Shows the active tool's prompt in place of the caption. Renders nothing when no tool is active. */
export function CaptionToolPrompt() {
  const world = useWorldWithoutTimers()
  const armed = useMode(selectArmedTool)
  return world === null || armed === null ? null : <ToolPrompt world={world} armed={armed} placement="says" />
}
