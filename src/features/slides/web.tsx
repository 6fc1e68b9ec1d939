import { useEffect } from 'react'
import { createPortal } from 'react-dom'
import { create } from 'zustand'

import { lazyComponent } from '../../web/ui/kit/lazy-component.tsx'
import { useApp } from '../../web/session/session-context.tsx'
import { selectHasCluster } from '../../web/session/pages/pages.ts'
import type { FeatureCommand, WebFeature } from '../../web/session/pages/features.ts'
import { setPresentationMode } from '../../web/ui/shared/session-actions.ts'
import { PLAYGROUND_ROUTE } from '../../web/session/pages/route.ts'
import type { HandoutRequest } from './web/handout/Handout.tsx'
import { PRESENTATION_KEYMAP } from './web/keymap.ts'
import { getLanguagePack } from '../../i18n/translator.ts'

const ExportDialog = lazyComponent(async () => (await import('./web/export/ExportDialog.tsx')).ExportDialog)
const Handout = lazyComponent(async () => (await import('./web/handout/Handout.tsx')).Handout)

interface OpenDialogs {
  /** Outlives a change of page, and takes effect once a cluster is shown. */
  readonly isExporting: boolean
  readonly handout: HandoutRequest | null
}

const useOpenDialogs = create<OpenDialogs>(() => ({ isExporting: false, handout: null }))
const { setState } = useOpenDialogs

function Dialogs() {
  const { isExporting, handout } = useOpenDialogs()
  const page = useApp(({ route }) => route.page)
  // The Back button can leave the page that the handout belongs to.
  useEffect(() => setState({ handout: null }), [page])
  const isClusterShown = useApp(selectHasCluster)
  const isLoaded = useApp(({ status }) => ['ready', 'halted', 'failed'].includes(status.kind))
  return (
    <>
      {isExporting &&
        isClusterShown &&
        isLoaded &&
        createPortal(<ExportDialog onClose={() => setState({ isExporting: false })} />, document.body)}
      {handout !== null && <Handout {...handout} onClose={() => setState({ handout: null })} />}
    </>
  )
}

export const slides: WebFeature = {
  keymap: PRESENTATION_KEYMAP,
  slots: {
    overlay: Dialogs,
    presentation: lazyComponent(
      async () => (await import('./web/presentation/PresentationScreen.tsx')).PresentationScreen,
    ),
  },
  commands: [
    {
      places: ['run-menu'],
      label: (lang) => getLanguagePack(lang).slideLabels.presentMenu,
      hint: (lang) => getLanguagePack(lang).slideLabels.presentHint,
      when: ({ isPhone }) => !isPhone,
      run: (session) => setPresentationMode(session, true),
    },
    {
      places: ['save-picture'],
      label: (lang) => getLanguagePack(lang).slideLabels.exportMenu,
      hint: (lang) => getLanguagePack(lang).slideLabels.exportHint,
      run: () => setState({ isExporting: true }),
    },
    ...(['slides', 'handout'] as const).map((format): FeatureCommand => ({
      places: ['story-menu', 'playlist'],
      label: (lang) => getLanguagePack(lang).slideLabels[format],
      run: (_session, playlist) => setState({ handout: { list: playlist ?? null, format } }),
    })),
    {
      places: ['teach'],
      order: 1,
      label: (lang) => getLanguagePack(lang).slideLabels.present,
      hint: (lang) => getLanguagePack(lang).slideLabels.presentAbout,
      when: ({ isPhone }) => !isPhone,
      run: (session) => {
        session.navigate(PLAYGROUND_ROUTE)
        setPresentationMode(session, true)
      },
    },
    {
      places: ['teach'],
      order: 1,
      label: (lang) => getLanguagePack(lang).slideLabels.export,
      hint: (lang) => getLanguagePack(lang).slideLabels.exportAbout,
      run: (session) => {
        session.navigate(PLAYGROUND_ROUTE)
        setState({ isExporting: true })
      },
    },
  ],
}
