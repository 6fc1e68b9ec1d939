import { type ReactNode, use } from 'react'

import { loadLazyTexts } from '../../i18n/translator.ts'
import { useTexts } from '../../web/ui/kit/use-t.ts'
import type { WebFeature } from '../../web/session/pages/features.ts'
import { useIsLive } from '../../web/session/session-context.tsx'
import { lazyComponent } from '../../web/ui/kit/lazy-component.tsx'
import { TaskPanelContext } from '../../web/ui/shared/task-panel-context.ts'
import { LIVE_URL_KEY } from './model/constants.ts'

const RequestsPanel = lazyComponent(async () => (await import('./web/RequestsPanel.tsx')).RequestsPanel)

/** Gives the playground the request list during a live session. */
function LayoutWrapper({ children }: { readonly children: ReactNode }) {
  const { requests: title } = useTexts('serveLabels')
  const inherited = use(TaskPanelContext)
  const panel = useIsLive() ? { title, body: <RequestsPanel /> } : inherited
  return <TaskPanelContext value={panel}>{children}</TaskPanelContext>
}

export const serve: WebFeature = {
  liveRun: {
    urlKey: LIVE_URL_KEY,
    follow: async (session) => {
      const [{ followLiveSession }] = await Promise.all([import('./web/live-session.ts'), loadLazyTexts()])
      followLiveSession(session)
    },
  },
  LayoutWrapper,
  slots: { 'live-title': lazyComponent(async () => (await import('./web/LiveStatus.tsx')).LiveStatus) },
}
