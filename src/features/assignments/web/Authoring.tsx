import type { ComponentType } from 'react'

import type { AuthoringStripProps } from './EditorFrame.tsx'
import type { Route } from '../../../web/session/pages/route.ts'
import { ScriptEditorPanel, ScriptEditorStrip } from './ScriptEditor.tsx'
import { GradingPanel, GradingStrip } from './Grading.tsx'
import { ReceivedAssignmentPanel, ReceivedAssignmentStrip } from './ReceivedAssignment.tsx'

export { editRunAsStory, getDraftLink } from './ScriptEditor.tsx'
// The instructions share this chunk, so that an assignment's controls have loaded when it begins.
export { AssignmentBriefScreen } from './AssignmentBriefScreen.tsx'

/** The side panel and the strip of each authoring mode. */
const VIEWS_BY_MODE: Readonly<
  Record<
    Route<'editor'>['editor'] | 'received',
    readonly [panel: ComponentType, strip: ComponentType<AuthoringStripProps>]
  >
> = {
  script: [ScriptEditorPanel, ScriptEditorStrip],
  grades: [GradingPanel, GradingStrip],
  received: [ReceivedAssignmentPanel, ReceivedAssignmentStrip],
}

export function AuthoringPanel({ mode }: { readonly mode: keyof typeof VIEWS_BY_MODE }) {
  const [Panel] = VIEWS_BY_MODE[mode]
  return <Panel />
}

export function AuthoringStrip({
  mode,
  ...props
}: AuthoringStripProps & { readonly mode: keyof typeof VIEWS_BY_MODE }) {
  const [, Strip] = VIEWS_BY_MODE[mode]
  return mode === 'received' ? <Strip {...props} /> : props.withNotices(<Strip {...props} />)
}
