import { useState, useEffect } from 'react'

import { compressTextForUrl } from '../../model/recording/text-link.ts'
import { useApp, useSession } from '../session/session-context.tsx'
import type { Session } from '../session/session.ts'
import { lazyComponent } from '../ui/kit/lazy-component.tsx'
import { PHONE_MEDIA_QUERY, useMediaQuery } from '../ui/kit/use-media.ts'
import { ContentPage } from './ContentPage.tsx'
import { DesktopLayout } from './DesktopLayout.tsx'
import { LazyHelpDialog } from './lazy-help-dialog.ts'
import { PanelPortalHost, PanelSlot } from './PanelHost.tsx'
import { PhoneLayout } from './PhoneLayout.tsx'
import { useKeyboardShortcuts } from './use-keyboard-shortcuts.ts'
import { listFeatures } from '../session/features.ts'
import { selectHasCluster } from '../session/pages.ts'

const LearnPage = lazyComponent(async () => (await import('../ui/learn/LearnPage.tsx')).LearnPage)
const TeachPage = lazyComponent(async () => (await import('./TeachPage.tsx')).TeachPage)

/** Default screen: the cluster in the desktop or phone layout, or a page without a cluster. */
export function MainLayout() {
  const [help, setHelp] = useState(false)
  const openHelp = (): void => setHelp(true)
  const [page, hasCluster] = useApp((state) => [state.route.page, selectHasCluster(state)])
  useDropAndPaste()
  return (
    <>
      <PanelPortalHost>
        {hasCluster ? (
          <ClusterLayout onHelp={openHelp} />
        ) : (
          <ContentPage key={page} width={page === 'learn' ? 'wide' : page === 'teach' ? 'text' : 'tool'}>
            {page === 'learn' ? <LearnPage /> : page === 'teach' ? <TeachPage /> : <PanelSlot />}
          </ContentPage>
        )}
      </PanelPortalHost>
      {help && <LazyHelpDialog onClose={() => setHelp(false)} />}
    </>
  )
}

function ClusterLayout({ onHelp }: { readonly onHelp: () => void }) {
  const phone = useMediaQuery(PHONE_MEDIA_QUERY)
  useKeyboardShortcuts(onHelp)
  return phone ? <PhoneLayout onHelp={onHelp} /> : <DesktopLayout onHelp={onHelp} />
}

/**
 * Handles drop and paste. A Markdown story is played; other files go to the features, where the browser would otherwise
 * navigate to them.
 */
function useDropAndPaste(): void {
  const session = useSession()
  useEffect(() => {
    const over = (event: DragEvent): void => {
      if (event.dataTransfer?.types.includes('Files') === true) event.preventDefault()
    }
    const drop = (event: DragEvent): void => {
      const data = event.dataTransfer
      if (event.defaultPrevented || data === null || !data.types.includes('Files')) return
      event.preventDefault()
      const [file, other] = data.files
      // Read the items now: they are only valid during the event.
      const entries = [...data.items].map((item) => item.webkitGetAsEntry() ?? item.getAsFile())
      const openFiles = (): void =>
        listFeatures().forEach(({ onDropFiles }) => void onDropFiles?.(session, entries))
      // A story becomes part of the URL, so other Markdown, such as incident notes, must not be taken for one.
      if (file?.name.endsWith('.md') === true && other === undefined)
        void file.text().then((text) => (isStory(text) ? openStory(session, text) : openFiles()))
      else openFiles()
    }
    const paste = (event: ClipboardEvent): void => {
      const text = event.clipboardData?.getData('text/plain') ?? ''
      const isTyping = event.target instanceof Element && event.target.closest('input, textarea') !== null
      if (!event.defaultPrevented && !isTyping && isStory(text)) openStory(session, text)
    }
    addEventListener('paste', paste)
    addEventListener('dragover', over)
    addEventListener('drop', drop)
    return () => {
      removeEventListener('paste', paste)
      removeEventListener('dragover', over)
      removeEventListener('drop', drop)
    }
  }, [session])
}

function openStory(session: Session, text: string): void {
  session.openStory({ kind: 'story', id: compressTextForUrl(text) })
}

/** Returns whether text looks like a story page: it has a title and a `lab` block. */
function isStory(text: string): boolean {
  return /^# \S/m.test(text) && /^(```|~~~)lab\b/m.test(text)
}
