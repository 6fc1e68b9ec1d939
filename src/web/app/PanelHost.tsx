import { createContext, type ReactNode, useState } from 'react'
import { createPortal } from 'react-dom'

import { useT } from '../i18n/use-t.ts'
import { AuthoringPanelContext } from '../ui/kit/authoring-panel-context.ts'
import { PanelTabs } from '../ui/panels/PanelTabs.tsx'
import styles from './MainLayout.module.css'
import { LazyAuthoringPanel, useAuthoringMode } from './use-authoring-mode.ts'

/** Provides the ref callback with which a layout says where to mount the panels. Passing null hides them. */
export const PanelSlotContext = createContext<(slot: HTMLElement | null) => void>(() => undefined)

/**
 * Renders the panels through a portal so that they keep their state, such as typed text, when a resize switches the
 * layout.
 */
export function PanelPortalHost({ children }: { readonly children: ReactNode }) {
  const [container] = useState(() => {
    const element = document.createElement('div')
    element.className = styles.panelHost ?? ''
    return element
  })
  const t = useT()
  const mode = useAuthoringMode()
  const authoringPanel =
    mode === null ? null : { title: t(`panel.${mode}`), body: <LazyAuthoringPanel mode={mode} /> }
  const [shown, show] = useState(false)
  const [move] = useState(() => (slot: HTMLElement | null) => {
    slot?.append(container)
    show(slot !== null)
  })
  return (
    <PanelSlotContext value={move}>
      {children}
      {shown &&
        createPortal(
          <AuthoringPanelContext value={authoringPanel}>
            <PanelTabs />
          </AuthoringPanelContext>,
          container,
        )}
    </PanelSlotContext>
  )
}
