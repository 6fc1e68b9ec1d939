import type { ComponentType } from 'react'

import { lazyComponent } from '../../../web/ui/kit/lazy-component.tsx'
import type { AuthoringStripProps } from './EditorFrame.tsx'
import type { Route } from '../../../web/session/pages/route.ts'

/** The side panel and the strip of each authoring mode, loaded on first use. */
const VIEWS_BY_MODE: Readonly<
  Record<
    Route<'editor'>['editor'] | 'received',
    readonly [panel: ComponentType, strip: ComponentType<AuthoringStripProps>]
  >
> = {
  script: [
    lazyComponent(async () => (await import('./ScriptEditor.tsx')).ScriptEditorPanel),
    lazyComponent(async () => (await import('./ScriptEditor.tsx')).ScriptEditorStrip),
  ],
  grades: [
    lazyComponent(async () => (await import('./Grading.tsx')).GradingPanel),
    lazyComponent(async () => (await import('./Grading.tsx')).GradingStrip),
  ],
  received: [
    lazyComponent(async () => (await import('./ReceivedAssignment.tsx')).ReceivedAssignmentPanel),
    lazyComponent(async () => (await import('./ReceivedAssignment.tsx')).ReceivedAssignmentStrip),
  ],
}

export const LazyAssignmentBrief = lazyComponent(
  async () => (await import('./ReceivedAssignment.tsx')).AssignmentBrief,
)
export const LazyAssignmentBriefStrip = lazyComponent(
  async () => (await import('./ReceivedAssignment.tsx')).AssignmentBriefStrip,
)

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
