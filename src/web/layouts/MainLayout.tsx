import { useState } from 'react'

import { useApp } from '../session/session-context.tsx'
import { lazyComponent } from '../ui/kit/lazy-component.tsx'
import { PHONE_MEDIA_QUERY } from '../ui/kit/breakpoints.ts'
import { useMediaQuery } from '../ui/kit/use-media.ts'
import { ContentPage } from './ContentPage.tsx'
import { DesktopLayout } from './DesktopLayout.tsx'
import { DropTarget, HelpDialog } from './deferred-app.ts'
import { PanelPortalHost } from './regions/SidePanelBody.tsx'
import { PhoneLayout } from './PhoneLayout.tsx'
import { useKeyboardShortcuts } from './use-keyboard-shortcuts.ts'
import { selectHasCluster } from '../session/pages/pages.ts'
import { ErrorBoundary } from '../ui/kit/ErrorBoundary.tsx'

const LearnPage = lazyComponent(async () => (await import('../ui/learn/LearnPage.tsx')).LearnPage)
const TeachPage = lazyComponent(async () => (await import('./TeachPage.tsx')).TeachPage)

/** Default screen: the cluster in the desktop or phone layout, or a page without a cluster. */
export function MainLayout() {
  const [help, setHelp] = useState(false)
  const openHelp = (): void => setHelp(true)
  const [page, hasCluster] = useApp((state) => [state.route.page, selectHasCluster(state)])
  return (
    <>
      <PanelPortalHost>
        {hasCluster ? (
          <ClusterLayout onHelp={openHelp} />
        ) : (
          <ContentPage key={page} width={page === 'learn' ? 'wide' : 'text'}>
            {page === 'learn' ? <LearnPage /> : <TeachPage />}
          </ContentPage>
        )}
      </PanelPortalHost>
      <DropTarget />
      {help && (
        <ErrorBoundary>
          <HelpDialog onClose={() => setHelp(false)} />
        </ErrorBoundary>
      )}
    </>
  )
}

function ClusterLayout({ onHelp }: { readonly onHelp: () => void }) {
  const phone = useMediaQuery(PHONE_MEDIA_QUERY)
  useKeyboardShortcuts(onHelp)
  return phone ? <PhoneLayout onHelp={onHelp} /> : <DesktopLayout onHelp={onHelp} />
}
