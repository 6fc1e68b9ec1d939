import { useT } from '../../../../web/ui/kit/use-t.ts'
import { useSession, useWorldWithoutTimers } from '../../../../web/session/session-context.tsx'
import type { PlayedStoryCaption } from '../../../../story/story.ts'
import { LazyStoryFigure } from '../../../../web/ui/panels/LazyStoryFigure.tsx'
import { hasPresentableFigure } from './sidebar-plan.ts'
import styles from './PresentationSidebar.module.css'
import { formatCommand, formatRequestState } from '../../../../renderer/shared/request-text.ts'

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
          <dt>{formatCommand(request)}</dt>
          <dd>{formatRequestState({ ...request, outcome: null }, session.playhead(), texts)}</dd>
        </div>
      ))}
    </dl>
  )
}
