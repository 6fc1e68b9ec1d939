import { useT } from '../../../../web/i18n/use-t.ts'
import { useSession, useWorldWithoutTimers } from '../../../../web/session/session-context.tsx'
import type { StoryMachineState } from '../../../../web/session/machines/story-machine.ts'
import type { StorySideViewSpec } from '../../../../model/story/side-view.ts'
import { LazyStoryFigure } from '../../../../web/ui/panels/LazyStoryFigure.tsx'
import { CaptionFigure } from '../../../../web/ui/story/CaptionFigure.tsx'
import { canShowCaptionFigure } from '../../../../web/ui/story/can-show-figure.ts'
import type { PresentationSidebarPlan } from './sidebar-plan.ts'
import styles from './PresentationSidebar.module.css'
import { PresentationLog } from './PresentationLog.tsx'
import { formatCommand, formatRequestState } from '../../../../web/renderer/request-text.ts'

/**
 * Widths in presentation pixels: a figure, the log table without members, and a member's column in a small and a large
 * cluster.
 */
const WIDTH = { figure: 568, table: 65, few: 134, many: 109 }

/**
 * Sidebar in presentation mode: the logs with a quorum tally, or the story's figure, followed by the latest client
 * requests.
 */
export function PresentationSidebar({
  now,
  plan,
  sideView,
}: {
  readonly now: StoryMachineState
  readonly plan: PresentationSidebarPlan
  readonly sideView: StorySideViewSpec
}) {
  const members = useWorldWithoutTimers()?.members.length ?? 0
  const logs = WIDTH.table + members * (members > 3 ? WIDTH.many : WIDTH.few)
  const width = Math.max(plan.all.includes('figure') ? WIDTH.figure : 0, plan.all.includes('log') ? logs : 0)
  return (
    <aside className={styles.board} style={{ width }}>
      {plan.current === 'log' && <PresentationLog />}
      {plan.current === 'log' && canShowCaptionFigure(now) && <CaptionFigure context={now.context} />}
      {plan.current === 'figure' && (
        <div className={styles.figure}>
          <LazyStoryFigure shown={sideView} />
        </div>
      )}
      {/* The other figures need the full height and already show the effect of a write. */}
      {(plan.current !== 'figure' || sideView.view === 'members') && <RecentRequests />}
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
