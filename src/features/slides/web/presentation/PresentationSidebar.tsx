import { useT } from '../../../../web/ui/kit/use-t.ts'
import { useSession, useWorldWithoutTimers } from '../../../../web/session/session-context.tsx'
import type { PlayedStoryCaption, PlayedStory } from '../../../../story/story.ts'
import { LazyStoryFigure } from '../../../../web/ui/panels/LazyStoryFigure.tsx'
import styles from './PresentationSidebar.module.css'
import { formatCommand, formatRequestState } from '../../../../renderer/shared/request-text.ts'
import { hasStoryFigure, replacesCluster } from '../../../../story/page/side-view.ts'

/** Sidebar in presentation mode: the story's figure, if this step has one, and the latest client requests. */
export function PresentationSidebar({ caption }: { readonly caption: PlayedStoryCaption }) {
  const hasFigure = hasPresentableFigure(caption)
  return (
    <aside className={styles.board}>
      {hasFigure && (
        <div className={styles.figure}>
          <LazyStoryFigure shown={caption.sideView} />
        </div>
      )}
      {/* The other figures need the full height and already show the effect of a write. */}
      {(!hasFigure || caption.sideView.view === 'members') && <RecentRequests />}
    </aside>
  )
}

/** Lists the last two client requests with their status. */
function RecentRequests() {
  const session = useSession()
  const texts = useT('picture')
  const requests = useWorldWithoutTimers()?.clients.flatMap((client) => client.requests) ?? []
  const last = requests.toSorted((a, b) => a.request - b.request).slice(-2)
  if (last.length === 0) return null
  return (
    <dl className={styles.requests}>
      {last.map((request) => (
        <div key={request.request}>
          <dt translate="no">{formatCommand(request)}</dt>
          <dd>{formatRequestState({ ...request, outcome: null }, session.playhead(), texts)}</dd>
        </div>
      ))}
    </dl>
  )
}

/** Returns whether a step has a figure for the presentation sidebar. */
export function hasPresentableFigure({ sideView, beside }: PlayedStoryCaption): boolean {
  return beside === null && hasStoryFigure(sideView)
}

/**
 * Returns whether a step has a sidebar in presentation mode. If any step of a run has a figure, the sidebar stays for
 * the others, so that members do not move between captions.
 */
export function hasPresentationSidebar({ steps }: PlayedStory, here: PlayedStoryCaption): boolean {
  const { beside, sideView } = here
  const needsFullWidth = beside !== null || replacesCluster(sideView)
  return !needsFullWidth && [here, ...steps.filter(({ run }) => run === here.run)].some(hasPresentableFigure)
}
