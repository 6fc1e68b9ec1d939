import { useApp, useStory } from '../session/session-context.tsx'
import type { EditorId } from '../session/route.ts'
import { lazyComponent } from '../ui/kit/lazy-component.tsx'

export const OwnPanel = lazyComponent(async () => (await import('../ui/authoring/Own.tsx')).OwnPanel)
export const OwnStrip = lazyComponent(async () => (await import('../ui/authoring/Own.tsx')).OwnStrip)

/** What the reader is making; `received`: he works on somebody's own task. While one of our stories is open it is neither. */
export function useOwn(): EditorId | 'received' | null {
  const [editor, isFramed] = useApp(({ route, view }) => [
    route.page === 'editor' ? route.editor : null,
    view.embed !== null,
  ])
  const own = useStory(({ context: { source, story } }) =>
    source === null ? editor : source.kind === 'story' && story?.task != null ? 'received' : null,
  )
  return isFramed ? null : own
}
