import { type ReactNode, use } from 'react'

import { lazyComponent } from '../../web/ui/kit/lazy-component.tsx'
import { useTexts } from '../../web/i18n/use-t.ts'
import { inspectLabels } from './i18n/labels.ts'
import { TaskPanelContext } from '../../web/ui/kit/task-panel-context.ts'
import { useApp } from '../../web/session/session-context.tsx'
import type { WebFeature } from '../../web/session/features.ts'
import { namedPage } from '../../web/session/pages.ts'
import { withTranslations } from '../../web/i18n/texts.ts'

declare module '../../web/session/route.ts' {
  interface RouteParams {
    /** Real data dirs and snapshots. The cluster appears beside them only while it runs from them. */
    inspect: object
  }
}

const importPanel = () => import('./web/InspectPanel.tsx')
const InspectPanel = lazyComponent(async () => (await importPanel()).InspectPanel)

function LayoutWrapper({ children }: { readonly children: ReactNode }) {
  const { title } = useTexts(inspectLabels)
  const inherited = use(TaskPanelContext)
  const isOpen = useApp(({ route }) => route.page === 'inspect')
  return (
    <TaskPanelContext value={isOpen ? { title, body: <InspectPanel />, isWide: true } : inherited}>
      {children}
    </TaskPanelContext>
  )
}

export const inspect: WebFeature = {
  pages: [
    {
      ...namedPage('inspect'),
      section: 'inspect',
      headerLabel: (lang) => inspectLabels(lang).title,
      run: 'none',
      opensTaskPanel: true,
      showsPrivateRun: true,
    },
  ],
  LayoutWrapper,
  slots: {
    'learn-footer': lazyComponent(async () => (await import('./web/InspectFilesLink.tsx')).InspectFilesLink),
  },
  commands: [
    {
      places: [],
      label: (lang) => inspectLabels(lang).command,
      run: (session) => session.navigate({ page: 'inspect' }),
    },
  ],
  onDropFiles: async (session, entries) => {
    session.navigate({ page: 'inspect' })
    const { openDroppedFiles } = await withTranslations(importPanel())
    await openDroppedFiles(session, entries)
  },
}
