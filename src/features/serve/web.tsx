import { type ReactNode, use, useMemo } from 'react'

import { isRemoteTraffic } from '../../model/input/remote-traffic.ts'
import { withTranslations } from '../../web/i18n/texts.ts'
import { useTexts } from '../../web/i18n/use-t.ts'
import type { WebFeature } from '../../web/session/features.ts'
import { useApp, useIsLive } from '../../web/session/session-context.tsx'
import { lazyComponent } from '../../web/ui/kit/lazy-component.tsx'
import { TaskPanelContext } from '../../web/ui/kit/task-panel-context.ts'
import { serveLabels } from './i18n/labels.ts'
import { LIVE_URL_KEY } from './model/constants.ts'

const RequestsPanel = lazyComponent(async () => (await import('./web/RequestsPanel.tsx')).RequestsPanel)

/** Gives the playground the request list during a live session, or while it plays a saved one. */
function LayoutWrapper({ children }: { readonly children: ReactNode }) {
  const { requests: title } = useTexts(serveLabels)
  const inherited = use(TaskPanelContext)
  const inputs = useApp(({ route, run }) => (route.page === 'playground' ? run.recording?.inputs : undefined))
  const isSaved = useMemo(() => inputs?.some(({ input }) => isRemoteTraffic(input)) === true, [inputs])
  const panel = useIsLive() || isSaved ? { title, body: <RequestsPanel /> } : inherited
  return <TaskPanelContext value={panel}>{children}</TaskPanelContext>
}

export const serve: WebFeature = {
  liveRun: {
    urlKey: LIVE_URL_KEY,
    follow: async (session) =>
      (await withTranslations(import('./web/live-session.ts'))).followLiveSession(session),
  },
  LayoutWrapper,
  slots: { 'live-title': lazyComponent(async () => (await import('./web/LiveStatus.tsx')).LiveStatus) },
  commands: [
    {
      places: ['menu'],
      order: 1,
      label: (lang) => serveLabels(lang).open,
      run: (session) => {
        // Safari opens the file chooser only within the click itself.
        const input = Object.assign(document.createElement('input'), { type: 'file', accept: '.json' })
        input.addEventListener('change', () => {
          const [file] = input.files ?? []
          if (file === undefined) return
          withTranslations(import('./web/session-file.ts')).then(
            ({ openSessionFile }) => openSessionFile(session, file),
            () => session.showError({ why: 'not-loaded' }),
          )
        })
        input.click()
      },
    },
  ],
}
