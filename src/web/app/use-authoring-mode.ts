import { useApp, useStorySelector } from '../session/session-context.tsx'
import type { AuthoringEditorId } from '../session/route.ts'
import { lazyComponent } from '../ui/kit/lazy-component.tsx'

export const LazyAuthoringPanel = lazyComponent(
  async () => (await import('../ui/authoring/Authoring.tsx')).AuthoringPanel,
)
export const LazyAuthoringStrip = lazyComponent(
  async () => (await import('../ui/authoring/Authoring.tsx')).AuthoringStrip,
)

/**
 * Returns the open authoring tool, or `received` while the user works on someone else's assignment. Null in embeds and
 * built-in stories.
 */
export function useAuthoringMode(): AuthoringEditorId | 'received' | null {
  const [editor, isEmbedded] = useApp(({ route, view }) => [
    route.page === 'editor' ? route.editor : null,
    view.embed !== null,
  ])
  const mode = useStorySelector(({ context: { source, story } }) =>
    source === null ? editor : source.kind === 'story' && story?.task != null ? 'received' : null,
  )
  return isEmbedded ? null : mode
}
